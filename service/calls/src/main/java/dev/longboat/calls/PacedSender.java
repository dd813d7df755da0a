package dev.longboat.calls;

import dev.longboat.proto.v1.ErrorReason;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Sends responses that are read from the store as fast as their clients take them. Each needs a
/// thread and a few megabytes, whatever its length, so a limited number are sent at a time, and one
/// of each connection. The others wait until their callers give up. Safe for concurrent use.
public final class PacedSender {
    /// The memory of one response: what waits for the socket, and what is read ahead.
    private static final int RESPONSE_BYTES = 4 << 20;
    private static final int SENDING_MIN = 4;
    private static final int SENDING_MAX = 64;
    private static final int WAITING_MAX = 10_000;

    private final LargeAnswerGate gate;
    private final Executor threads = new SenderDriver();
    private final ReaderPool readers;
    private final Membership membership;

    public PacedSender(CallResources resources) {
        this.readers = resources.readers();
        this.membership = resources.membership();
        this.gate = new LargeAnswerGate(
                WAITING_MAX, Math.clamp(resources.budget().bytesMax() / RESPONSE_BYTES, SENDING_MIN, SENDING_MAX));
    }

    /// What a response is read from.
    public interface Source extends AutoCloseable {
        /// Whether it keeps files whose space the store needs. Called on any thread.
        boolean isInTheWay();

        /// Whether others wait for its memory. Called on any thread.
        boolean isAwaited();

        @Override
        void close();
    }

    /// Sends a response when its turn comes, and closes its source however that ends. Never blocks.
    ///
    /// @param failed fails the request if its turn does not come, or it cannot be read
    public void send(Responder responder, Reply reply, Source source, Consumer<Failure> failed) {
        ConnectionBudget caller = responder.connectionBudget();
        Consumer<Runnable> sending = left -> threads.execute(() -> {
            try (source) {
                DamagedReads.rehearse(membership, reply);
                responder.sendPaced(reply, () -> gate.holdsUpOthers(caller) || source.isAwaited(), source::isInTheWay);
            } catch (RuntimeException e) {
                failed.accept(Failures.ofRead(e));
            } finally {
                left.run();
            }
        });
        Consumer<Failure> refusing = why -> readers.execute(caller, () -> {
            source.close();
            failed.accept(why);
        });
        if (!gate.enter(caller, 1, sending)) {
            refusing.accept(gate.refusal());
            return;
        }
        responder.whenGivenUp(
                () -> {
                    if (gate.withdraw(sending)) {
                        refusing.accept(Failure.of(
                                ErrorReason.OVERLOADED,
                                "the store needs the disk space of the files that this response kept while it waited"));
                    }
                },
                source::isInTheWay);
    }
}

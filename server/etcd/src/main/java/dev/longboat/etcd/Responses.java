package dev.longboat.etcd;

import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.PacedSender;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.proto.v1.ErrorReason;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/// What the [PendingResponse]s of a server share. Safe for concurrent use.
///
/// @param overdraft lets one response at a time hold more than its connection may. A sort has a
///     limit of its own, which can be above that share
/// @param waiting how many requests wait for the overdraft
record Responses(EtcdContext context, PacedSender sender, Semaphore overdraft, AtomicInteger waiting) {
    private static final int RETRY_MILLIS = 100;

    Responses(EtcdContext context) {
        this(context, new PacedSender(context.resources()), new Semaphore(1), new AtomicInteger());
    }

    /// The length of the longest response.
    int bytesMax() {
        return context.options().answerBytesMax();
    }

    /// Runs work on a reader, behind a barrier that has been passed. If the work finds no memory,
    /// it must give back what it has. It then runs again when the overdraft is free.
    void read(Responder responder, Runnable work) {
        read(context.resources().readers(), responder, work);
    }

    /// Like [#read(Responder, Runnable)], on another pool.
    void read(ReaderPool pool, Responder responder, Runnable work) {
        pool.readConfirmed(responder, () -> {
            try {
                work.run();
            } catch (RefusedException e) {
                if (!isLackOfMemory(e)) {
                    throw e;
                }
                retry(responder, () -> read(pool, responder, work));
            }
        });
    }

    /// Answers a request that has been carried out. The reply is made on a reader, and again if it
    /// finds no memory. Never blocks.
    void answerDone(Responder responder, boolean changed, Function<PendingResponse, Reply> making) {
        context.resources().readers().execute(responder.connectionBudget(), () -> {
            PendingResponse response = new PendingResponse(responder, this);
            try {
                response.send(() -> making.apply(response), changed);
            } catch (RuntimeException e) {
                if (isLackOfMemory(e)) {
                    retry(responder, () -> answerDone(responder, changed, making));
                } else {
                    fail(responder, e, changed);
                }
            }
        });
    }

    static boolean isLackOfMemory(RuntimeException thrown) {
        return thrown instanceof RefusedException refused && refused.failure().reason() == ErrorReason.OVERLOADED;
    }

    /// Fails a request whose reply cannot be made, and says so if it has changed something.
    static void fail(Responder responder, RuntimeException why, boolean changed) {
        Failure failure = Failures.ofRead(why);
        responder.fail(changed ? failure.applied() : failure);
    }

    /// Runs `again` when the overdraft is free, unless the caller gives up first.
    private void retry(Responder responder, Runnable again) {
        AtomicBoolean isGivenUp = new AtomicBoolean();
        responder.whenGivenUp(() -> isGivenUp.set(true));
        waiting.incrementAndGet();
        awaitOverdraft(responder, isGivenUp, again);
    }

    private void awaitOverdraft(Responder responder, AtomicBoolean isGivenUp, Runnable again) {
        Runnable look = () -> {
            if (isGivenUp.get()) {
                waiting.decrementAndGet();
                responder.fail(Failure.of(ErrorReason.OVERLOADED, "the caller has given up"));
            } else if (overdraft.availablePermits() > 0) {
                waiting.decrementAndGet();
                again.run();
            } else {
                awaitOverdraft(responder, isGivenUp, again);
            }
        };
        var _ = context.resources().timer().schedule(look, RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }
}

package dev.longboat.peers;

import dev.longboat.proto.peers.Answer;
import dev.longboat.raft.NodeId;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// Keeps a connection to one address, and exchanges hellos over it. It runs as a task until it
/// is closed. Safe for concurrent use.
final class PeerDialer implements Runnable, AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.peers.Link");
    private static final long HELLO_MILLIS = 500;
    private static final long REDIAL_MILLIS_MIN = 25;
    private static final long REDIAL_MILLIS_MAX = 400;

    /// An answer that takes longer says nothing about the other clock.
    private static final long ROUND_TRIP_MILLIS_MAX = 400;

    private final Address address;
    private final MemberContext context;
    private final Handshaker handshaker;
    private final DuplicateGuard duplicateGuard;
    private final ExitDetector exitDetector;
    private final Semaphore nudges = new Semaphore(0);
    private final AtomicReference<CompletableFuture<Optional<PeerHello>>> next =
            new AtomicReference<>(new CompletableFuture<>());
    private volatile boolean closed;

    /// The hello that is under way. Confined to the thread of the dialer, like the fields below.
    private CompletableFuture<Optional<PeerHello>> round = new CompletableFuture<>();

    private long redialMillis = REDIAL_MILLIS_MIN;

    /// The node that answers on the present connection, and the last one that was lost.
    private Optional<NodeId> met = Optional.empty();

    private Optional<ExitDetector.Loss> loss = Optional.empty();

    /// Who is at the address, as the log calls it.
    private String other = "the node";

    /// What the log has been told last; empty while all is well.
    private String complaint = "";

    PeerDialer(MemberContext context, Address address, Handshaker handshaker, ExitDetector exitDetector) {
        this.context = context;
        this.address = address;
        this.handshaker = handshaker;
        this.duplicateGuard = context.duplicateGuard();
        this.exitDetector = exitDetector;
    }

    /// Says hello now. The future completes with the answer, or with nothing if that fails.
    CompletableFuture<Optional<PeerHello>> greetNow() {
        CompletableFuture<Optional<PeerHello>> answer = next.get().copy();
        nudges.release();
        return answer;
    }

    @Override
    public void run() {
        while (!closed) {
            round = next.getAndSet(new CompletableFuture<>());
            try (OutboundConnection outbound = context.transport().dial(address)) {
                converse(outbound);
            } catch (ConnectException e) {
                if (e instanceof PeerTransport.PortClosedException) {
                    loss.ifPresent(exitDetector::noteRefused);
                }
                // This is usual while a node is down, and the status tells of it.
                context.peers().noteRefusal(address, Optional.empty());
                duplicateGuard.noteSilence(address);
            } catch (SecretHandshake.Refusal e) {
                context.peers().noteRefusal(address, Optional.ofNullable(e.getMessage()));
                complain(String.valueOf(e.getMessage()));
            } catch (DuplicateGuard.Refusal e) {
                // The process has answered, so its address is not silent.
                complain(String.valueOf(e.getMessage()));
            } catch (IOException e) {
                complain(String.valueOf(e.getMessage()));
                duplicateGuard.noteSilence(address);
            }
            round.complete(Optional.empty());
            rest(redialMillis);
            redialMillis = Math.min(2 * redialMillis, REDIAL_MILLIS_MAX);
        }
        context.peers().noteRefusal(address, Optional.empty());
        duplicateGuard.forget(address);
    }

    private void converse(OutboundConnection outbound) throws IOException {
        try {
            round.complete(greet(outbound));
            redialMillis = REDIAL_MILLIS_MIN;
            var _ = outbound.connection().ended().thenRun(nudges::release);
            for (rest(HELLO_MILLIS); !closed; rest(HELLO_MILLIS)) {
                round = next.getAndSet(new CompletableFuture<>());
                round.complete(greet(outbound));
            }
        } finally {
            context.peers().lose(outbound);
            loss = met.map(exitDetector::lossOf).or(() -> loss);
            met = Optional.empty();
        }
    }

    /// @return empty while the node that answers may be a duplicate
    private Optional<PeerHello> greet(OutboundConnection outbound) throws IOException {
        long probe = duplicateGuard.beginProbe();
        long askedMillis = context.clock().wallMillis();
        long askedNanos = context.clock().monotonicNanos();
        Answer answer = handshaker.greet(outbound);
        long tripNanos = context.clock().monotonicNanos() - askedNanos;
        long tripMillis = context.clock().wallMillis() - askedMillis;
        context.peers().noteRefusal(address, Optional.of(answer.getRefusal()).filter(_ -> !answer.hasHello()));
        if (!answer.hasHello()) {
            throw new IOException(answer.getRefusal());
        }
        duplicateGuard.noteAnswer(probe, address, answer.getHello());
        Optional<PeerHello> heard = handshaker.hear(answer.getHello(), outbound.connection());
        outbound.connection().greet();
        if (heard.isEmpty()) {
            context.peers().lose(outbound);
            return heard;
        }
        PeerHello peerHello = heard.get();
        context.peers().traffic(peerHello.id()).roundTrips().record(tripNanos);
        OptionalLong ahead = tripMillis >= 0 && tripMillis <= ROUND_TRIP_MILLIS_MAX
                ? OptionalLong.of(answer.getHello().getWallMillis() - askedMillis - tripMillis / 2)
                : OptionalLong.empty();
        context.peers().meet(new ConnectedPeers.ConnectedPeer(peerHello, outbound, ahead));
        other = peerHello.name();
        met = Optional.of(peerHello.id());
        if (!complaint.isEmpty()) {
            complaint = "";
            LOGGER.log(System.Logger.Level.INFO, other + " at " + address + " answers again");
        }
        context.transport().proveDuringRotation(outbound);
        return heard;
    }

    private void complain(String reason) {
        if (!closed && !reason.equals(complaint)) {
            complaint = reason;
            LOGGER.log(System.Logger.Level.WARNING, "no contact with " + other + " at " + address + ": " + reason);
        }
    }

    private void rest(long millis) {
        try {
            var _ = nudges.tryAcquire(closed ? 0 : millis, TimeUnit.MILLISECONDS);
            nudges.drainPermits();
        } catch (InterruptedException _) {
            // The thread belongs to the dialer, and ends only with it.
        }
    }

    @Override
    public void close() {
        closed = true;
        nudges.release();
    }
}

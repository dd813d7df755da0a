package dev.longboat.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.DescribeNodeRequest;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.WriteId;
import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.Deadline;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Gives each attempt to write the id by which a cluster can later tell its outcome. For that it
/// must know the leader's term and a recent revision. With several endpoints the monitor keeps it
/// informed, and with one a write asks first if need be. Safe for concurrent use.
final class WriteIdDriver {
    /// Whether the server has said that it keeps the notes of writes, as it then always will.
    volatile boolean keepsNotes;

    /// For how long what the only endpoint has said is recent enough.
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Runnable whenStale;
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong revision = new AtomicLong();

    /// Those who wait for the answer of the only endpoint, in their order.
    @GuardedBy("this")
    private final List<CompletableFuture<Boolean>> waiting = new ArrayList<>();

    private volatile long client;

    /// 0 while writes get no id.
    private volatile long term;

    private volatile long freshUntilNanos = System.nanoTime();
    private volatile boolean isAlone;

    /// @param whenStale runs when the term may have changed
    WriteIdDriver(Runnable whenStale) {
        this.whenStale = whenStale;
    }

    /// Takes what the node that gets the writes has just said of itself.
    synchronized void note(NodeState node) {
        if (node.getTakesWriteIds() && client == 0) {
            client = new SecureRandom().nextLong();
        }
        revision.set(node.getRevision());
        term = node.getTakesWriteIds() ? node.getTerm() : 0;
        isAlone = node.getRole() == NodeState.Role.ALONE;
        freshUntilNanos = System.nanoTime() + FRESH_NANOS;
    }

    /// Takes the answer to a write that had an id.
    void noteAnswer(Object answer) {
        revision.accumulateAndGet(Bookmark.revisionOf(answer), Math::max);
        freshUntilNanos = System.nanoTime() + FRESH_NANOS;
    }

    /// Notes that a write of this term has failed, so that the term may be over.
    void doubt(long ofTerm) {
        if (ofTerm == term) {
            freshUntilNanos = System.nanoTime();
            whenStale.run();
        }
    }

    /// The term for new writes; 0 if they get no id.
    long term() {
        return term;
    }

    WriteId next(long ofTerm) {
        return WriteId.newBuilder()
                .setClient(client)
                .setNumber(numbers.incrementAndGet())
                .setTerm(ofTerm)
                .setRevision(revision.get())
                .build();
    }

    /// Whether a write to the only endpoint must [#refresh] first. A single server is asked once.
    boolean isStale() {
        return !isAlone && System.nanoTime() - freshUntilNanos >= 0;
    }

    /// Asks the only endpoint how it is, unless that is under way. The future fails as a read does.
    CompletableFuture<?> refresh(CallDriver calls, Deadline deadline) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        synchronized (this) {
            waiting.add(done);
            if (waiting.size() > 1) {
                return done;
            }
        }
        // The question serves other callers too, so it must not end with the context of this one.
        Context.ROOT.run(() -> {
            var call = calls.channel()
                    .newCall(ClusterGrpc.getDescribeMethod(), CallOptions.DEFAULT.withDeadline(deadline));
            var unused = UnaryReply.to(call, DescribeNodeRequest.getDefaultInstance())
                    .whole()
                    .whenComplete((node, thrown) ->
                            refreshed(node, thrown == null ? null : calls.failure(thrown, Effect.READ, true)));
        });
        return done;
    }

    /// A server or proxy that refuses the question may still take writes, which then have no id.
    private void refreshed(@Nullable NodeState node, @Nullable LongboatException failure) {
        boolean isAway = failure instanceof LongboatException.Unavailable
                || failure instanceof LongboatException.DeadlineExceeded;
        List<CompletableFuture<Boolean>> due;
        synchronized (this) {
            if (!isAway) {
                note(node == null ? NodeState.getDefaultInstance() : node);
            }
            due = List.copyOf(waiting);
            waiting.clear();
        }
        for (CompletableFuture<Boolean> each : due) {
            var unused = isAway ? each.completeExceptionally(failure) : each.complete(true);
        }
    }
}

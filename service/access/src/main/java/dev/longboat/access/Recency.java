package dev.longboat.access;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.StoreClosedException;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// Knows whether the [Register] is recent enough to admit callers by it (A7). That of a single
/// server always is. A node of a cluster asks for a barrier once a second. When the register has
/// followed the store that far, it has every change that was acknowledged before the question.
///
/// The age is looked at for each caller and not by a timer, because a process that was paused may
/// meet a caller first. Safe for concurrent use.
final class Recency implements AutoCloseable {
    static final Duration AGE_MAX = Duration.ofSeconds(10);

    private static final Optional<String> NEVER =
            Optional.of("this node has not caught up with a leader since it started");
    private static final Optional<String> TOO_OLD =
            Optional.of("this node has lost touch with the leader, cannot keep up with it, or has been removed");

    private final Store store;
    private final Clock clock;
    private final boolean isReplica;
    private final Runnable whenPassed;
    private final Executor afterASecond = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run);

    /// The newest barrier that the store has passed.
    private volatile Optional<Barrier> passed = Optional.empty();

    /// The newest barrier that the register has reached.
    private volatile Optional<Barrier> reached = Optional.empty();

    /// The revision of a change that a caller was told of before the register had it.
    private volatile long owedRevision;

    private volatile boolean closed;

    @GuardedBy("this")
    private CompletableFuture<Void> awaited = new CompletableFuture<>();

    /// The store has everything at `revision` that was acknowledged before `askedNanos`. Immutable.
    record Barrier(long askedNanos, long revision) {}

    /// @param whenPassed runs on a thread of the store when the register should follow it
    Recency(Store store, Clock clock, Runnable whenPassed) {
        this.store = store;
        this.clock = clock;
        this.isReplica = store.core().isReplica();
        this.whenPassed = whenPassed;
    }

    /// Asks for a barrier now and each second from now on, if the store is a replica.
    void keepAsking() {
        if (isReplica && !closed) {
            afterASecond.execute(this::keepAsking);
            long askedNanos = clock.monotonicNanos();
            var _ = store.barrier().thenAccept(revision -> {
                passed = Optional.of(new Barrier(askedNanos, revision));
                whenPassed.run();
            });
        }
    }

    /// The newest barrier that the store has passed.
    Optional<Barrier> passed() {
        return passed;
    }

    /// Notes that the register has followed the store up to a barrier.
    void reached(Barrier barrier) {
        reached = Optional.of(barrier);
        if (trouble().isEmpty()) {
            takeAwaited().complete(null);
        }
    }

    /// Admits nobody until the register has followed the store up to a revision.
    synchronized void owe(long revision) {
        owedRevision = Math.max(owedRevision, revision);
    }

    /// Returns why nobody is admitted; empty when callers are. Never blocks.
    Optional<String> trouble() {
        if (!isReplica) {
            return Optional.empty();
        }
        Optional<Barrier> last = reached;
        if (last.isEmpty()) {
            return NEVER;
        }
        boolean isRecent = clock.monotonicNanos() - last.get().askedNanos() < AGE_MAX.toNanos();
        return isRecent && last.get().revision() >= owedRevision ? Optional.empty() : TOO_OLD;
    }

    /// Does what [Access#whenCurrent] says.
    synchronized CompletableFuture<Void> whenCurrent() {
        if (closed) {
            return CompletableFuture.failedFuture(closing());
        }
        return trouble().isEmpty() ? CompletableFuture.completedFuture(null) : awaited.copy();
    }

    private synchronized CompletableFuture<Void> takeAwaited() {
        CompletableFuture<Void> taken = awaited;
        awaited = new CompletableFuture<>();
        return taken;
    }

    private static StoreClosedException closing() {
        return new StoreClosedException("the store is closed");
    }

    @Override
    public void close() {
        closed = true;
        takeAwaited().completeExceptionally(closing());
    }
}

package dev.longboat.quorum;

import dev.longboat.api.Commit;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFailedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/// The writes that are asked of this member during one call of a listener. It decides whether that
/// call may be repeated. Safe for concurrent use.
final class ListenerWrites {
    private final Thread listener = Thread.currentThread();

    /// The writes that may have been applied: those of the listener's thread, and those of all.
    private final AtomicLong own = new AtomicLong();

    private final AtomicLong all = new AtomicLong();

    /// Counts a write of the calling thread, until it turns out to have changed nothing.
    void note(CompletableFuture<?> done) {
        int owned = Thread.currentThread().equals(listener) ? 1 : 0;
        own.addAndGet(owned);
        all.incrementAndGet();
        var _ = done.whenComplete((result, failure) -> {
            if (failure == null ? result instanceof Commit commit && !commit.changed() : isRefusal(failure)) {
                own.addAndGet(-owned);
                all.decrementAndGet();
            }
        });
    }

    private static boolean isRefusal(Throwable failure) {
        return failure instanceof NotLeadingException lost
                ? !lost.perhapsDone()
                : failure instanceof StoreException && !(failure instanceof StoreFailedException);
    }

    /// Whether a write of the listener may have been applied. If its failure has come through a
    /// future, it may have let other threads write, so the writes of all count.
    boolean mayBeApplied(List<Throwable> causes) {
        boolean usesOtherThreads = causes.stream()
                .anyMatch(cause -> cause instanceof CompletionException || cause instanceof ExecutionException);
        return (usesOtherThreads ? all : own).get() > 0;
    }
}

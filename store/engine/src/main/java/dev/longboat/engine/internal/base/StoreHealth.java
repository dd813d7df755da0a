package dev.longboat.engine.internal.base;

import dev.longboat.api.StoreFailedException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Knows whether the store has failed. A store that has failed stays so (E6). Safe for concurrent
/// use.
public final class StoreHealth {
    /// How long the future [#failure()] waits for pending calls to be answered first. The wait is
    /// limited because the disk may hang.
    private static final long TELLING_SECONDS = 10;

    private final Executor callbacks;
    private final Runnable wake;
    private final AtomicReference<@Nullable Throwable> cause = new AtomicReference<>();
    private final CountDownLatch othersTold = new CountDownLatch(1);
    private final Failure failure = new Failure();

    /// The future that all callers share. They cannot complete or cancel it. Safe for concurrent
    /// use.
    private static final class Failure extends CompletableFuture<Throwable> {
        private void is(Throwable cause) {
            super.complete(cause);
        }

        @Override
        public boolean complete(Throwable value) {
            return false;
        }

        @Override
        public boolean completeExceptionally(Throwable ex) {
            return false;
        }

        @Override
        public boolean cancel(boolean mayInterruptIfRunning) {
            return false;
        }
    }

    /// @param callbacks runs code that informs callers, which may block
    /// @param wake wakes the threads that wait for something to happen in the store
    public StoreHealth(Executor callbacks, Runnable wake) {
        this.callbacks = callbacks;
        this.wake = wake;
    }

    /// Poisons the store. The first cause is kept. Pending calls are answered before [#failure()]
    /// completes.
    public void fail(Throwable met) {
        if (cause.compareAndSet(null, met)) {
            callbacks.execute(wake);
            callbacks.execute(() -> {
                awaitOthersTold();
                failure.is(met);
            });
        }
    }

    /// Tells that all proposals have been answered and no more will be accepted.
    public void everybodyTold() {
        othersTold.countDown();
    }

    private void awaitOthersTold() {
        try {
            var _ = othersTold.await(TELLING_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    public boolean hasFailed() {
        return cause.get() != null;
    }

    /// Returns a future that completes with the cause when the store fails. It never completes
    /// exceptionally.
    public CompletableFuture<Throwable> failure() {
        Throwable known = cause.get();
        return known == null ? failure : CompletableFuture.completedFuture(known);
    }

    /// The exception for calls to a store that has failed; empty while it is healthy.
    public Optional<StoreFailedException> asException() {
        return Optional.ofNullable(cause.get())
                .map(known -> new StoreFailedException(
                        "the store has failed and takes no more calls: " + known.getMessage(), known));
    }

    public void check() {
        asException().ifPresent(e -> {
            throw e;
        });
    }
}

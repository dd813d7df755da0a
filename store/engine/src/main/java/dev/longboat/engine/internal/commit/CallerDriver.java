package dev.longboat.engine.internal.commit;

import dev.longboat.engine.internal.base.WriteBudget;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Runs work that belongs to one caller alone, each piece on a virtual thread of its own. This is
/// what a caller has attached to futures, and the upload of large values for calls that do not
/// wait. Work that blocks here holds up no other caller, and never the thread that commits.
///
/// Safe for concurrent use.
public final class CallerDriver implements Executor, AutoCloseable {
    private static final String NAME = "store-caller";

    /// How long a closing store waits for what callers have attached to its answers.
    private static final long CLOSING_MILLIS = 1000;

    /// The heap that a future and its thread take until everything attached to the future has run.
    private static final int CALLBACK_BYTES = 1024;

    private final Optional<ExecutorService> threads;
    private final boolean callbacksBlock;
    private final WriteBudget writeBudget;

    /// @param threads whether there are threads; otherwise all work runs on the calling thread
    /// @param callbacksBlock as `StoreOptions.Builder.callbacksBlock` says
    public CallerDriver(boolean threads, boolean callbacksBlock, WriteBudget writeBudget) {
        this.threads = threads
                ? Optional.of(Executors.newThreadPerTaskExecutor(
                        Thread.ofVirtual().name(NAME).factory()))
                : Optional.empty();
        this.callbacksBlock = threads && callbacksBlock;
        this.writeBudget = writeBudget;
    }

    @Override
    public void execute(Runnable work) {
        if (threads.isEmpty()) {
            work.run();
            return;
        }
        try {
            threads.get().execute(work);
        } catch (RejectedExecutionException _) {
            work.run(); // The store is closed, so this is the caller's own thread.
        }
    }

    /// Returns the future that a caller gets for one that the writer completes. Whatever the caller
    /// does to it, the store's own goes on.
    public <T> CompletableFuture<T> given(Writer writer, CompletableFuture<T> known) {
        if (known.isDone()) {
            return known;
        }
        CompletableFuture<T> given = new GivenFuture<>(writer);
        var _ = known.whenComplete((value, thrown) -> {
            if (callbacksBlock) {
                completeApart(given, value, thrown);
            } else {
                complete(given, value, thrown);
            }
        });
        return given;
    }

    private <T> void completeApart(CompletableFuture<T> given, T value, @Nullable Throwable thrown) {
        writeBudget.take(CALLBACK_BYTES);
        execute(() -> {
            complete(given, value, thrown);
            writeBudget.release(CALLBACK_BYTES);
        });
    }

    private static <T> void complete(CompletableFuture<T> given, T value, @Nullable Throwable thrown) {
        if (thrown == null) {
            given.complete(value);
        } else {
            given.completeExceptionally(thrown);
        }
    }

    /// Waits until everything attached to futures has run, but only for a second.
    @Override
    public void close() {
        threads.ifPresent(ExecutorService::shutdown);
        if (threads.isEmpty() || NAME.equals(Thread.currentThread().getName())) {
            return; // This thread would wait for itself.
        }
        try {
            var _ = threads.get().awaitTermination(CLOSING_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// A future that a caller has been given, or has derived from such a one. It refuses to be
    /// waited for on the thread that commits, which alone could complete it. Safe for concurrent
    /// use.
    private static final class GivenFuture<T> extends CompletableFuture<T> {
        private final Writer writer;

        GivenFuture(Writer writer) {
            this.writer = writer;
        }

        @Override
        public T join() {
            checkMayWait();
            return super.join();
        }

        @Override
        public T get() throws InterruptedException, ExecutionException {
            checkMayWait();
            return super.get();
        }

        @Override
        public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
            checkMayWait();
            return super.get(timeout, unit);
        }

        private void checkMayWait() {
            if (!isDone()) {
                writer.checkMayWait();
            }
        }

        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new GivenFuture<>(writer);
        }
    }
}

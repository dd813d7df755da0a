package dev.longboat.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Runs a blocking call on a virtual thread, so that its caller can wait by other rules. Holds no
/// state.
final class WaitDriver {
    private WaitDriver() {}

    /// Returns the result in spite of an interrupt, and keeps the flag.
    static <T> T uninterruptibly(Supplier<T> call) {
        try {
            return CompletableFuture.supplyAsync(call, WaitDriver::start).join();
        } catch (CompletionException e) {
            throw unwrapped(e);
        }
    }

    /// Returns the result, or else interrupts the call after a time and returns nothing.
    static <T> Optional<T> within(long nanos, Supplier<T> call) throws InterruptedException {
        FutureTask<T> task = new FutureTask<>(call::get);
        start(task);
        try {
            return Optional.of(task.get(nanos, TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw unwrapped(e);
        } finally {
            task.cancel(true);
        }
    }

    private static void start(Runnable task) {
        Thread.ofVirtual().name("lb-wait").start(task);
    }

    private static RuntimeException unwrapped(Exception wrapper) {
        return wrapper.getCause() instanceof RuntimeException failure
                ? failure
                : new CompletionException(wrapper.getCause());
    }
}

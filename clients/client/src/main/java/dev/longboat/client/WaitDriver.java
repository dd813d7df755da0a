package dev.longboat.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/// Runs a blocking call on a virtual thread, which no interrupt of its caller reaches. Holds no
/// state.
final class WaitDriver {
    private WaitDriver() {}

    /// Returns the result in spite of an interrupt, and keeps the flag.
    static <T> T uninterruptibly(Supplier<T> call) {
        try {
            return CompletableFuture.supplyAsync(call, Thread.ofVirtual().name("lb-wait")::start)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }
}

package dev.longboat.client;

import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Ends streams whose answers are no longer wanted. Holds no state.
final class DrainDriver {
    private DrainDriver() {}

    /// Cancels a call, and never waits. gRPC frees the buffers of answers that have arrived only
    /// when somebody reads on, so a virtual thread does that until the call has ended.
    static void abandon(BlockingClientCall<?, ?> call, String why, @Nullable Throwable cause) {
        call.cancel(why, cause);
        Thread.ofVirtual().name("longboat-drain").start(() -> discardAnswers(call));
    }

    /// Reads from a call that another thread may abandon. gRPC allows one reader at a time.
    static <A> @Nullable A read(BlockingClientCall<?, A> call, long millis)
            throws StatusException, InterruptedException, TimeoutException {
        synchronized (call) {
            return call.read(millis, TimeUnit.MILLISECONDS);
        }
    }

    private static void discardAnswers(BlockingClientCall<?, ?> call) {
        try {
            synchronized (call) {
                while (call.read() != null) {
                    // Nobody wants this answer.
                }
            }
        } catch (StatusException | InterruptedException _) {
            // The call has ended.
        }
    }
}

package dev.longboat.client;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Reads the answers of a blocking call, and discards those that are no longer wanted. gRPC frees
/// the buffer of an answer only when somebody reads it.
///
/// Safe for concurrent use. gRPC allows one reader at a time, so readers hold the call's monitor.
///
/// @param <A> the type of the answers
final class StreamDriver<A> {
    private final BlockingClientCall<?, A> call;
    private final AtomicBoolean isAbandoned = new AtomicBoolean();
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

    StreamDriver(BlockingClientCall<?, A> call) {
        this.call = call;
    }

    /// Waits for the next answer. Returns null if the server has ended the stream.
    @Nullable
    A read(long millis) throws StatusException, InterruptedException, TimeoutException {
        synchronized (call) {
            if (isAbandoned.get()) { // Some answers may have been discarded.
                throw Status.CANCELLED
                        .withDescription("the stream was given up")
                        .asException();
            }
            try {
                A answer = call.read(millis, TimeUnit.MILLISECONDS);
                if (answer == null) {
                    finish();
                }
                return answer;
            } catch (StatusException e) {
                finish();
                throw e;
            }
        }
    }

    /// Notes that the last answer has been read.
    void finish() {
        ended.complete(null);
    }

    /// Cancels the call unless it has ended, and lets a virtual thread read what is left of it.
    /// Never waits.
    void abandon(String why, @Nullable Throwable cause) {
        if (!ended.isDone() && !isAbandoned.getAndSet(true)) {
            try {
                call.cancel(why, cause);
                Thread.ofVirtual().name("lb-drain").start(this::discardAnswers);
            } catch (RejectedExecutionException _) { // The network's thread has ended.
                finish();
            }
        }
    }

    /// Returns a future that completes when no answers are left.
    CompletableFuture<?> ended() {
        return ended;
    }

    private void discardAnswers() {
        try {
            synchronized (call) {
                while (call.read() != null) {
                    // Nobody wants this answer.
                }
            }
        } catch (StatusException | InterruptedException | RejectedExecutionException _) {
            // The call has ended, or the network's thread has.
        } finally {
            finish();
        }
    }
}

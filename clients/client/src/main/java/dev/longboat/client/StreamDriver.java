package dev.longboat.client;

import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Reads the answers of a blocking call, and discards those that are no longer wanted. gRPC frees
/// the buffer of an answer only when somebody reads it. Safe for concurrent use.
///
/// @param <A> the type of the answers
final class StreamDriver<A> {
    private final BlockingClientCall<?, A> call;

    /// gRPC allows one reader at a time.
    private final ReentrantLock reading = new ReentrantLock();

    private final AtomicBoolean isAbandoned = new AtomicBoolean();
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

    StreamDriver(BlockingClientCall<?, A> call) {
        this.call = call;
    }

    /// Waits for the next answer. Returns null if the server has ended the stream.
    @Nullable
    A read(long millis) throws StatusException, InterruptedException, TimeoutException {
        reading.lock();
        try {
            if (isAbandoned.get()) { // Some answers may have been discarded.
                throw Status.CANCELLED
                        .withDescription("the stream was given up")
                        .asException();
            }
            return next(millis);
        } finally {
            reading.unlock();
        }
    }

    /// Like [#read(long)], for a caller who gives the stream up when it stands still.
    ///
    /// @param what what messages call its content, such as `the range`
    /// @param doing what they call the wait, such as `reading a range`
    /// @throws LongboatException for every failure
    @Nullable
    A read(CallDriver calls, long millis, String what, String doing) {
        try {
            return read(millis);
        } catch (StatusException e) {
            throw calls.failure(e, Effect.READ, true);
        } catch (TimeoutException e) {
            abandon("silent for too long", e);
            throw Failures.local(Status.Code.DEADLINE_EXCEEDED, what + " stood still for " + millis + " ms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            abandon("interrupted", null);
            throw Failures.local(Status.Code.CANCELLED, "interrupted while " + doing);
        }
    }

    private @Nullable A next(long millis) throws StatusException, InterruptedException, TimeoutException {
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

    /// Whether no thread waits for the server in this stream.
    boolean isIdle() {
        return !reading.isLocked();
    }

    /// Notes that the last answer has been read.
    void finish() {
        ended.complete(null);
    }

    /// Runs an action when no answers are left.
    void onEnd(Runnable action) {
        CompletableFuture<?> unused = ended.thenRun(action);
    }

    /// Cancels the call unless it has ended, and lets a virtual thread drain it. Never waits.
    void abandon(String why, @Nullable Throwable cause) {
        if (!ended.isDone() && !isAbandoned.getAndSet(true)) {
            try {
                call.cancel(why, cause);
                Deadline distant = Deadline.after(1, TimeUnit.HOURS);
                Thread.ofVirtual().name("lb-drain").start(() -> drain(distant, distant));
            } catch (RejectedExecutionException e) { // The network's thread has ended.
                finish();
            }
        }
    }

    /// Discards what is left of an abandoned call, until it ends or the deadline passes.
    ///
    /// @param turn until when to wait for another reader
    void drain(Deadline turn, Deadline deadline) {
        try {
            if (isAbandoned.get()
                    && reading.tryLock(turn.timeRemaining(TimeUnit.MILLISECONDS), TimeUnit.MILLISECONDS)) {
                try {
                    while (!ended.isDone()) {
                        next(deadline.timeRemaining(TimeUnit.MILLISECONDS));
                    }
                } finally {
                    reading.unlock();
                }
            }
        } catch (StatusException | TimeoutException | RejectedExecutionException e) {
            // The call has ended, or will not end any more.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

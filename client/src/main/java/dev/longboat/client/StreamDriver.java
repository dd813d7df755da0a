package dev.longboat.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// One call with a stream of answers, for which the caller's thread waits. If its owner drops it
/// without ending it, it is abandoned when the garbage collector finds it.
///
/// Safe for concurrent use. gRPC allows one reader at a time, so readers hold the call's monitor.
///
/// @param <A> the type of the answers
final class StreamDriver<A> {
    private static final Cleaner CLEANER =
            Cleaner.create(Thread.ofVirtual().name("lb-dropped-streams").factory());

    private final BlockingClientCall<?, A> call;

    private StreamDriver(BlockingClientCall<?, A> call) {
        this.call = call;
    }

    /// Sends the request.
    ///
    /// @throws IllegalStateException on the thread that completes futures, which must not wait
    static <Q, A> StreamDriver<A> open(Channel channel, MethodDescriptor<Q, A> method, Q request) {
        Delivery.refuseToWait();
        BlockingClientCall<?, A> call =
                ClientCalls.blockingV2ServerStreamingCall(channel, method, CallOptions.DEFAULT, request);
        StreamDriver<A> stream = new StreamDriver<>(call);
        CLEANER.register(stream, () -> abandon(call, "dropped by its reader", null));
        return stream;
    }

    /// Waits for the next answer. Returns null if the server has ended the stream.
    @Nullable
    A read(long millis) throws StatusException, InterruptedException, TimeoutException {
        try {
            synchronized (call) {
                return call.read(millis, TimeUnit.MILLISECONDS);
            }
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    /// Cancels the call, and never waits.
    void abandon(String why, @Nullable Throwable cause) {
        abandon(call, why, cause);
    }

    /// gRPC frees the buffers of answers that have arrived only when somebody reads on, so a
    /// virtual thread does that until the call has ended.
    private static void abandon(BlockingClientCall<?, ?> call, String why, @Nullable Throwable cause) {
        call.cancel(why, cause);
        Thread.ofVirtual().name("lb-drain").start(() -> discardAnswers(call));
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

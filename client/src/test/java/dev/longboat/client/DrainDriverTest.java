package dev.longboat.client;

import static org.awaitility.Awaitility.await;

import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RangeRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// gRPC frees the buffers of an answer in a task, which it gives to the executor of the call.
final class DrainDriverTest {
    private final AtomicBoolean isFreed = new AtomicBoolean();

    @Test
    void answerThatWaitsInAnAbandonedCall_isFreed_onceNobodyElseReads() {
        Channel channel = new Channel() {
            @Override
            public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
                return new Answered<>(Objects.requireNonNull(options.getExecutor()));
            }

            @Override
            public String authority() {
                return "test";
            }
        };
        var call = ClientCalls.blockingV2ServerStreamingCall(
                channel, LongboatGrpc.getRangeMethod(), CallOptions.DEFAULT, RangeRequest.getDefaultInstance());

        synchronized (call) { // So does a watch while it reads.
            DrainDriver.abandon(call, "for this test", null);
            await().during(Duration.ofMillis(200)).untilFalse(isFreed);
        }

        await().untilTrue(isFreed);
    }

    /// A call whose first answer arrives at once.
    private final class Answered<Q, A> extends ClientCall<Q, A> {
        private final Executor executor;
        private Runnable end = () -> {};

        Answered(Executor executor) {
            this.executor = executor;
        }

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            end = () -> listener.onClose(Status.CANCELLED, new Metadata());
            executor.execute(() -> isFreed.set(true));
        }

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {
            executor.execute(end);
        }

        @Override
        public void request(int count) {}

        @Override
        public void halfClose() {}

        @Override
        public void sendMessage(Q message) {}
    }
}

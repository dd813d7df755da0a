package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.Lifetime;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RangeChunk;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.testkit.HangTimeout;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// gRPC frees the buffers of an answer in a task, which it gives to the executor of the call.
final class StreamDriverTest {
    private final AtomicBoolean isFreed = new AtomicBoolean();
    private final OpenStreams streams = new OpenStreams();
    private final CompletableFuture<Void> readerMayGoOn = new CompletableFuture<>();

    @Test
    void answerThatWaitsInAnAbandonedCall_isFreed() {
        StreamDriver<RangeChunk> stream = open(() -> isFreed.set(true));

        stream.abandon("for this test", null);

        await().untilTrue(isFreed);
    }

    @Test
    void abandonedCall_isNotDrained_whileSomebodyReadsIt() {
        StreamDriver<RangeChunk> stream = openWithStuckReader();

        stream.abandon("for this test", null);
        await().during(Duration.ofMillis(200)).untilFalse(isFreed);

        readerMayGoOn.complete(null);
        await().untilTrue(isFreed);
    }

    @Test
    void closingTheChannel_doesNotSpendAllItsPatienceOnAStuckReader() {
        openWithStuckReader();
        ManagedChannel channel = ManagedChannelBuilder.forTarget("127.0.0.1:1").build();

        assertThat(CompletableFuture.runAsync(() -> Channels.close(channel, streams, Optional.empty())))
                .succeedsWithin(HangTimeout.DURATION);

        readerMayGoOn.complete(null);
    }

    @Test
    void answerThatComesWhileAnUploadIsGivenUp_isFreed() {
        AtomicReference<Executor> executor = new AtomicReference<>();
        ManagedChannel channel = ManagedChannelBuilder.forTarget("127.0.0.1:1")
                .intercept(new ClientInterceptor() {
                    @Override
                    public <Q, A> ClientCall<Q, A> interceptCall(
                            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                        Executor tasks = Objects.requireNonNull(options.getExecutor());
                        executor.set(tasks);
                        return new Silent<>(tasks);
                    }
                })
                .build();
        ValueUpload upload = new ValueUpload(new CallDriver(channel, Faults.quick(), false, streams), (_, _) -> {
            Objects.requireNonNull(executor.get()).execute(() -> isFreed.set(true));
            throw new IllegalStateException("given up");
        });

        assertThatThrownBy(() -> upload.send(Key.of("k"), Lifetime.UNLIMITED, new ByteArrayInputStream(new byte[1]), 1))
                .hasMessage("given up");

        await().untilTrue(isFreed);
        channel.shutdownNow();
    }

    @Test
    void closingTheChannel_freesTheAnswers_evenIfNoVirtualThreadCanRun() throws InterruptedException {
        open(() -> isFreed.set(true));
        ManagedChannel channel = ManagedChannelBuilder.forTarget("127.0.0.1:1").build();
        int carriers = Runtime.getRuntime().availableProcessors();
        CountDownLatch areBusy = new CountDownLatch(carriers);
        AtomicBoolean mayRest = new AtomicBoolean();
        try {
            for (int i = 0; i < carriers; i++) {
                Thread.startVirtualThread(() -> {
                    areBusy.countDown();
                    while (!mayRest.get()) {
                        Thread.onSpinWait();
                    }
                });
            }
            areBusy.await();

            Channels.close(channel, streams, Optional.empty());

            assertThat(isFreed).isTrue();
        } finally {
            mayRest.set(true);
        }
    }

    private StreamDriver<RangeChunk> openWithStuckReader() {
        CompletableFuture<Void> isReading = new CompletableFuture<>();
        StreamDriver<RangeChunk> stream = open(
                () -> {
                    isReading.complete(null);
                    readerMayGoOn.join();
                },
                () -> isFreed.set(true));
        Thread.startVirtualThread(new FutureTask<>(() -> stream.read(60_000)));
        isReading.join();
        return stream;
    }

    /// Opens a call in which these tasks wait.
    private StreamDriver<RangeChunk> open(Runnable... tasks) {
        Channel channel = new Channel() {
            @Override
            public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
                Executor executor = Objects.requireNonNull(options.getExecutor());
                List.of(tasks).forEach(executor::execute);
                return new Silent<>(executor);
            }

            @Override
            public String authority() {
                return "test";
            }
        };
        return streams.add(ClientCalls.blockingV2ServerStreamingCall(
                channel, LongboatGrpc.getRangeMethod(), CallOptions.DEFAULT, RangeRequest.getDefaultInstance()));
    }

    /// A call that tells nothing but its end, once it is cancelled.
    private static final class Silent<Q, A> extends ClientCall<Q, A> {
        private final Executor executor;
        private Runnable end = () -> {};

        Silent(Executor executor) {
            this.executor = executor;
        }

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            end = () -> listener.onClose(Status.CANCELLED, new Metadata());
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

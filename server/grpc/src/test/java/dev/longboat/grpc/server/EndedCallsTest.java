package dev.longboat.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.calls.ActiveCall;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.StreamControl;
import dev.longboat.grpc.method.CallMeter;
import dev.longboat.grpc.method.Received;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.grpc.method.StreamedMethod;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.SetStreamHead;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: what a call has brought is counted for as long as it stays in memory, even if the call has
/// ended or cannot be closed (G3). Method: calls without a transport, and weak references.
final class EndedCallsTest {
    private static final int MIB = 1 << 20;

    private final OpenService service;
    private final ConnectionBudget connectionBudget;
    private final Streams streams = new Streams();
    private final List<Reference<?>> brought = new ArrayList<>();

    EndedCallsTest(@TempDir Path directory) {
        service = OpenService.withBudget(directory.resolve("store"), 40 * MIB);
        connectionBudget = service.resources.budget().open();
    }

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void callThatHasEnded_isNotKeptByItsConnection() {
        RecordedCall<Object> call = new RecordedCall<>(connectionBudget);
        CallMeter meter = meter(call);
        noted(unary(call));

        meter.streamClosed(Status.CANCELLED);

        awaitForgottenBy(connectionBudget);
    }

    @Test
    void requestOfACallThatHasFailed_isNotKept() {
        ServerCall.Listener<Received<Object>> listener = unary(new RecordedCall<>(connectionBudget));
        listener.onMessage(new Received.Message<>(noted(new Object()), MIB));

        listener.onMessage(new Received.Message<>(new Object(), 0));

        awaitForgottenBy(listener);
    }

    @Test
    void requestOfACallThatIsCutOff_isNotKept() {
        ServerCall.Listener<Received<Object>> listener = unary(new RecordedCall<>(connectionBudget));
        listener.onMessage(new Received.Message<>(noted(new Object()), MIB));

        ((ActiveCall) listener).cutOff(connectionBudget.refusal());

        awaitForgottenBy(listener);
    }

    /// Another thread cuts off the call whose request is just arriving, thousands of times.
    @Test
    void requestsThatArriveWhileTheyAreCutOff_areGivenBack() throws InterruptedException {
        List<ServerCall.Listener<Received<Object>>> calls = Stream.generate(
                        () -> unary(new RecordedCall<>(connectionBudget)))
                .limit(5000)
                .toList();
        Failure why = connectionBudget.refusal();
        AtomicInteger arriving = new AtomicInteger();
        Thread stallTimeout = Thread.ofPlatform().start(() -> {
            for (int at = 0; at < calls.size(); at = arriving.get()) {
                ((ActiveCall) calls.get(at)).cutOff(why);
            }
        });

        for (ServerCall.Listener<Received<Object>> call : calls) {
            call.onMessage(new Received.Message<>(new Object(), 0));
            arriving.incrementAndGet();
        }
        stallTimeout.join();
        calls.forEach(ServerCall.Listener::onCancel);

        assertThat(connectionBudget.bytesHeld()).isZero();
    }

    @Test
    void workForACallThatIsGivenUp_isInterrupted_andLaterWorkOfItsThreadIsNot() {
        List<Responder> begun = new ArrayList<>();
        ServerCall.Listener<Received<String>> listener = new UnaryMethod<String>(
                        service.resources, (_, responder) -> begun.add(responder))
                .startCall(new RecordedCall<>(connectionBudget), new Metadata());
        listener.onMessage(new Received.Message<>("long work", 10));
        listener.onHalfClose();

        begun.getFirst().work(() -> {
            listener.onCancel();
            assertThat(Thread.currentThread().isInterrupted()).isTrue();
        });

        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void uploadThatHasFailed_keepsNothing() {
        ServerCall.Listener<Received<UploadPart>> listener =
                new SetStreamMethod(service.resources).startCall(new RecordedCall<>(connectionBudget), new Metadata());
        listener.onMessage(new Received.Message<>(
                new UploadPart.Head(noted(SetStreamHead.newBuilder()
                        .setKey(OpenService.bytes("k"))
                        .build())),
                3));
        listener.onMessage(new Received.Message<>(new UploadPart.Chunk(new byte[MIB]), MIB));

        listener.onMessage(new Received.Message<>(new UploadPart.Nothing(), 0));

        assertThat(connectionBudget.bytesHeld()).isZero();
        awaitForgottenBy(listener);
    }

    @Test
    void requestOfAStreamThatIsGivenUp_isCountedUntilAReaderHasClosedItsSource() {
        CountDownLatch busy = new CountDownLatch(1);
        service.readers.execute(() -> OpenService.hold(busy));
        service.readers.execute(() -> OpenService.hold(busy));
        ServerCall.Listener<Received<RangeRequest>> listener = new StreamedMethod<RangeRequest>(
                        service.resources, (_, _, _, _) -> new Empty())
                .startCall(new RecordedCall<>(connectionBudget), new Metadata());
        listener.onMessage(new Received.Message<>(RangeRequest.getDefaultInstance(), 2 * MIB));
        listener.onHalfClose();

        listener.onCancel();

        long held = connectionBudget.bytesHeld();
        busy.countDown();
        assertThat(held).isGreaterThanOrEqualTo(2 * MIB);
        await().until(() -> connectionBudget.bytesHeld() == 0);
    }

    @Test
    void messageThatGoesOnAfterItsRefusal_isCounted_andItsStreamIsDropped() {
        RecordedCall<Object> call = new RecordedCall<>(connectionBudget, streams);
        CallMeter meter = meter(call);
        var _ = unary(call);
        service.resources.budget().open().take(40 * MIB);

        meter.inboundWireSize(MIB);
        assertThat(call.events).singleElement().asString().contains("OVERLOADED");
        assertThat(streams.isDropped).isFalse();
        meter.inboundWireSize(MIB);

        assertThat(streams.isDropped).isTrue();
        assertThat(connectionBudget.bytesHeld()).isEqualTo(2 * MIB);
        meter.streamClosed(Status.CANCELLED);
        assertThat(connectionBudget.bytesHeld()).isZero();
    }

    private ServerCall.Listener<Received<Object>> unary(RecordedCall<Object> call) {
        return new UnaryMethod<>(service.resources, (_, _) -> {}).startCall(call, new Metadata());
    }

    private <T> T noted(T object) {
        brought.add(new WeakReference<>(object));
        return object;
    }

    private void awaitForgottenBy(Object holder) {
        try {
            await().until(() -> {
                System.gc();
                return brought.stream().allMatch(each -> each.refersTo(null));
            });
        } finally {
            Reference.reachabilityFence(holder);
        }
    }

    private static CallMeter meter(RecordedCall<Object> call) {
        CallMeter meter = new CallMeter();
        meter.serverCallStarted(new ServerStreamTracer.ServerCallInfo<Object, Object>() {
            @Override
            public MethodDescriptor<Object, Object> getMethodDescriptor() {
                throw new UnsupportedOperationException();
            }

            @Override
            public Attributes getAttributes() {
                return call.getAttributes();
            }

            @Override
            public String getAuthority() {
                return "";
            }
        });
        return meter;
    }

    /// A source without any message.
    private static final class Empty implements ReplySource {
        @Override
        public Optional<Reply> next() {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }

    /// Notes whether a stream was dropped.
    private static final class Streams implements StreamControl {
        private boolean isDropped;

        @Override
        public int beginning() {
            return 1;
        }

        @Override
        public void admit(int stream) {}

        @Override
        public void tellBytesLeft(int stream, LongConsumer told) {}

        @Override
        public void drop(int stream) {
            isDropped = true;
        }

        @Override
        public void slowDown() {}

        @Override
        public void inTurn(Runnable work) {
            work.run();
        }
    }
}

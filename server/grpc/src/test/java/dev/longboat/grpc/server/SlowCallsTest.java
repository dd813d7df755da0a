package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Pulse;
import dev.longboat.calls.SlowCalls;
import dev.longboat.calls.StreamControl;
import dev.longboat.grpc.method.GrpcSetup;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.ReadView;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SessionResponse;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.WatchRequest;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Goal: a call that takes long is listed, and so is where its time went. Method: a second server
/// for the same store, whose clock stands still until the disk or the test moves it.
final class SlowCallsTest {
    private static final Duration LONG = Duration.ofMillis(300);

    private final SimClock clock = new SimClock();
    private final SimDisk disk = new SimDisk();
    private final OpenService service = OpenService.withBudget(disk, 320 << 20);
    private final CallResources resources = new CallResources(
            service.access,
            new CallStatistics(clock),
            service.resources.readers(),
            service.resources.budget(),
            service.timer,
            service.resources.draining(),
            32 << 20,
            "0.1.0-test",
            service.resources.membership());
    private final ThreadPoolExecutor readers = (ThreadPoolExecutor) service.readers;
    private final Server server;
    private final ManagedChannel channel;

    SlowCallsTest() throws IOException {
        server = GrpcSetup.prepare(
                        resources,
                        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                        _ -> StreamControl.NONE)
                .directExecutor()
                .addService(new LongboatService(resources))
                .build()
                .start();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
    }

    @AfterEach
    void close() throws InterruptedException {
        channel.shutdownNow();
        server.shutdownNow().awaitTermination();
        service.close();
    }

    /// Lets each write to the journal take long from now on.
    private void slowDownTheDisk() {
        disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.Delay(() -> clock.advance(LONG)))
                .under("journal/")
                .forGood());
    }

    private static SetRequest set(String key) {
        return SetRequest.newBuilder()
                .setKey(bytes(key))
                .setValue(bytes("value"))
                .build();
    }

    /// Waits for the only slow call. An answer can arrive before the server knows that it has left.
    private SlowCalls.Call listed() {
        List<SlowCalls.Call> calls = await().until(
                        () -> resources.slowCalls().longerThan((double) LONG.toMillis(), 10),
                        found -> !found.isEmpty());
        assertThat(calls).hasSize(1);
        return calls.getFirst();
    }

    private static String longestStage(SlowCalls.Call call) {
        return call.stages().entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
    }

    @Test
    void setThatWaitsForTheDisk_isListed_withItsCommit() {
        LongboatGrpc.LongboatBlockingStub stub = LongboatGrpc.newBlockingStub(channel);
        stub.set(set("fast"));
        slowDownTheDisk();
        stub.set(set("slow"));
        SlowCalls.Call call = listed();
        assertThat(call.operation()).isEqualTo("set");
        assertThat(call.key()).isEqualTo("slow");
        assertThat(longestStage(call)).isEqualTo("commit");
        clock.advance(Duration.ofSeconds(1));
        assertThat(resources.pulse().samples().stream()
                        .mapToLong(Pulse.Sample::writes)
                        .sum())
                .isEqualTo(2);
    }

    @Test
    void setThatWaitsForItsPreviousValue_isListed_withThatTimeAsARead() {
        service.store.put("k", "v".repeat(5000));
        slowDownTheDisk();
        whileReadersAreBusy(() -> {
            var _ = LongboatGrpc.newFutureStub(channel)
                    .set(set("k").toBuilder().setReturnPrevious(true).build());
            await().until(() -> !readers.getQueue().isEmpty());
        });
        assertThat(listed().stages().get("read")).isGreaterThanOrEqualTo(300.0);
    }

    @Test
    void setOfASession_isListedLikeACall() {
        StreamObserver<SessionRequest> session = LongboatGrpc.newStub(channel).session(new Ignored());
        slowDownTheDisk();
        session.onNext(SessionRequest.newBuilder().setId(1).setSet(set("slow")).build());
        SlowCalls.Call call = listed();
        assertThat(call.operation()).isEqualTo("set");
        assertThat(call.key()).isEqualTo("slow");
        assertThat(longestStage(call)).isEqualTo("commit");
        session.onCompleted();
    }

    @Test
    void getThatWaitsBehindOtherReads_isListed_withItsQueue() {
        GetRequest onDisk = GetRequest.newBuilder()
                .setKey(bytes("k".repeat(1000)))
                .setView(ReadView.newBuilder().setStampMsMax(Long.MAX_VALUE))
                .build();
        whileReadersAreBusy(() -> {
            var _ = LongboatGrpc.newFutureStub(channel).get(onDisk);
            await().until(() -> !readers.getQueue().isEmpty());
        });
        SlowCalls.Call call = listed();
        assertThat(call.operation()).isEqualTo("get");
        assertThat(call.key()).isEqualTo("k".repeat(200));
        assertThat(call.totalMillis()).isEqualTo(300);
        assertThat(call.stages()).containsEntry("queue", 300.0).containsEntry("read", 0.0);
    }

    @Test
    void streamThatWaitsBehindReads_isListed_onceItsFirstAnswerIsThere() {
        WatchRequest orders =
                WatchRequest.newBuilder().setPrefix(bytes("orders/")).build();
        whileReadersAreBusy(() -> {
            var _ = LongboatGrpc.newBlockingStub(channel).watch(orders);
            await().until(() -> resources.statistics().watches().sum() == 1);
        });
        SlowCalls.Call call = listed();
        assertThat(call.operation()).isEqualTo("watch");
        assertThat(call.key()).isEqualTo("orders/");
        assertThat(longestStage(call)).isEqualTo("queue");
    }

    /// Keeps all readers busy until a call has begun, and long afterwards.
    ///
    /// @param call begins the call, and returns when the server has begun it too
    private void whileReadersAreBusy(Runnable call) {
        CountDownLatch busy = new CountDownLatch(1);
        for (int i = 0; i < readers.getMaximumPoolSize(); i++) {
            readers.execute(() -> OpenService.hold(busy));
        }
        try {
            call.run();
            clock.advance(LONG);
        } finally {
            busy.countDown();
        }
    }

    @Test
    void list_hasTheNewestFirst_andForgetsTheOldest() {
        SlowCalls slow = new SlowCalls(clock, new Pulse(clock));
        for (int millis = 1; millis <= 600; millis++) {
            SlowCalls.Course course = slow.course();
            course.begin(1);
            clock.advance(Duration.ofMillis(millis));
            if (course.end()) {
                course.list("get", "ada");
            }
        }
        assertThat(slow.longerThan(599, 10))
                .extracting(SlowCalls.Call::totalMillis)
                .containsExactly(600.0, 599.0);
        assertThat(slow.longerThan(0, 1000)).hasSize(500);
        assertThat(slow.longerThan(0, 7)).hasSize(7);
    }

    /// Ignores the answers of a session. Immutable.
    private record Ignored() implements StreamObserver<SessionResponse> {
        @Override
        public void onNext(SessionResponse response) {}

        @Override
        public void onError(Throwable thrown) {}

        @Override
        public void onCompleted() {}
    }
}

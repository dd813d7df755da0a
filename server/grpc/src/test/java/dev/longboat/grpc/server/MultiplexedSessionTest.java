package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static dev.longboat.grpc.server.OpenService.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.access.Principal;
import dev.longboat.calls.SessionHeader;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SessionResponse;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.StatRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: each request of a multiplexed session is treated like a unary call (G11). Method: a real
/// server, whose readers the test can keep busy.
final class MultiplexedSessionTest {
    private final BlockingQueue<SessionResponse> responses = new LinkedBlockingQueue<>();
    private final Queue<String> timed = new LinkedBlockingQueue<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private final CountDownLatch disk = new CountDownLatch(1);
    private OpenService service;
    private ClientCall<SessionRequest, SessionResponse> call;

    @BeforeEach
    void open(@TempDir Path directory) {
        service = OpenService.at(directory.resolve("store"));
        service.resources.statistics().measure((method, status, _) -> timed.add(method + " " + status));
        CompletableFuture<Metadata> granted = new CompletableFuture<>();
        call = service.channel.newCall(LongboatGrpc.getSessionMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onHeaders(Metadata headers) {
                        granted.complete(headers);
                    }

                    @Override
                    public void onMessage(SessionResponse response) {
                        responses.add(response);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        ended.complete(reason(status.asRuntimeException(trailers)));
                    }
                },
                SessionHeader.multiplexed());
        call.request(Integer.MAX_VALUE);
        assertThat(SessionHeader.isMultiplexed(granted.join())).isTrue();
    }

    @AfterEach
    void close() {
        disk.countDown();
        service.close();
    }

    private static SessionRequest.Builder request(long id) {
        return SessionRequest.newBuilder().setId(id);
    }

    private SessionResponse set(long id, String key) throws InterruptedException {
        call.sendMessage(
                request(id).setSet(SetRequest.newBuilder().setKey(bytes(key))).build());
        return responses.take();
    }

    /// Sends a request that waits for a reader until the test releases the disk.
    private void sendSlow(SessionRequest.Builder request) {
        service.readers.execute(() -> OpenService.hold(disk));
        service.readers.execute(() -> OpenService.hold(disk));
        call.sendMessage(request.setStat(StatRequest.getDefaultInstance()).build());
    }

    @Test
    void requests_areTimedAsTheirMethods_andLeaveNothingHeld() throws InterruptedException {
        set(1, "k");
        set(2, "");
        assertThat(timed).containsExactly("longboat.v1.Longboat/Set OK", "longboat.v1.Longboat/Set INVALID_ARGUMENT");
        service.awaitNothingHeld();
    }

    @Test
    void longValue_isDeclined_andNotCounted() throws InterruptedException {
        service.set("k", new byte[(16 << 10) + 1]);
        GetRequest.Builder get = GetRequest.newBuilder().setKey(bytes("k"));
        call.sendMessage(request(1).setGet(get).build());
        assertThat(responses.take().getDeclined()).isTrue();
        assertThat(timed).isEmpty();
        assertThat(service.resources.statistics().gets().sum()).isZero();
        call.sendMessage(request(2).setGet(get.setKeysOnly(true)).build());
        assertThat(responses.take().hasGet()).isTrue();
    }

    @Test
    void cancelledAndLateReads_areDropped_andHoldUpNothing() throws InterruptedException {
        sendSlow(request(1));
        sendSlow(request(2).setTimeoutMs(1));
        call.sendMessage(request(1).setCancel(true).build());
        call.sendMessage(request(99).setCancel(true).build());
        assertThat(set(3, "k").getId()).isEqualTo(3);
        long arrived = service.resources.statistics().uptimeMillis();
        await().until(() -> service.resources.statistics().uptimeMillis() > arrived + 2);
        disk.countDown();
        assertThat(List.of(responses.take(), responses.take())).allMatch(SessionResponse::hasError);
        assertThat(timed)
                .filteredOn("longboat.v1.Longboat/Stat CANCELLED"::equals)
                .hasSize(2);
        assertThat(service.resources.statistics().errors().sum()).isZero();
    }

    @Test
    void lostRights_refuseTheNextRequest_andEndTheSessionAfterItsLastAnswer() throws InterruptedException {
        sendSlow(request(1));
        assertThat(set(2, "k").hasSet()).isTrue();
        service.access.putUser(
                Principal.EVERYBODY, "root", Optional.of("a long password"), Optional.of(List.of("root")));
        assertThat(reason(set(3, "k").getError())).isEqualTo("UNAUTHENTICATED {applied=no}");
        service.stallTimeout().look();
        disk.countDown();
        assertThat(reason(responses.take().getError())).startsWith("UNAUTHENTICATED");
        assertThat(ended.join()).isEqualTo("UNAUTHENTICATED UNAUTHENTICATED {applied=no}");
    }
}

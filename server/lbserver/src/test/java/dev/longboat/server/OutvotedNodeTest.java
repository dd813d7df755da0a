package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchQuery;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.WatchCreateRequest;
import dev.longboat.etcdproto.WatchGrpc;
import dev.longboat.etcdproto.WatchRequest;
import dev.longboat.etcdproto.WatchResponse;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.server.config.Setting;
import dev.longboat.server.node.RunningNode;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Looks at what the clients of a node are told whose data differs from that of the majority.
@Tag("ci")
final class OutvotedNodeTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");

    @Test
    void clients_failOver_whileOperatorsAreStillAnswered(@TempDir Path directory) {
        try (EtcdServers servers = new EtcdServers(directory)) {
            List<RunningNode> nodes = found(servers);
            RunningNode odd = nodes.getFirst();
            try (LongboatClient alone = LongboatClient.connect(endpoint(odd), TestClients.OPTIONS.retryAttemptsMax(1));
                    LongboatClient both = TestClients.connect(endpoint(odd) + "," + endpoint(nodes.getLast()));
                    Watch watch = both.watch(
                            WatchQuery.key("key").from(both.put("key", "first").revision()))) {
                assertThat(watch.next().events()).hasSize(1);
                CompletableFuture<Status> etcdWatch = watchByEtcd(servers, odd);

                odd.member().node().join().noteDiffers(true);

                assertThat(odd.member().here().getReady()).isFalse();
                assertThat(etcdWatch.join().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
                assertThat(watchByEtcd(servers, odd).join().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
                RangeRequest stale = RangeRequest.newBuilder()
                        .setKey(KEY)
                        .setSerializable(true)
                        .build();
                assertThatThrownBy(() -> KVGrpc.newBlockingStub(servers.connect(odd.server()))
                                .range(stale))
                        .hasMessageStartingWith("UNAVAILABLE");
                assertThatThrownBy(() -> alone.get("key"))
                        .isInstanceOf(LongboatException.Unavailable.class)
                        .hasMessageContaining("differs");
                long revision = both.put("key", "second").revision();
                assertThat(both.get("key").orElseThrow().value().text()).isEqualTo("second");
                assertThat(watch.next().events().getFirst().revision()).isEqualTo(revision);
                assertThat(alone.cluster().status().verdict()).startsWith("Degraded: n1");

                await().until(() -> alone.cluster().compare(1).done());
                assertThat(alone.cluster().compare(1).allAgree()).isTrue();
                assertThat(alone.get("key")).isPresent();
            }
        }
    }

    /// Starts three nodes on a loopback address that only this process uses. The first leads.
    private static List<RunningNode> found(EtcdServers servers) {
        long process = ProcessHandle.current().pid();
        String host = "127." + (1 + (process >> 16)) + "." + (process >> 8 & 0xff) + "." + (process & 0xff);
        String cluster = "n1=%1$s:17291,n2=%1$s:17292,n3=%1$s:17293".formatted(host);
        List<CompletableFuture<RunningNode>> starting = Stream.of("n1", "n2", "n3")
                .map(name -> servers.startNode(Map.of(Setting.CLUSTER, cluster, Setting.NODE, name)))
                .toList();
        List<RunningNode> nodes = starting.stream().map(CompletableFuture::join).toList();
        ClusterChange transfer = ClusterChange.newBuilder().setTransfer("n1").build();
        await().ignoreExceptions()
                .until(() -> nodes.getFirst()
                        .member()
                        .change(transfer)
                        .join()
                        .getLeader()
                        .equals("n1"));
        await().until(() -> nodes.stream().allMatch(node -> node.member().here().getReady()));
        return nodes;
    }

    private static String endpoint(RunningNode node) {
        return "127.0.0.1:" + node.server().listening().port();
    }

    /// Waits until a watch has begun or is refused, and returns how its stream ends.
    private static CompletableFuture<Status> watchByEtcd(EtcdServers servers, RunningNode node) {
        CompletableFuture<WatchResponse> created = new CompletableFuture<>();
        CompletableFuture<Status> ended = new CompletableFuture<>();
        StreamObserver<WatchRequest> requests = WatchGrpc.newStub(servers.connect(node.server()))
                .withDeadlineAfter(Duration.ofMinutes(1))
                .watch(new StreamObserver<>() {
                    @Override
                    public void onNext(WatchResponse response) {
                        created.complete(response);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        ended.complete(Status.fromThrowable(failure));
                    }

                    @Override
                    public void onCompleted() {
                        ended.complete(Status.OK);
                    }
                });
        requests.onNext(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                .build());
        CompletableFuture.anyOf(created, ended).join();
        return ended;
    }
}

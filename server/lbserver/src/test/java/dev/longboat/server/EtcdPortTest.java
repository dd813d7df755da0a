package dev.longboat.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRestore;
import dev.longboat.etcdproto.AlarmRequest;
import dev.longboat.etcdproto.AlarmType;
import dev.longboat.etcdproto.ClusterGrpc;
import dev.longboat.etcdproto.CompactionRequest;
import dev.longboat.etcdproto.DefragmentRequest;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.HashKVRequest;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.MaintenanceGrpc;
import dev.longboat.etcdproto.Member;
import dev.longboat.etcdproto.MemberAddRequest;
import dev.longboat.etcdproto.MemberListRequest;
import dev.longboat.etcdproto.MemberPromoteRequest;
import dev.longboat.etcdproto.MemberRemoveRequest;
import dev.longboat.etcdproto.MoveLeaderRequest;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.SnapshotRequest;
import dev.longboat.etcdproto.StatusRequest;
import dev.longboat.etcdproto.StatusResponse;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.NodeVacuum;
import dev.longboat.server.config.Setting;
import dev.longboat.server.listen.FreePorts;
import dev.longboat.server.node.RunningNode;
import dev.longboat.testkit.HangTimeout;
import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: `--etcd-port` serves Cluster and Maintenance on one server and on every node. Method:
/// whole servers in this process, and the stubs of gRPC.
final class EtcdPortTest {
    private static final Duration PATIENCE = HangTimeout.DURATION;

    @TempDir
    Path folder;

    private EtcdServers servers = new EtcdServers(Path.of(""));

    @BeforeEach
    void prepare() {
        servers = new EtcdServers(folder);
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private static void put(ManagedChannel channel, String key, byte[] value) {
        var _ = KVGrpc.newBlockingStub(channel)
                .put(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(value))
                        .build());
    }

    private static StatusResponse status(ManagedChannel channel) {
        return MaintenanceGrpc.newBlockingStub(channel).status(StatusRequest.getDefaultInstance());
    }

    private static List<Member> members(ManagedChannel channel) {
        return ClusterGrpc.newBlockingStub(channel)
                .memberList(MemberListRequest.getDefaultInstance())
                .getMembersList();
    }

    private static int hash(ManagedChannel channel, long revision) {
        return MaintenanceGrpc.newBlockingStub(channel)
                .hashKV(HashKVRequest.newBuilder().setRevision(revision).build())
                .getHash();
    }

    @Test
    void singleServer_isAHealthyClusterOfOne() throws Exception {
        ManagedChannel channel = servers.connect(servers.start(Map.of(Setting.ETCD_URL, "http://etcd:2379/")));

        StatusResponse status = status(channel);
        assertThat(status.getVersion()).isEqualTo("3.5.24");
        assertThat(members(channel)).singleElement().satisfies(member -> {
            assertThat(member.getID()).isEqualTo(status.getLeader());
            assertThat(member.getClientURLsList()).containsExactly("http://etcd:2379");
        });
        assertThat(HealthGrpc.newBlockingStub(channel)
                        .check(HealthCheckRequest.getDefaultInstance())
                        .getStatus())
                .isEqualTo(HealthCheckResponse.ServingStatus.SERVING);
        assertThatThrownBy(() -> ClusterGrpc.newBlockingStub(channel).memberAdd(MemberAddRequest.getDefaultInstance()))
                .hasMessageContaining("lbclient cluster add");
    }

    @Test
    void wrongSettings_areAllNamed() {
        assertThatThrownBy(() -> servers.config(Map.of(
                        Setting.ETCD_PORT, "on",
                        Setting.ETCD_URL, "etcd:2379",
                        Setting.ETCD_REQUEST_MAX, "1GiB",
                        Setting.ETCD_PROGRESS, "1ms")))
                .hasMessageContainingAll("0 to 65535 or off", "not a URL", "1KiB to 10MiB", "100ms to 1d");
    }

    @Test
    void storeOverItsQuota_listsTheAlarm() throws Exception {
        ManagedChannel channel = servers.connect(servers.start(Map.of(Setting.QUOTA, "1MiB")));

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThatThrownBy(() -> put(channel, "key", new byte[600_000]))
                        .hasMessageContaining("database space exceeded"));

        assertThat(MaintenanceGrpc.newBlockingStub(channel)
                        .alarm(AlarmRequest.getDefaultInstance())
                        .getAlarmsList())
                .singleElement()
                .satisfies(alarm -> assertThat(alarm.getAlarm()).isEqualTo(AlarmType.NOSPACE));
    }

    @Test
    void fullStore_takesWritesAgain_afterTheRemedyOfEtcd() throws Exception {
        ManagedChannel channel = fillAndRemedy("24h");

        put(channel, "key", new byte[10]);

        assertThat(status(channel).getErrorsList()).isEmpty();
    }

    @Test
    @Tag("ci")
    void fullStore_thatKeepsAllHistory_namesTheOption() throws Exception {
        ManagedChannel channel = fillAndRemedy("all");

        assertThatThrownBy(() -> put(channel, "key", new byte[10]))
                .hasMessageContaining("database space exceeded; --etcd-history all keeps");
    }

    private ManagedChannel fillAndRemedy(String history) throws Exception {
        ManagedChannel channel =
                servers.connect(servers.start(Map.of(Setting.QUOTA, "1MiB", Setting.ETCD_HISTORY, history)));
        put(channel, "key", new byte[600_000]);
        put(channel, "key", new byte[600_000]);
        assertThatThrownBy(() -> put(channel, "more", new byte[10])).hasMessageEndingWith("database space exceeded");
        var kv = KVGrpc.newBlockingStub(channel);
        long revision = kv.deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("key"))
                        .build())
                .getHeader()
                .getRevision();
        var _ = kv.compact(CompactionRequest.newBuilder().setRevision(revision).build());
        var _ = MaintenanceGrpc.newBlockingStub(channel).defragment(DefragmentRequest.getDefaultInstance());
        return channel;
    }

    @Test
    @Tag("ci")
    void vacuum_atOneNode_reachesAll_andNamesOneThatIsDown() throws Exception {
        List<RunningNode> nodes = startNodes();
        AtomicLong id = new AtomicLong(1);
        nodes.getLast().close();

        await().atMost(PATIENCE).untilAsserted(() -> {
            List<NodeVacuum> all = nodes.getFirst().member().vacuum(id.get()).join();
            if (all.stream().anyMatch(node -> node.getState() == NodeVacuum.State.FAILED)) {
                id.incrementAndGet(); // There was no leader yet.
            }
            assertThat(all)
                    .map(node -> node.getName() + " " + node.getState())
                    .containsExactly("n1 DONE", "n2 DONE", "n3 UNKNOWN");
        });
    }

    @Test
    @Tag("ci")
    void snapshot_passesTheCheckOfEtcdctl_andIsRestoredUnlessDamaged() throws Exception {
        ManagedChannel channel = servers.connect(servers.start(Map.of()));
        put(channel, "long", new byte[700_000]);
        put(channel, "greeting", "hello".getBytes(UTF_8));
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        MaintenanceGrpc.newBlockingStub(channel)
                .snapshot(SnapshotRequest.getDefaultInstance())
                .forEachRemaining(part -> saved.writeBytes(part.getBlob().toByteArray()));
        byte[] bytes = saved.toByteArray();

        assertThat(bytes.length % 512).isEqualTo(32);
        assertThat(bytes)
                .endsWith(MessageDigest.getInstance("SHA-256").digest(Arrays.copyOf(bytes, bytes.length - 32)));
        try (Store restored = Store.open(restore(bytes), StoreOptions.defaults())) {
            assertThat(restored.get(Key.of("greeting")).orElseThrow().value().text())
                    .isEqualTo("hello");
            assertThat(restored.get(Key.of("long")).orElseThrow().value().size())
                    .isEqualTo(700_000);
        }
        assertThatThrownBy(() -> restore(Arrays.copyOf(bytes, bytes.length - 512)))
                .hasMessageContaining("damaged");
        assertThatThrownBy(() -> restore(new byte[4096 + 32])).hasMessageContaining("lbclient import");
        bytes[bytes.length / 2] ^= 1;
        assertThatThrownBy(() -> restore(bytes)).hasMessageContaining("damaged");
    }

    private Path restore(byte[] snapshot) throws Exception {
        Path place = Files.createTempDirectory(folder, "restore");
        var _ = StoreRestore.restore(
                Files.write(place.resolve("snapshot.db"), snapshot),
                place.resolve("data"),
                OptionalLong.empty(),
                _ -> {});
        return place.resolve("data");
    }

    @Test
    @Tag("ci")
    void nodes_listEachOther_agreeOnHashes_andChangeTheirCluster() throws Exception {
        List<RunningNode> nodes = startNodes();
        List<ManagedChannel> channels =
                nodes.stream().map(node -> servers.connect(node.server())).toList();
        List<String> urls = nodes.stream()
                .map(node -> node.server().etcd().orElseThrow().url())
                .toList();
        ManagedChannel first = channels.getFirst();
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
            assertThat(members(first)).flatMap(Member::getClientURLsList).isEqualTo(urls);
            assertThat(nodes).allMatch(node -> node.member().here().getReady());
            put(first, "key", new byte[10]);
        });
        long revision = status(first).getHeader().getRevision();
        List<Long> ids = members(first).stream().map(Member::getID).toList();

        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(channels)
                        .map(channel -> hash(channel, revision))
                        .containsOnly(hash(first, revision))
                        .doesNotContain(hash(first, 1)));
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
            ManagedChannel leader = channels.get(ids.indexOf(status(first).getLeader()));
            var _ = MaintenanceGrpc.newBlockingStub(leader)
                    .moveLeader(MoveLeaderRequest.newBuilder()
                            .setTargetID(ids.get(1))
                            .build());
            assertThat(status(first).getLeader()).isEqualTo(ids.get(1));
        });
        ClusterGrpc.ClusterBlockingStub cluster = ClusterGrpc.newBlockingStub(first);
        assertThatThrownBy(() -> cluster.memberPromote(
                        MemberPromoteRequest.newBuilder().setID(ids.get(2)).build()))
                .hasMessageEndingWith("can only promote a learner member");
        assertThatThrownBy(() -> cluster.memberRemove(
                        MemberRemoveRequest.newBuilder().setID(5).build()))
                .hasMessageEndingWith("member not found");
        // The second node hears of the third, but no client has asked it for the members yet.
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(nodes.get(1).member().status().join().getNodesList())
                                .map(NodeState::getEtcdUrl)
                                .isEqualTo(urls));
        nodes.getLast().close();
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(members(channels.get(1)))
                        .flatMap(Member::getClientURLsList)
                        .isEqualTo(urls));
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
            if (members(first).size() == ids.size()) {
                var _ = cluster.memberRemove(
                        MemberRemoveRequest.newBuilder().setID(ids.get(2)).build());
            }
            assertThat(members(first)).map(Member::getName).containsExactly("n1", "n2");
        });
    }

    private List<RunningNode> startNodes() throws Exception {
        List<String> names = List.of("n1", "n2", "n3");
        try (FreePorts ports = new FreePorts(Set.of())) {
            List<String> plan = new ArrayList<>();
            for (String name : names) {
                plan.add(name + "=127.0.0.1:" + ports.choose(List.of(InetAddress.ofLiteral("127.0.0.1"))));
            }
            List<CompletableFuture<RunningNode>> starting = names.stream()
                    .map(name -> servers.startNode(name, String.join(",", plan)))
                    .toList();
            return starting.stream().map(CompletableFuture::join).toList();
        }
    }
}

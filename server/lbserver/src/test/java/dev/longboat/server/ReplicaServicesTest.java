package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.access.Access;
import dev.longboat.access.AuditEvent;
import dev.longboat.access.CertifiedUser;
import dev.longboat.access.Grant;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.api.Freshness;
import dev.longboat.api.KeyRange;
import dev.longboat.client.LongboatClient;
import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.proto.keyvalue.GetPrefixRequest;
import dev.longboat.proto.keyvalue.KeyValueGrpc;
import dev.longboat.proto.kvs.ChaveValor;
import dev.longboat.proto.kvs.ChaveVersao;
import dev.longboat.proto.kvs.KVSGrpc;
import dev.longboat.proto.kvs.Versao;
import dev.longboat.proto.project.KeyRequest;
import dev.longboat.proto.project.KeyValueRequest;
import dev.longboat.proto.project.KeyValueStoreGrpc;
import dev.longboat.proto.v1.AccessGrpc;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.ClusterStatusRequest;
import dev.longboat.proto.v1.DescribeNodeRequest;
import dev.longboat.proto.v1.GetLeaseRequest;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.HistoryRequest;
import dev.longboat.proto.v1.ListLeasesRequest;
import dev.longboat.proto.v1.ListUsersRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.ReadView;
import dev.longboat.proto.v1.RenewLeaseRequest;
import dev.longboat.proto.v1.RevokeLeaseRequest;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SetStreamHead;
import dev.longboat.proto.v1.SetStreamRequest;
import dev.longboat.proto.v1.StatRequest;
import dev.longboat.proto.v1.WatchRequest;
import dev.longboat.raft.Cluster;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeId;
import dev.longboat.server.config.ConfigException;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.SimRandomness;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Goal: every service is right at a node that lags or is cut off. Method: three real nodes in one
/// process, each behind all services. The letters to a follower are held back, and its clock is
/// moved. Callers without credentials are the guest, who may do everything.
@Timeout(value = HangTimeout.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ci")
final class ReplicaServicesTest {
    private static final Map<NodeId, ServedNode> NODES = new ConcurrentHashMap<>();

    /// What the first node answered before the others had started.
    private static final Map<String, String> AT_THE_START = new LinkedHashMap<>();

    private final ServedNode leader =
            soon().until(ReplicaServicesTest::leader, Optional::isPresent).orElseThrow();
    private final ServedNode follower =
            NODES.values().stream().filter(node -> node != leader).findAny().orElseThrow();
    private final Visit visit = follower.visit;

    @BeforeAll
    static void found(@TempDir Path root) throws IOException, ConfigException {
        Map<NodeId, Disk> disks = new LinkedHashMap<>();
        for (int i = 0; i < 3; i++) {
            LinuxDisk disk = LinuxDisk.at(root.resolve("node-" + i));
            disk.createRoot();
            disks.put(Node.prepare(disk, new SimRandomness(i)), disk);
        }
        Cluster cluster = new Cluster(new UUID(2, 0), List.copyOf(disks.keySet()));
        for (Map.Entry<NodeId, Disk> each : disks.entrySet()) {
            ServedNode node = new ServedNode(
                    cluster, each.getValue(), new SimRandomness(10 + NODES.size()), ReplicaServicesTest::deliver, 1);
            if (NODES.isEmpty()) {
                AT_THE_START.put(
                        "get",
                        node.visit.ask(LongboatGrpc.getGetMethod(), get("a")).join());
                AT_THE_START.put("ready", node.visit.get("/health/ready").join());
            }
            NODES.put(each.getKey(), node);
        }
        NODES.values().forEach(node -> node.access.whenCurrent().join());
        Access access = NODES.values().iterator().next().access;
        access.putUser(Principal.EVERYBODY, "root", Optional.of("correct horse"), Optional.of(List.of(Role.ROOT)));
        makeUser(access, "guest", new Grant(Right.ADMIN, KeyRange.all()));
        makeUser(access, "eva", new Grant(Right.WRITE, KeyRange.prefix("eva/")));
        NODES.values().forEach(node -> node.access.users(root(access))); // This waits until the node knows them.
    }

    private static void deliver(NodeId to, byte[] letter) {
        Optional.ofNullable(NODES.get(to)).ifPresent(node -> node.receive(letter));
    }

    private static Principal root(Access access) {
        return access.by(new CertifiedUser("root", Long.MAX_VALUE)).principal();
    }

    private static void makeUser(Access access, String name, Grant grant) {
        access.putRole(root(access), new Role(name, List.of(grant)));
        access.putUser(root(access), name, Optional.empty(), Optional.of(List.of(name)));
    }

    private static Optional<ServedNode> leader() {
        return NODES.values().stream().filter(ServedNode::leads).findAny();
    }

    private static ConditionFactory soon() {
        return await().pollInSameThread().pollInterval(Duration.ofMillis(10));
    }

    @AfterEach
    void heal() {
        follower.release();
        follower.access.whenCurrent().join();
    }

    @AfterAll
    static void closeAll() {
        NODES.values().forEach(ServedNode::close);
    }

    /// A7. A new node has no users, so it would let everybody do everything.
    @Test
    void newNode_admitsNobody_beforeItHasCaughtUp() {
        assertThat(AT_THE_START)
                .containsEntry("get", "NO_LEADER no")
                .containsEntry("ready", "503 not ready: this node has not caught up with a leader since it started\n");
    }

    @Test
    void readsAtAFollowerThatLags_waitWithoutAThread_andSeeTheNewestWrite() throws Exception {
        leader.store().put("lagging", "stale");
        follower.store().barrier().join();
        follower.hold();
        long revision = leader.store().put("lagging", "fresh").revision();

        Map<String, CompletableFuture<String>> reads = readsOf("lagging");
        CompletableFuture<String> stat = visit.ask(LongboatGrpc.getStatMethod(), StatRequest.getDefaultInstance());
        CompletableFuture<String> moment = visit.get("/api/v1/moment");
        Visit.Call<WatchRequest> watch = watch(visit, "lagging", 0);
        awaitArrival();
        follower.release();

        reads.forEach((service, read) -> assertThat(read.join()).as(service).contains("fresh"));
        assertThat(List.of(stat.join(), moment.join(), firstMessage(watch)))
                .allSatisfy(answer -> assertThat(revisionIn(answer)).isGreaterThanOrEqualTo(revision));
        watch.requests().cancel("the test is over", null);
    }

    /// The node recovers before it would cut its callers off, so nothing else ends the text's read.
    @Test
    void readsThatWaitInVainForALeader_areRefused() throws Exception {
        follower.store().barrier().join();
        follower.hold();
        long gets = follower.resources.statistics().gets().sum();
        CompletableFuture<String> text = visit.text("GET absent");
        soon().until(() -> follower.resources.statistics().gets().sum() > gets);
        CompletableFuture<String> later = visit.ask(LongboatGrpc.getGetMethod(), get("absent"));
        awaitArrival();

        follower.pass(Duration.ofSeconds(6));
        assertThat(later.join()).contains("NO_LEADER");
        heal();

        assertThat(text).succeedsWithin(HangTimeout.DURATION).asString().contains("NO_LEADER");
    }

    /// G10.
    @Test
    void readsAtAFollowerThatIsCutOff_areStaleOnlyWhereTheCallerAllowsIt() throws Exception {
        long old = leader.store().put("bounded", "stale").revision();
        follower.store().barrier().join();
        follower.hold();
        long revision = leader.store().put("bounded", "fresh").revision();
        try (LongboatClient client = TestClients.connect(visit.endpoint())) {
            for (Freshness allowed : List.of(Freshness.within(Duration.ofHours(1)), Freshness.atLeast(old))) {
                assertThat(client.reading(allowed)
                                .get("bounded")
                                .orElseThrow()
                                .value()
                                .text())
                        .isEqualTo("stale");
            }
        }
        assertThat(keyReads("age-ms=3600000", 0))
                .allSatisfy(read -> assertThat(read.join()).contains("stale"));

        follower.pass(Duration.ofMillis(500));
        List<CompletableFuture<String>> waiting = new ArrayList<>(keyReads("newest", 0));
        waiting.addAll(keyReads("age-ms=500", 0));
        waiting.addAll(keyReads("revision=" + revision, 0));
        waiting.addAll(keyReads("age-ms=3600000", revision));
        HistoryRequest history =
                HistoryRequest.newBuilder().setKey(get("bounded").getKey()).build();
        waiting.add(visit.askFresh("age-ms=3600000", LongboatGrpc.getHistoryMethod(), history));
        awaitArrival();
        follower.release();
        assertThat(waiting).allSatisfy(read -> assertThat(read.join()).contains("fresh"));
    }

    @Test
    void freshnessThatIsMalformed_isRefused() {
        for (String wrong : List.of("", "old", "age-ms=-1", "age-ms=1s", "revision=", "revision=" + "9".repeat(19))) {
            assertThat(keyReads(wrong, 0))
                    .allSatisfy(read -> assertThat(read.join()).contains("MESSAGE_MALFORMED"));
        }
    }

    private List<CompletableFuture<String>> keyReads(String freshness, long revision) {
        ReadView view = ReadView.newBuilder().setRevision(revision).build();
        GetRequest get = get("bounded").toBuilder().setView(view).build();
        RangeRequest range =
                RangeRequest.newBuilder().setPrefix(get.getKey()).setView(view).build();
        SessionRequest item = SessionRequest.newBuilder().setId(1).setGet(get).build();
        return List.of(
                visit.askFresh(freshness, LongboatGrpc.getGetMethod(), get),
                visit.askFresh(freshness, LongboatGrpc.getGetStreamMethod(), get),
                visit.askFresh(freshness, LongboatGrpc.getRangeMethod(), range),
                visit.askFresh(freshness, LongboatGrpc.getSessionMethod(), item),
                visit.askFresh(
                        freshness.isEmpty() ? "" : "newest",
                        LongboatGrpc.getSessionMethod(),
                        item.toBuilder().setFreshness(freshness).build()));
    }

    private Map<String, CompletableFuture<String>> readsOf(String key) {
        ByteString bytes = ByteString.copyFromUtf8(key);
        GetRequest bounded = get(key).toBuilder()
                .setView(ReadView.newBuilder().setOrdinalMax(1000))
                .build();
        KeyRequest stamped = KeyRequest.newBuilder().setKey(key).build();
        ChaveVersao counted = ChaveVersao.newBuilder().setChave(key).build();
        Map<String, CompletableFuture<String>> reads = new LinkedHashMap<>();
        reads.put("text", visit.text("GET " + key));
        reads.put("dump", visit.text("DUMP"));
        reads.put("console", visit.get("/api/v1/value?key=" + key));
        reads.put("get", visit.ask(LongboatGrpc.getGetMethod(), get(key)));
        reads.put("get within a bound", visit.ask(LongboatGrpc.getGetMethod(), bounded));
        reads.put("stream", visit.ask(LongboatGrpc.getGetStreamMethod(), get(key)));
        reads.put(
                "session",
                visit.ask(
                        LongboatGrpc.getSessionMethod(),
                        SessionRequest.newBuilder().setId(1).setGet(get(key)).build()));
        reads.put(
                "range",
                visit.ask(
                        LongboatGrpc.getRangeMethod(),
                        RangeRequest.newBuilder().setPrefix(bytes).build()));
        reads.put(
                "history",
                visit.ask(
                        LongboatGrpc.getHistoryMethod(),
                        HistoryRequest.newBuilder().setKey(bytes).build()));
        reads.put(
                "basic",
                visit.ask(
                        KeyValueGrpc.getGetMethod(),
                        dev.longboat.proto.keyvalue.GetRequest.newBuilder()
                                .setKey(key)
                                .build()));
        reads.put(
                "GetPrefix",
                visit.ask(
                        KeyValueGrpc.getGetPrefixMethod(),
                        GetPrefixRequest.newBuilder().setPrefix(key).build()));
        reads.put("timestamp", visit.ask(KeyValueStoreGrpc.getGetMethod(), stamped));
        reads.put("GetAll", visit.ask(KeyValueStoreGrpc.getGetAllMethod(), stamped));
        reads.put("Consulta", visit.ask(KVSGrpc.getConsultaMethod(), counted));
        reads.put("ConsultaVarias", visit.ask(KVSGrpc.getConsultaVariasMethod(), counted));
        reads.put("Snapshot", visit.ask(KVSGrpc.getSnapshotMethod(), Versao.getDefaultInstance()));
        return reads;
    }

    /// Waits until the calls by gRPC have arrived. This would fail if one of them kept the event
    /// loop or the only reader waiting: the calls would have run out of patience by then.
    private void awaitArrival() throws Exception {
        assertThat(describe()).endsWith("OK");
        follower.threads.readers().submit(() -> {}).get();
    }

    private String describe() {
        return visit.ask(ClusterGrpc.getDescribeMethod(), DescribeNodeRequest.getDefaultInstance())
                .join();
    }

    private static GetRequest get(String key) {
        return GetRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    }

    private static SetRequest set(String key) {
        return SetRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    }

    private static Visit.Call<WatchRequest> watch(Visit at, String prefix, long from) {
        WatchRequest request = WatchRequest.newBuilder()
                .setPrefix(ByteString.copyFromUtf8(prefix))
                .setFromRevision(from)
                .build();
        Visit.Call<WatchRequest> watch = at.open(LongboatGrpc.getWatchMethod(), Optional.empty(), request);
        watch.requests().halfClose();
        return watch;
    }

    private static String firstMessage(Visit.Call<?> call) {
        return soon().until(() -> call.heard().get(), heard -> !heard.isEmpty());
    }

    private static long revisionIn(String answer) {
        return Long.parseLong(answer.replaceFirst("(?s).*?\\brevision\"?: ?(\\d+).*", "$1"));
    }

    @Test
    void leaseThatAFollowerLacks_isFound_andStaysItsOwners() throws Exception {
        Optional<String> eva = Optional.of(follower.access
                .createToken(root(follower.access), Optional.of("eva"), "", 0)
                .token());
        follower.hold();
        long lease = leader.store().grant(Duration.ofHours(1)).id();
        RenewLeaseRequest renewal =
                RenewLeaseRequest.newBuilder().setLease(lease).build();
        GetLeaseRequest question = GetLeaseRequest.newBuilder().setLease(lease).build();
        SetStreamRequest upload = SetStreamRequest.newBuilder()
                .setHead(SetStreamHead.newBuilder()
                        .setKey(ByteString.copyFromUtf8("eva/a"))
                        .setLease(lease))
                .build();
        SetStreamRequest.Builder ownersUpload = upload.toBuilder(); // A key of eva's would share the lease.
        ownersUpload.getHeadBuilder().setKey(ByteString.copyFromUtf8("root/a"));
        List<CompletableFuture<String>> allowed = List.of(
                visit.ask(LongboatGrpc.getRenewLeaseMethod(), renewal),
                visit.ask(LongboatGrpc.getGetLeaseMethod(), question),
                visit.ask(LongboatGrpc.getSetStreamMethod(), ownersUpload.build()));
        CompletableFuture<String> list =
                visit.ask(LongboatGrpc.getListLeasesMethod(), ListLeasesRequest.getDefaultInstance());
        List<CompletableFuture<String>> foreign = List.of(
                visit.ask(LongboatGrpc.getRenewLeaseMethod(), eva, renewal),
                visit.ask(LongboatGrpc.getGetLeaseMethod(), eva, question),
                visit.ask(LongboatGrpc.getSetStreamMethod(), eva, upload),
                visit.ask(
                        LongboatGrpc.getRevokeLeaseMethod(),
                        eva,
                        RevokeLeaseRequest.newBuilder().setLease(lease).build()));
        awaitArrival();
        follower.release();

        assertThat(allowed).allSatisfy(call -> assertThat(call.join()).endsWith("OK"));
        assertThat(list.join()).contains("lease: " + lease);
        assertThat(foreign)
                .allSatisfy(call -> assertThat(call.join()).matches("(LEASE_NOT_FOUND|PERMISSION_DENIED).*"));
    }

    @Test
    void userThatAFollowerLacks_isListed() throws Exception {
        follower.hold();
        leader.access.putUser(root(leader.access), "ida", Optional.empty(), Optional.of(List.of()));

        CompletableFuture<String> users =
                visit.ask(AccessGrpc.getListUsersMethod(), ListUsersRequest.getDefaultInstance());
        awaitArrival();
        follower.release();

        assertThat(users.join()).contains("ida");
    }

    /// G2, N2.
    @Test
    void writesOfOneConnectionToAFollower_keepTheirOrder() {
        List<String> numbers = IntStream.range(0, 100).mapToObj(String::valueOf).toList();
        Visit.Call<SessionRequest> session = visit.open(
                LongboatGrpc.getSessionMethod(),
                Optional.empty(),
                SessionRequest.newBuilder()
                        .setId(1000)
                        .setSet(set("order/text"))
                        .build());
        for (String number : numbers) {
            session.requests()
                    .sendMessage(SessionRequest.newBuilder()
                            .setId(Long.parseLong(number) + 1)
                            .setSet(set("order/session/" + number))
                            .build());
        }
        session.requests().halfClose();
        assertThat(session.whole().join()).endsWith("OK");

        assertThat(numbers)
                .extracting(number -> leader.store()
                        .get("order/session/" + number)
                        .orElseThrow()
                        .version()
                        .revision())
                .isSorted();
        assertThat(visit.text("PUT order/text a\nPUT order/text b\nGET order/text\nPUT order/text c\nGET order/text")
                        .join())
                .isEqualTo("OK\nOK\nb\nOK\nc\n");
    }

    /// G4, C9. The leader commits these writes, and its answers are lost.
    @Test
    void writeWhoseAnswerIsLost_isToldAsUnknown_byEveryService() {
        List<String> removed = List.of("lost/del", "lost/all", "lost/remove");
        removed.forEach(key -> leader.store().put(key, "value"));
        ChaveValor.Builder counted = ChaveValor.newBuilder().setValor("value");

        assertThat(List.of(
                        lost("lost/native", key -> visit.ask(LongboatGrpc.getSetMethod(), set(key))),
                        lost(
                                "lost/basic",
                                key -> visit.ask(
                                        KeyValueGrpc.getSetMethod(),
                                        dev.longboat.proto.keyvalue.SetRequest.newBuilder()
                                                .setKey(key)
                                                .build())),
                        lost(
                                "lost/put",
                                key -> visit.ask(
                                        KeyValueStoreGrpc.getPutAllMethod(),
                                        KeyValueRequest.newBuilder().setKey(key).build())),
                        lost(
                                "lost/del",
                                key -> visit.ask(
                                        KeyValueStoreGrpc.getDelMethod(),
                                        KeyRequest.newBuilder().setKey(key).build())),
                        lost(
                                "lost/all",
                                key -> visit.ask(
                                        KeyValueStoreGrpc.getDelAllMethod(),
                                        KeyRequest.newBuilder().setKey(key).build())),
                        lost(
                                "lost/insert",
                                key -> visit.ask(
                                        KVSGrpc.getInsereMethod(),
                                        counted.setChave(key).build())),
                        lost(
                                "lost/remove",
                                key -> visit.ask(
                                        KVSGrpc.getRemoveVariasMethod(),
                                        ChaveVersao.newBuilder().setChave(key).build()))))
                .containsOnly("NO_LEADER unknown");
        assertThat(lost(
                        "lost/session",
                        key -> visit.ask(
                                LongboatGrpc.getSessionMethod(),
                                SessionRequest.newBuilder()
                                        .setId(1)
                                        .setSet(set(key))
                                        .build())))
                .contains("NO_LEADER", "unknown");
        assertThat(lost("lost/text", key -> visit.text("POST " + key + " a")))
                .startsWith("ERROR NO_LEADER")
                .endsWith("(it may have been applied)\n");
        assertThat(lost(
                        "lost/console",
                        key -> visit.send("PUT", "/api/v1/value", "{\"key\": \"" + key + "\", \"value\": \"\"}")))
                .startsWith("503")
                .contains("NO_LEADER", "\"applied\": \"unknown\"");
    }

    /// Returns what the follower answers to a write that makes or removes a key, if it hears
    /// nothing more after it has passed the write on.
    private String lost(String key, Function<String, CompletableFuture<String>> write) {
        boolean existed = leader.store().get(key).isPresent();
        follower.holdAfter(key);
        CompletableFuture<String> answer = write.apply(key);
        soon().until(() -> leader.store().get(key).isPresent() != existed);
        follower.pass(Duration.ofSeconds(10));
        String told = answer.join();
        heal();
        return told;
    }

    /// A7, G9, W2.
    @Test
    void nodeThatIsCutOff_endsWhatLasts_admitsNobody_andStillTellsHowItIs() {
        Visit.Call<WatchRequest> watch = watch(visit, "cut/", 0);
        Visit.Call<SessionRequest> session = visit.open(
                LongboatGrpc.getSessionMethod(),
                Optional.empty(),
                SessionRequest.newBuilder().setId(1).setGet(get("a")).build());
        long told = revisionIn(firstMessage(watch));
        firstMessage(session);
        long watches = follower.resources.statistics().watches().sum();
        CompletableFuture<String> events = visit.get("/api/v1/watch?prefix=cut/");
        soon().until(() -> follower.resources.statistics().watches().sum() > watches);
        follower.hold();
        leader.store().put("cut/missed", "");

        follower.pass(Duration.ofSeconds(10));

        assertThat(watch.whole().join()).doesNotContain("cut/missed").endsWith("NO_LEADER");
        assertThat(session.whole().join()).contains("NO_LEADER");
        assertThat(events.join()).contains("NO_LEADER");
        assertThat(visit.ask(LongboatGrpc.getSetMethod(), set("cut/refused")).join())
                .isEqualTo("NO_LEADER no");
        readsOf("a")
                .forEach((service, read) -> assertThat(read.join()).as(service).contains("NO_LEADER"));
        assertTellsThatItIsNotReady();
        Visit.Call<WatchRequest> resumed = watch(leader.visit, "cut/", told + 1);
        soon().until(() -> resumed.heard().get().contains("cut/missed"));
        resumed.requests().cancel("the test is over", null);

        heal();
        assertThat(visit.get("/health/ready").join()).startsWith("200");
        soon().until(this::health, health -> health.startsWith("status: SERVING"));
    }

    private void assertTellsThatItIsNotReady() {
        String why = "this node has lost touch with the leader, cannot keep up with it, or has been removed";
        assertThat(describe()).contains(why).doesNotContain("ready: true");
        assertThat(visit.ask(ClusterGrpc.getStatusMethod(), ClusterStatusRequest.getDefaultInstance())
                        .join())
                .endsWith("OK");
        assertThat(visit.get("/health/ready").join()).isEqualTo("503 not ready: " + why + "\n");
        assertThat(visit.get("/metrics").join())
                .contains("longboat_node_ready 0.0", "longboat_node_role{role=\"follower\"} 1.0");
        assertThat(visit.get("/").join()).startsWith("200");
        assertThat(visit.get("/api/v1/cluster").join()).startsWith("200").contains(why, "\"term\"");
        soon().until(this::health, health -> health.startsWith("status: NOT_SERVING"));
    }

    private String health() {
        return visit.ask(HealthGrpc.getCheckMethod(), HealthCheckRequest.getDefaultInstance())
                .join();
    }

    @Test
    void eventsOfAllNodes_areInTheAuditTrail_atEachOfThem() {
        List<String> noted = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            for (ServedNode node : NODES.values()) {
                noted.add("event " + noted.size());
                node.access.noteClusterChange(root(node.access), noted.getLast());
            }
        }

        for (ServedNode node : NODES.values()) {
            soon().untilAsserted(() -> assertThat(audit(node))
                    .filteredOn(detail -> detail.startsWith("event "))
                    .extracting(detail -> detail.replaceFirst(" \\(.*", ""))
                    .containsExactlyInAnyOrderElementsOf(noted));
        }
    }

    @Test
    void changeOfTheCluster_isNoted_withoutItsTicket() {
        visit.ask(
                        ClusterGrpc.getChangeMethod(),
                        ClusterChange.newBuilder().setAdd("n4").build())
                .join();

        assertThat(visit.send("POST", "/api/v1/cluster/leader", "{\"node\": \"n2\"}")
                        .join())
                .isEqualTo("200 {\"leader\":\"n2\"}");
        soon().untilAsserted(() -> assertThat(audit(leader))
                .asString()
                .contains("add n4: Done.", "transfer n2: Done.")
                .doesNotContain("secret"));
    }

    private static List<String> audit(ServedNode node) {
        return node.access.audit(root(node.access), 0, 1000).stream()
                .map(AuditEvent::detail)
                .toList();
    }
}

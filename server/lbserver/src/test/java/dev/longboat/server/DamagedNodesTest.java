package dev.longboat.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.api.Freshness;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.VacuumStatus;
import dev.longboat.api.Value;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.disk.SealedText;
import dev.longboat.engine.Store;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeDamage;
import dev.longboat.server.config.Setting;
import dev.longboat.server.node.RunningNode;
import dev.longboat.server.node.RunningServer;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Damages the files of real servers, and looks at what their clients and operators are told.
@Tag("ci")
final class DamagedNodesTest {
    private static final List<String> NAMES = List.of("n1", "n2", "n3");
    private static final String HEALTHY = "Healthy. One more node may fail.";

    private static final int KEYS = 2500;

    private static final int ROTTEN = 1500;

    /// An address of the loopback that only this process uses.
    private static final String HOST = host(ProcessHandle.current().pid());

    private final Map<String, RunningNode> nodes = new TreeMap<>();
    private final Map<Setting, String> settings = new EnumMap<>(Map.of(
            Setting.CLUSTER, "n1=%1$s:17201,n2=%1$s:17202,n3=%1$s:17203".formatted(HOST), Setting.HTTP_PORT, "0"));
    private int valueRepeats = 30;
    private Path folder;
    private EtcdServers servers;

    private static String host(long process) {
        return "127." + (1 + (process >> 16)) + "." + (process >> 8 & 0xff) + "." + (process & 0xff);
    }

    @BeforeEach
    void open(@TempDir Path directory) {
        folder = directory;
        servers = new EtcdServers(directory);
    }

    @AfterEach
    void close() {
        servers.close();
    }

    @Test
    void damagedValueAtTheLeader_outlivesTheReplacementOfBothOtherNodes() throws IOException {
        valueRepeats = 200; // Shorter values lie in the tables.
        found();
        Store store = node("n1").server().store();
        long tables = store.statistics().tables();
        for (int i = 0; store.statistics().tables() == tables; i++) { // Then no start reads the values.
            store.put(i + "filler".repeat(10_000), "");
        }
        node("n1").close();
        rotValue("n1");
        start("n1");
        lead("n1");

        for (String name : List.of("n2", "n3")) {
            node(name).close();
            Files.move(folder.resolve(name), folder.resolve("former " + name));
            start(name);
            awaitHealthy();
        }

        NAMES.forEach(name -> assertAllValuesAt(endpoint(name)));
        assertThat(visit("n1", "/metrics")).containsPattern("longboat_repairs_total\\{kind=\"value\"} 1");
    }

    @Test
    void damagedTableAtTheLeader_failsNoWriteAtAnotherNode_andIsReplaced() throws IOException {
        found();
        node("n1").close();
        rotTable("n1");
        start("n1");
        // A follower would not read the table. If n1 finds the damage sooner, it may not lead.
        await().ignoreExceptions().until(() -> hasMetDamage("n1") || transferTo("n1"));

        try (LongboatClient client = TestClients.connect(endpoint("n2"))) {
            for (int i = 0; i < KEYS; i += 50) {
                assertThat(client.put(key(i), value(i)).version()).isEqualTo(2);
            }
        }

        if (!hasMetDamage("n1")) { // On a busy machine, an election may have come before the writes.
            try {
                node("n1").server().store().core().scrub().start();
            } catch (StoreClosedException _) {
                // The repair is replacing the store just now.
            }
        }
        await("the repair").until(() -> node("n1").member().here().getDamage().getStoresRepaired() == 1);
        awaitHealthy();
        assertAllValuesAt(endpoint("n1"));
    }

    /// The node has used up its repairs, so it stays as it is while the test looks.
    @Test
    void nodeThatFailsCalls_isNamedEverywhere_andSendsClientsToTheOthers() throws IOException {
        found();
        node("n1").close();
        rotTable("n1");
        Files.write(
                folder.resolve("n1/REPAIRS"),
                SealedText.of("Longboat repairs\nformat 1\nvalues 0 files 0 stores 0\nseries 1000 until "
                        + System.currentTimeMillis() + "\n"));
        start("n1");
        node("n1").server().store().core().scrub().start();
        await().until(() -> node("n1").member().here().getDamage().getSidelined());
        await().until(() -> status("n2").getTakesWrites());

        assertThat(status("n2").getVerdict()).startsWith("Degraded: n1 has damage in tables/");
        assertThat(visit("n1", "/health/ready")).startsWith("HTTP/1.1 503").doesNotContain("tables/");
        assertThat(visit("n1", "/metrics"))
                .contains("longboat_node_damage{state=\"disk_failing\"} 1", "longboat_cluster_degraded 1");
        assertThat(visit("n2", "/api/v1/cluster")).contains("\"degraded\"", "\"damaged\":true", "n1 has damage in");
        assertThat(etcdList(node("n1").server()).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertAllValuesAt(endpoint("n1") + "," + endpoint("n2"));
        try (LongboatClient client = TestClients.connect(endpoint("n1"))) {
            assertThatThrownBy(() -> IntStream.range(0, KEYS).forEach(i -> client.get(key(i))))
                    .isInstanceOf(LongboatException.Unavailable.class)
                    .hasMessageContaining("tables/");
            var _ = status("n3"); // Whoever leads has heard of the damage now.
            assertThatThrownBy(() -> client.cluster().transfer("n1")).hasMessageContaining("n1 cannot lead");
        }
    }

    @Test
    void damageAtAllNodes_leavesThemAllInService() throws IOException {
        found();
        for (String name : NAMES) {
            node(name).close();
            rotTable(name);
        }
        start("n1", "n2", "n3");
        NAMES.forEach(name -> node(name).server().store().core().scrub().start());

        await().untilAsserted(() -> assertThat(status("n1").getNodesList())
                .allMatch(node -> node.getReady() && node.getDamage().getState() == NodeDamage.State.NO_SOUND_STORE));
        assertThat(etcdList(node("n1").server()).getCode()).isEqualTo(Status.Code.DATA_LOSS);
        try (LongboatClient client = TestClients.connect(endpoint("n1") + "," + endpoint("n2"))) {
            client.put("other", "value");
            assertThat(client.get("other")).isPresent();
            assertThatThrownBy(() -> client.cluster().remove("n3")).hasMessageContaining("may have the last good copy");
        }
    }

    @Test
    void nodeWhoseStoreDoesNotOpen_neitherServesNorBacksUpItsEmptyStandIn() throws IOException {
        settings.put(Setting.SCRUB_RATE, "3MiB");
        found();
        nodes.values().forEach(RunningNode::close);
        Files.delete(files("n1", ".tbl").getFirst());
        settings.put(Setting.BACKUP_TO, EtcdServers.destination(folder.resolve("backups")));
        start("n1");

        assertThat(status("n1").getVerdict()).startsWith("Down.").contains("n1 cannot open its damaged store");
        try (LongboatClient client = LongboatClient.connect(endpoint("n1"), TestClients.OPTIONS.retryAttemptsMax(1))) {
            assertThatThrownBy(() ->
                            client.reading(Freshness.within(Duration.ofDays(1))).get(key(0)))
                    .isInstanceOf(LongboatException.Unavailable.class);
        }
        assertThat(files("", "")).noneMatch(file -> file.startsWith(folder.resolve("backups/backups")));

        start("n2", "n3");
        awaitHealthy();
        assertAllValuesAt(endpoint("n1"));
        await().ignoreExceptions().until(() -> !files("backups/backups", "").isEmpty());
        assertThat(node("n1").server().store().core().scrub().status().bytesPerSecond())
                .isEqualTo(3 << 20);
    }

    @Test
    void singleServer_endsALongReplyWithTheRealError_andIsDegraded() throws Exception {
        valueRepeats = 700; // Such a reply of the etcd API is read while it is sent.
        try (RunningServer first = servers.start(Map.of())) {
            fill(first.store());
        }
        rotValue("data");
        RunningServer server = servers.start(Map.of());

        for (int attempt = 0; attempt < 2; attempt++) { // The first one meets it after half the reply.
            Status status = etcdList(server);
            assertThat(status.getCode()).isEqualTo(Status.Code.DATA_LOSS);
            assertThat(status.getDescription()).contains("journal/");
        }
        try (LongboatClient client =
                TestClients.connect("127.0.0.1:" + server.listening().port())) {
            assertThat(client.cluster().status().verdict())
                    .startsWith("Degraded:")
                    .contains("a damaged file");
            assertThatThrownBy(() -> client.cluster().compare(1)).hasMessageContaining("no replica to compare");
        }
    }

    private static String key(int index) {
        return "key/%04d".formatted(index);
    }

    private String value(int index) {
        return "<value %04d>".formatted(index).repeat(valueRepeats);
    }

    private void found() {
        start("n1", "n2", "n3");
        awaitHealthy();
        fill(node("n1").server().store());
        for (RunningNode node : nodes.values()) {
            Store store = node.server().store();
            store.barrier().join();
            // This writes a table.
            await().until(() -> store.space().vacuum(1).state() == VacuumStatus.State.DONE);
        }
    }

    private void fill(Store store) {
        for (int first = 0; first < KEYS; first += 100) {
            store.putAll(IntStream.range(first, first + 100)
                    .mapToObj(i -> Operation.put(Key.of(key(i)), Value.of(value(i))))
                    .toList());
        }
    }

    private void start(String... names) {
        Map<String, CompletableFuture<RunningNode>> starting = new TreeMap<>();
        for (String name : names) {
            settings.put(Setting.NODE, name);
            starting.put(name, servers.startNode(Map.copyOf(settings)));
        }
        starting.forEach((name, node) -> nodes.put(name, node.join()));
    }

    private RunningNode node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private String endpoint(String name) {
        return "127.0.0.1:" + node(name).server().listening().port();
    }

    private ClusterStatus status(String name) {
        return node(name).member().status().join();
    }

    private void awaitHealthy() {
        await().untilAsserted(() ->
                assertThat(NAMES).map(name -> status(name).getVerdict()).containsOnly(HEALTHY));
    }

    private void lead(String name) {
        awaitHealthy();
        await().ignoreExceptions().until(() -> transferTo(name));
    }

    private boolean transferTo(String name) {
        ClusterChange transfer = ClusterChange.newBuilder().setTransfer(name).build();
        return node(name).member().change(transfer).join().getLeader().equals(name);
    }

    private boolean hasMetDamage(String name) {
        NodeDamage damage = node(name).member().here().getDamage();
        return damage.getState() != NodeDamage.State.NONE || damage.getStoresRepaired() > 0;
    }

    private List<Path> files(String directory, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve(directory))) {
            return all.filter(
                            file -> Files.isRegularFile(file) && file.toString().endsWith(ending))
                    .sorted()
                    .toList();
        }
    }

    private void rotValue(String directory) throws IOException {
        for (Path segment : files(directory, ".seg")) {
            String bytes = Files.readString(segment, StandardCharsets.ISO_8859_1);
            Files.writeString(
                    segment, bytes.replaceFirst("<value " + ROTTEN, "<value rot!"), StandardCharsets.ISO_8859_1);
        }
    }

    private void rotTable(String directory) throws IOException {
        Path table = Collections.max(
                files(directory, ".tbl"),
                Comparator.comparingLong(file -> file.toFile().length()));
        byte[] bytes = Files.readAllBytes(table);
        bytes[bytes.length / 3] ^= 1;
        Files.write(table, bytes);
    }

    private void assertAllValuesAt(String endpoints) {
        try (LongboatClient client = TestClients.connect(endpoints);
                RangeCursor pairs = client.prefix("key/")) {
            for (int i = 0; i < KEYS; i++) {
                assertThat(pairs.next().value().text()).isEqualTo(value(i));
            }
        }
    }

    private Status etcdList(RunningServer server) {
        try {
            var _ = KVGrpc.newBlockingStub(servers.connect(server))
                    .withMaxInboundMessageSize(Integer.MAX_VALUE)
                    .range(RangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("key/"))
                            .setRangeEnd(ByteString.copyFromUtf8("key0"))
                            .build());
            return Status.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus();
        }
    }

    private String visit(String name, String path) throws IOException {
        try (Socket socket = new Socket(
                InetAddress.getLoopbackAddress(),
                node(name).server().web().orElseThrow().listening().port())) {
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                            .getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}

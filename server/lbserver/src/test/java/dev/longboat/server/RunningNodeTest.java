package dev.longboat.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Freshness;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Spreading;
import dev.longboat.peers.Address;
import dev.longboat.peers.Entrance;
import dev.longboat.peers.Ticket;
import dev.longboat.proto.kvs.ChaveValor;
import dev.longboat.proto.kvs.KVSGrpc;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.NodeConfig;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.server.node.RunningNode;
import dev.longboat.server.node.RunningServer;
import dev.longboat.testkit.Effort;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the nodes of a cluster in this process, with real sockets, and calls them as clients do.
@Tag("ci")
final class RunningNodeTest {
    /// An address of the loopback that only this process uses.
    private static final String HOST = host(ProcessHandle.current().pid());

    private static final String LIST = "n1=%1$s:17101,n2=%1$s:17102,n3=%1$s:17103".formatted(HOST);

    private final List<RunningNode> started = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> stop = new CompletableFuture<>();

    @TempDir
    Path folder;

    private static String host(long process) {
        return "127." + (1 + (process >> 16)) + "." + (process >> 8 & 0xff) + "." + (process & 0xff);
    }

    @AfterEach
    void stop() {
        stop.complete(null);
        started.forEach(RunningNode::close);
    }

    private static ServerConfig config(Map<Setting, String> settings) throws ConfigException {
        return config(settings, Machine.here());
    }

    private static ServerConfig config(Map<Setting, String> settings, Machine machine) throws ConfigException {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        settings.forEach((setting, text) -> given.put(setting, new Given(text, setting.option())));
        return ConfigReading.config(new Settings(given, List.of(), List.of()), machine);
    }

    private CompletableFuture<Optional<RunningNode>> begin(String directory, Map<Setting, String> settings) {
        return begin(directory, settings, Machine.here());
    }

    private CompletableFuture<Optional<RunningNode>> begin(
            String directory, Map<Setting, String> settings, Machine machine) {
        Map<Setting, String> all = new EnumMap<>(Map.of(
                Setting.DATA, folder.resolve(directory).toString(),
                Setting.LISTEN, HOST,
                Setting.HTTP_PORT, "0",
                Setting.TEXT_PORT, "0",
                Setting.MEMORY, "32MiB",
                Setting.BALLAST, "0",
                Setting.DRAIN_SECONDS, "5"));
        all.putAll(settings);
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        Optional<RunningNode> node = RunningNode.start(config(all, machine), "test", stop);
                        node.ifPresent(started::add);
                        return node;
                    } catch (ConfigException | IOException e) {
                        throw new IllegalStateException(e);
                    }
                },
                work -> Thread.ofPlatform().start(work));
    }

    /// The quota keeps the backlog short, so that a new node must copy the store.
    private CompletableFuture<Optional<RunningNode>> listed(String directory, String name) {
        return begin(
                directory,
                Map.of(Setting.NODE, name, Setting.CLUSTER, LIST, Setting.QUOTA, "64MiB", Setting.LEASES, "77"));
    }

    private List<RunningNode> three() {
        List<RunningNode> three = new ArrayList<>();
        List.of(listed("n1", "n1"), listed("n2", "n2"), listed("n3", "n3"))
                .forEach(node -> three.add(node.join().orElseThrow()));
        awaitHealth(three);
        return three;
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().until(condition);
    }

    private static void awaitHealth(List<RunningNode> nodes) {
        for (RunningNode node : nodes) {
            await(() -> node.member().status().join().getVerdict().equals("Healthy. One more node may fail."));
        }
    }

    private static String endpoint(RunningNode node) {
        return node.member().here().getClientAddress();
    }

    private static String say(int port, String request) throws IOException {
        try (Socket socket = new Socket(HOST, port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.getBytes(UTF_8));
            if (!request.contains("HTTP/1.1")) {
                socket.shutdownOutput();
            }
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static String visit(RunningNode node, String path) throws IOException {
        return say(
                node.server().web().orElseThrow().listening().port(),
                "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
    }

    @Test
    void follower_servesEveryInterface_andOthersRestartWithoutAnError() throws Exception {
        List<RunningNode> three = three();
        RunningNode follower = three.stream()
                .filter(node -> node.member().here().getRole() == NodeState.Role.FOLLOWER)
                .findFirst()
                .orElseThrow();
        ManagedChannel channel = Grpc.newChannelBuilder(endpoint(follower), InsecureChannelCredentials.create())
                .build();
        try (LongboatClient client = TestClients.connect(endpoint(follower))) {
            client.put("own", "first");
            KVSGrpc.newBlockingStub(channel)
                    .insere(ChaveValor.newBuilder()
                            .setChave("classic")
                            .setValor("second")
                            .build());
            assertThat(say(follower.server().text().orElseThrow().listening().port(), "POST text third\nGET own\n"))
                    .isEqualTo("OK\nfirst\n");
            assertThat(visit(follower, "/api/v1/value?key=classic")).contains("second");
            assertThat(visit(follower, "/health/ready")).startsWith("HTTP/1.1 200");
            assertThat(client.get("text")).isPresent();
        } finally {
            channel.shutdownNow();
        }
        await(() -> follower.server().store().settings().leasesMax() == 77);

        for (int turn = 0; turn < Effort.of(1, 3); turn++) {
            restartUnderLoad(three, turn);
        }
    }

    /// Calls the JSON API. Apostrophes in the body stand for quotes.
    private static String send(RunningNode node, String method, String path, String json) throws IOException {
        return say(
                node.server().web().orElseThrow().listening().port(),
                method + " /api/v1" + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nX-Longboat: 1\r\n"
                        + "Content-Length: " + json.length() + "\r\n\r\n" + json.replace('\'', '"'));
    }

    @Test
    void folderThatOneFollowerDeletesOverHttp_isInTheLogOfTheOther_whichUndoesItWhole() throws IOException {
        List<RunningNode> followers = three().stream()
                .filter(node -> node.member().here().getRole() == NodeState.Role.FOLLOWER)
                .toList();
        RunningNode one = followers.getFirst();
        RunningNode other = followers.getLast();
        String file = IntStream.range(0, 1500).mapToObj(i -> "K" + i + "=v\n").collect(Collectors.joining());
        assertThat(send(one, "POST", "/import?prefix=f/&message=fill", file)).contains("\"keys\":1500");

        String deleted = send(one, "DELETE", "/folder", "{'prefix': 'f/', 'message': 'tidy', 'on_behalf_of': 'eva'}");

        assertThat(deleted).contains("\"keys\":1500");
        String change = deleted.replaceFirst("(?s).*\"change\":(\\d+).*", "$1");
        assertThat(visit(other, "/api/v1/log?prefix=f/")).contains("fill", "tidy", "eva", "\"deleted\":1500");
        assertThat(visit(other, "/api/v1/diff?limit=1&change=" + change)).contains("f/K0", "next");
        send(one, "PUT", "/value", "{'key': 'f/K999', 'value': 'theirs'}");
        assertThat(send(other, "POST", "/undo", "{'change': " + change + "}"))
                .startsWith("HTTP/1.1 409")
                .contains("f/K999");
        assertThat(visit(one, "/api/v1/value/raw?key=f/K0")).startsWith("HTTP/1.1 404");
        assertThat(send(other, "POST", "/undo", "{'change': " + change + ", 'skip_conflicts': true}"))
                .contains("\"keys\":1499", "\"reason\":\"changed\"");
        assertThat(send(one, "DELETE", "/log/message", "{'change': " + change + "}"))
                .contains("\"erased\":true");
        assertThat(visit(other, "/api/v1/log?prefix=f/")).contains("undoes").doesNotContain("tidy", "\"eva\"");
    }

    @Test
    void console_showsTheLimitOfLeasesOfTheSmallestMember() throws IOException {
        Machine small = new Machine(2, 256 << 20, 192 << 20, 4096);
        var first = begin("n1", Map.of(Setting.NODE, "n1", Setting.CLUSTER, LIST));
        var _ = begin("n2", Map.of(Setting.NODE, "n2", Setting.CLUSTER, LIST));
        var _ = begin("n3", Map.of(Setting.NODE, "n3", Setting.CLUSTER, LIST), small);
        RunningNode large = first.join().orElseThrow();
        awaitHealth(List.of(large));
        await(() -> large.server().store().statistics().leasesMax() == 131_072);

        assertThat(visit(large, "/api/v1/settings")).contains("as-is (131072)");
    }

    @Test
    void clientThatIsGivenOneNode_readsItsOwnWritesAtAll() {
        List<RunningNode> three = three();
        ClientOptions options = TestClients.OPTIONS.spreading(Spreading.ALWAYS).freshness(Freshness.OWN_WRITES);
        try (LongboatClient client = LongboatClient.connect(endpoint(three.getFirst()), options)) {
            for (RunningNode node : three) {
                try (LongboatClient there = TestClients.connect(endpoint(node))) {
                    await(() -> {
                        long written = client.put("own", "write").revision();
                        for (int i = 0; i < 20; i++) {
                            assertThat(client.get("own").orElseThrow().version().revision())
                                    .isEqualTo(written);
                        }
                        return there.stat().totals().gets() > 0;
                    });
                }
            }
        }
    }

    /// Restarts a node while it leads, and writes at another meanwhile. No write may fail, unless a
    /// stall of the machine has caused an election beside the planned ones.

    private void restartUnderLoad(List<RunningNode> three, int turn) {
        String name = "n" + (turn + 1);
        AtomicInteger written = new AtomicInteger();
        AtomicInteger unknown = new AtomicInteger();
        AtomicBoolean isOver = new AtomicBoolean();
        NodeState first = three.get(turn).member().here();
        long plannedTerm = first.getTerm() + (first.getRole() == NodeState.Role.LEADER ? 1 : 2);

        try (LongboatClient client = TestClients.connect(endpoint(three.get((turn + 1) % 3)))) {
            CompletableFuture<Void> load = CompletableFuture.runAsync(
                    () -> {
                        while (!isOver.get()) {
                            try {
                                client.put(name + "/" + written.get(), "value");
                                written.incrementAndGet();
                            } catch (LongboatException.OutcomeUnknown _) {
                                unknown.incrementAndGet();
                            }
                        }
                    },
                    work -> Thread.ofPlatform().start(work));
            three.get(turn)
                    .member()
                    .change(ClusterChange.newBuilder().setTransfer(name).build())
                    .join();
            await(() -> written.get() > 0 || load.isDone());
            String before = endpoint(three.get(turn));
            three.get(turn).close();
            three.set(turn, listed(name, name).join().orElseThrow());
            awaitHealth(three);
            isOver.set(true);
            load.join();
            assertThat(endpoint(three.get(turn))).isEqualTo(before);
        }
        assertThat((long) unknown.get())
                .isLessThanOrEqualTo(Math.max(0, three.get(turn).member().here().getTerm() - plannedTerm));
        for (int key = 0; key < written.get(); key++) {
            assertThat(three.get(turn).server().store().get(name + "/" + key)).isPresent();
        }
    }

    @Test
    void wipedFounder_copiesTheStore_andServesItOnTheSamePorts() throws Exception {
        List<RunningNode> three = three();
        String formerId = three.getFirst().member().here().getId();
        try (LongboatClient client = TestClients.connect(endpoint(three.getLast()))) {
            for (int key = 0; key < 8; key++) {
                client.put("key" + key, "v".repeat(512 << 10));
            }
        }
        three.getFirst().close();
        three.set(0, listed("wiped", "n1").join().orElseThrow());
        String endpoint = endpoint(three.getFirst());
        int httpPort = three.getFirst().server().web().orElseThrow().listening().port();
        await(() -> folder.resolve("wiped/store-2").toFile().exists()
                && !folder.resolve("wiped/store-1").toFile().exists());
        awaitHealth(three);

        assertThat(three.getLast().member().status().join().getNodesList())
                .extracting(NodeState::getId)
                .hasSize(3)
                .doesNotContain(formerId);
        assertThat(three.getFirst().server().web().orElseThrow().listening().port())
                .isEqualTo(httpPort);
        try (LongboatClient client = TestClients.connect(endpoint)) {
            assertThat(client.get("key0")).isPresent();
        }
    }

    @Test
    void secureCluster_growsByItsPrintedLines_andHasOneRootAndOneAuthority() throws Exception {
        RunningNode first = begin("n1", Map.of(Setting.NODE, "n1", Setting.CLUSTER, LIST, Setting.SECURE, "true"))
                .join()
                .orElseThrow();
        List<RunningNode> three = new ArrayList<>(List.of(first));
        for (String line : first.invitations()) {
            String[] words = line.split(" ", -1);
            assertThat(words).startsWith("lbserver", "--join", HOST + ":17101", "--ticket");
            three.add(begin("n" + (three.size() + 1), Map.of(Setting.JOIN, words[2], Setting.TICKET, words[4]))
                    .join()
                    .orElseThrow());
            assertThat(three.getLast().server().protection().password()).isEmpty();
        }
        awaitHealth(three);

        ClientOptions options = TestClients.OPTIONS.withTrust(folder.resolve("n1/tls/authority.crt"));
        String password = first.server().protection().password().orElseThrow();
        try (LongboatClient client = LongboatClient.connect(endpoint(three.getLast()), options)) {
            assertThatThrownBy(() -> client.put("key", "value")).isInstanceOf(LongboatException.NotPermitted.class);
            assertThat(client.access().login("root", password, Duration.ZERO).token())
                    .isNotEmpty();
        }
    }

    @Test
    @Tag("long")
    void nodeWhoseCertificateFilesAreGone_keepsWhatItHad_afterACopy() throws Exception {
        Map<Setting, String> first =
                Map.of(Setting.NODE, "n1", Setting.CLUSTER, LIST, Setting.SECURE, "true", Setting.QUOTA, "64MiB");
        RunningNode n1 = begin("n1", first).join().orElseThrow();
        String[] words = n1.member()
                .change(ClusterChange.newBuilder()
                        .setAdd("n4")
                        .setAsLearner(true)
                        .build())
                .join()
                .getJoinCommand()
                .split(" ", -1);
        Path certificate = Files.copy(folder.resolve("n1/tls/server.crt"), folder.resolve("own.crt"));
        Path key = Files.copy(folder.resolve("n1/tls/server.key"), folder.resolve("own.key"));
        for (int value = 0; value < 8; value++) {
            n1.server().store().put("key" + value, "v".repeat(512 << 10));
        }
        Map<Setting, String> second = Map.of(
                Setting.JOIN,
                words[2],
                Setting.TICKET,
                words[4],
                Setting.TLS_CERT,
                certificate.toString(),
                Setting.TLS_KEY,
                key.toString());
        begin("n4", second).join().orElseThrow().close();
        for (int value = 0; value < 24; value++) {
            n1.server().store().put("key" + value, "w".repeat(512 << 10));
        }
        n1.close();

        RunningNode n4 = begin("n4", second).join().orElseThrow();
        RunningServer before = n4.server();
        Files.delete(key);
        assertThat(begin("n1", first).join()).isPresent();
        await(() -> n4.failure().isDone() || !n4.server().equals(before));

        assertThat(n4.failure()).isNotDone();
        assertThat(n4.server().protection().tls().orElseThrow().certificate())
                .isEqualTo(before.protection().tls().orElseThrow().certificate());
    }

    /// The process may not write beyond the first block of a file, so no term can begin.
    @Test
    @Tag("long")
    void loneSecureNode_thatFailsBeforeItLeads_ends() throws IOException {
        Path data = folder.resolve("n1");
        String[] options = {"--node=n1", "--cluster=n1=" + HOST + ":17101", "--secure", "--ballast=0"};
        try (ServerChild first = ServerChild.start(data, options)) {
            first.terminate();
            assertThat(first.exitStatus()).isZero();
        }
        try (ServerChild second = ServerChild.launch(ServerChild.Machine.of("512m", "512m", "8"), data, options)) {
            assertThat(second.exitStatus()).isEqualTo(ExitCode.DATA_UNUSABLE.status());
            assertThat(second.log()).contains("the node has ended");
        }
    }

    @Test
    void nodeWithoutAMajority_saysOnItsStartScreenThatItDoesNotServe() throws ConfigException {
        three().forEach(RunningNode::close);

        RunningNode alone = listed("n1", "n1").join().orElseThrow();

        assertThat(StartScreen.lines(config(Map.of()), alone, "test", 1))
                .anyMatch(line -> line.contains("n2 and n3 do not answer. It listens already"));
    }

    @Test
    void nodeThatWaitsForOthers_canBeStopped() {
        CompletableFuture<Optional<RunningNode>> waiting = listed("n2", "n2");
        await(() -> folder.resolve("n2/PEERS").toFile().exists());
        stop.complete(null);
        assertThat(waiting.join()).isEmpty();
    }

    @Test
    void invitedNodesOfOneMachine_lookForTheirPortsInTheOrderOfTheList() {
        Address issuer = Address.parse("127.0.0.1:7001");
        Ticket third = new Ticket("n3", Optional.of(Address.parse("127.0.0.1:7003")), Optional.empty(), "secret");

        assertThat(new NodeConfig(
                                new Entrance.Invited(issuer, third),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty())
                        .placeOnMachine())
                .isEqualTo(2);
    }

    @Test
    void settingsOfANode_areChecked_andGiveItADirectory() throws ConfigException {
        assertThat(config(Map.of(Setting.NODE, "n2", Setting.CLUSTER, LIST)).data())
                .isEqualTo(Path.of("./data/n2"));
        assertThat(config(Map.of(Setting.FRONT, "true", Setting.JOIN, "localhost:1", Setting.PORT, "40000,40001"))
                        .data())
                .isEqualTo(Path.of("./data/front-40000"));
        Map.of(
                        Map.of(Setting.NODE, "n1"), "node needs --cluster too",
                        Map.of(Setting.NODE, "n4", Setting.CLUSTER, LIST), "not in the list, which has n1, n2 and n3",
                        Map.of(Setting.NODE, "n1", Setting.CLUSTER, "n1=db1"), "not a host with a port",
                        Map.of(Setting.NODE, "n1", Setting.CLUSTER, "n1=a:1,n2=a:1"), "the same address",
                        Map.of(Setting.NODE, "n1", Setting.JOIN, "a:1"), "goes without --node",
                        Map.of(Setting.JOIN, "a:1", Setting.TICKET, "lb1_bj"), "not a whole ticket",
                        Map.of(Setting.FRONT, "true"), "front needs --join",
                        Map.of(Setting.FRONT, "true", Setting.JOIN, "a:1"), "front needs --node",
                        Map.of(Setting.FRONT, "true", Setting.JOIN, "a:1", Setting.SECURE, "true"), "needs --ticket if",
                        Map.of(Setting.PEER_ADDRESS, "a:1"), "needs --node and --cluster")
                .forEach((settings, fault) ->
                        assertThatThrownBy(() -> config(settings)).hasMessageContaining(fault));
    }
}

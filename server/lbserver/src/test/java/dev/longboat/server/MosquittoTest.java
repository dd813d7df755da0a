package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.access.Access;
import dev.longboat.api.Key;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import dev.longboat.client.LongboatClient;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.SiteChange;
import dev.longboat.proto.v1.SiteStatus;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.server.node.Running;
import dev.longboat.server.node.RunningNode;
import dev.longboat.server.node.RunningServer;
import dev.longboat.server.node.RunningSite;
import dev.longboat.testkit.Installed;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs sites in this process, over a real Mosquitto that is secured as `docs/mesh.md` says.
@Tag("ci")
final class MosquittoTest {
    private static final String RULES = """
            pattern write longboat/from/%u/#
            pattern read longboat/from/+/all/#
            pattern read longboat/from/+/to/%u/#
            """;

    private final Authority authority = Authority.create("sites", Instant.now());
    private final List<Running> started = new CopyOnWriteArrayList<>();
    private final List<Process> brokers = new ArrayList<>();
    private int port;

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        started.forEach(Running::close);
        brokers.forEach(broker -> broker.destroyForcibly().onExit().join());
    }

    private void startBroker(String settings) throws IOException {
        port = TestPorts.free();
        Files.writeString(
                folder.resolve("ca.crt"), Certificates.pem(authority.own().certificate()));
        Files.writeString(folder.resolve("rules"), RULES);
        authority
                .server(List.of("127.0.0.1"), Instant.now())
                .write(folder.resolve("broker.crt"), folder.resolve("broker.key"));
        Path file = Files.writeString(folder.resolve("mosquitto.conf"), """
                user %3$s
                listener %1$d 127.0.0.1
                cafile %2$s/ca.crt
                certfile %2$s/broker.crt
                keyfile %2$s/broker.key
                require_certificate true
                use_identity_as_username true
                use_username_as_clientid true
                acl_file %2$s/rules
                %4$s
                """.formatted(
                        port, folder, System.getProperty("user.name"), settings));
        brokers.add(
                new ProcessBuilder(Installed.program("mosquitto", "mosquitto").toString(), "-c", file.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("mosquitto.log").toFile())
                        .start());
    }

    private ServerConfig config(String site, String directory, Map<Setting, String> more) throws Exception {
        Path certificate = folder.resolve(directory + ".crt");
        Path key = folder.resolve(directory + ".key");
        if (!Files.exists(key)) {
            authority.client(site, Instant.now()).write(certificate, key);
        }
        Map<Setting, String> all = new EnumMap<>(Map.of(
                Setting.SITE,
                site,
                Setting.MQTT,
                "mqtts://127.0.0.1:" + port,
                Setting.MQTT_CA,
                folder.resolve("ca.crt").toString(),
                Setting.MQTT_CERT,
                certificate.toString(),
                Setting.MQTT_KEY,
                key.toString(),
                Setting.DATA,
                folder.resolve(directory).toString(),
                Setting.PORT,
                "0",
                Setting.HTTP_PORT,
                "off",
                Setting.MEMORY,
                "32MiB",
                Setting.BALLAST,
                "0"));
        all.putAll(more);
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        all.forEach((setting, text) -> given.put(setting, new Given(text, setting.option())));
        return ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here());
    }

    private RunningServer site(String name, Map<Setting, String> more) throws Exception {
        RunningServer server = RunningServer.start(config(name, name, more), "test");
        started.add(server);
        return server;
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().ignoreExceptions().until(condition);
    }

    private static void awaitKey(RunningServer server, String key) {
        await(() -> server.store().get(key).isPresent());
    }

    private static SiteStatus status(RunningServer server) {
        return server.site().orElseThrow().status();
    }

    private static String verdictAtThePortOf(RunningServer server) {
        try (LongboatClient client =
                TestClients.connect("127.0.0.1:" + server.listening().port())) {
            return client.sites().status().verdict();
        }
    }

    private static void introduce(RunningServer server, RunningServer other) {
        String introduction = other.site().orElseThrow().introduction();
        server.site()
                .orElseThrow()
                .change(SiteChange.newBuilder().setAdd(introduction).build(), "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "max_packet_size 10000", "message_size_limit 10000"})
    void longValue_arrives_whateverTheBrokersLimit(String limit) throws Exception {
        startBroker(limit);
        RunningServer bergen = site("bergen", Map.of());
        RunningServer oslo = site("oslo", Map.of());
        byte[] value = new Samples(1).bytes(3 << 20);

        bergen.store().put(Key.of("long"), value);

        awaitKey(oslo, "long");
        assertThat(oslo.store().get("long").orElseThrow().value().bytes()).isEqualTo(value);
    }

    @Test
    void salvagedSite_thatHasLostItsOwnKeys_receivesOnceIntroduced_andPublishesOnceTold() throws Exception {
        startBroker("");
        Map<Setting, String> keys =
                Map.of(Setting.SITE_KEYS, folder.resolve("keys").toString());
        RunningServer oslo = site("oslo", keys);
        try (RunningServer first = RunningServer.start(config("bergen", "damaged", keys), "test")) {
            first.store().put("before", "1");
            awaitKey(oslo, "before");
        }
        assertThat(LostRows.salvage(folder.resolve("damaged"), "m/link/oslo", folder.resolve("bergen")))
                .anyMatch(advice -> advice.contains("lbclient site publish"));

        RunningServer bergen = site("bergen", keys);
        bergen.store().put("held", "2");
        await(() -> status(bergen).getVerdict().contains("lbclient site publish. It ignores oslo"));
        introduce(bergen, oslo);
        oslo.store().put("news", "3");
        awaitKey(bergen, "before");
        awaitKey(bergen, "news");
        await(() -> status(oslo).getVerdict().contains("bergen was recovered"));
        assertThat(status(bergen).getHealth()).isEqualTo(SiteStatus.Health.DEGRADED);
        assertThat(oslo.store().get("held")).isEmpty();

        bergen.site()
                .orElseThrow()
                .change(SiteChange.newBuilder().setPublish(true).build(), "");
        awaitKey(oslo, "held");
        await(() -> status(bergen).getVerdict().equals("In step with oslo."));
        assertThat(status(oslo).getConflicts()).isZero();
    }

    @Test
    void certificateThatIsRenewed_isUsedWithoutARestart() throws Exception {
        startBroker("");
        Path certificate = folder.resolve("oslo.crt");
        Path key = folder.resolve("oslo.key");
        Authority.create("another", Instant.now()).client("oslo", Instant.now()).write(certificate, key);
        RunningServer oslo = site("oslo", Map.of());
        assertThat(status(oslo).getHealth()).isEqualTo(SiteStatus.Health.CUT_OFF);

        authority.client("oslo", Instant.now()).write(certificate, key);

        await(() -> status(oslo).getHealth() == SiteStatus.Health.HEALTHY);
    }

    @Test
    void strangers_areReported_andOnceIntroducedShareWhatBothShare() throws Exception {
        startBroker("");
        RunningServer bergen = site("bergen", Map.of(Setting.SITE_KEYS, folder + "/b", Setting.SHARE, "a/,b/"));
        RunningServer oslo = site("oslo", Map.of(Setting.SITE_KEYS, folder + "/o", Setting.SHARE, "b/x/,c/"));
        Stream.of("a/1", "b/1", "c/1", "b/x/1").forEach(key -> bergen.store().put(key, ""));
        await(() -> status(oslo).getStrangers(0).getName().equals("bergen"));
        assertThat(oslo.store().statistics().keys()).isZero();

        introduce(bergen, oslo);
        introduce(oslo, bergen);

        await(() -> status(oslo).getVerdict().equals("In step with bergen."));
        assertThat(oslo.store().statistics().keys()).isEqualTo(1);
        bergen.close();
        oslo.site()
                .orElseThrow()
                .change(SiteChange.newBuilder().setRemove("bergen").build(), "");
        await(() -> status(oslo).getSitesCount() == 0);
    }

    @Test
    void serverThatRequiresCertificates_acceptsNoStranger() throws Exception {
        startBroker("");
        RunningServer bergen = site(
                "bergen",
                Map.of(
                        Setting.TLS_CERT, folder + "/broker.crt",
                        Setting.TLS_KEY, folder + "/broker.key",
                        Setting.TLS_CLIENT_CA, folder + "/ca.crt",
                        Setting.TLS_REQUIRE_CLIENT_CERT, "true"));

        assertIgnoresAStranger(bergen);
    }

    @Test
    void secureServerWithoutItsLastUser_acceptsNoStranger() throws Exception {
        startBroker("");
        RunningServer bergen = site("bergen", Map.of(Setting.SECURE, "true"));
        Access access = bergen.protection().access();

        access.takeBackFirstUser("root");

        assertIgnoresAStranger(bergen);
    }

    /// A first letter may meet a list of trusted sites that is a moment old.
    private void assertIgnoresAStranger(RunningServer server) throws Exception {
        site("stranger", Map.of()).store().put("forged", "");

        await(() -> server.store().get("forged").isPresent()
                || status(server).getStrangers(0).getLetters() > 3);

        assertThat(server.store().get("forged")).isEmpty();
    }

    @Test
    void keyInTheFolder_isNeitherReplacedNorRemoved_whateverItsFileIsCalled() throws Exception {
        startBroker("");
        Path keys = Files.createDirectory(folder.resolve("keys"));
        String old = "oslo:" + "A".repeat(43);
        Files.writeString(keys.resolve("north.site"), old);
        RunningSite bergen = site("bergen", Map.of(Setting.SITE_KEYS, keys.toString()))
                .site()
                .orElseThrow();
        bergen.change(SiteChange.newBuilder().setAdd(old).build(), "");

        assertThatThrownBy(() -> bergen.change(
                        SiteChange.newBuilder().setAdd("oslo:" + "E".repeat(43)).build(), ""))
                .hasMessageContaining("north.site");
        assertThatThrownBy(() ->
                        bergen.change(SiteChange.newBuilder().setRemove("oslo").build(), ""))
                .hasMessageContaining("north.site");
    }

    /// Bergen has then forgotten its rally with Oslo, as it would after a snapshot.
    @Test
    void siteThatOthersRememberBetterThanItself_goesOnInANewEpoch() throws Exception {
        startBroker("");
        RunningServer bergen = site("bergen", Map.of());
        RunningServer oslo = site("oslo", Map.of());
        bergen.store().put("before", "");
        awaitKey(oslo, "before");
        await(
                () -> { // A rally below 2 shows no loss. Oslo saves its count with each update.
                    bergen.store().put("before", "");
                    Key link = Key.of(Keyspace.SITES, "m/link/bergen");
                    return !oslo.store().get(link).orElseThrow().value().text().matches(".*\"rally\":[01],.*");
                });

        await(() -> {
            bergen.site()
                    .orElseThrow()
                    .change(SiteChange.newBuilder().setRemove("oslo").build(), "");
            return bergen.store().get(Key.of(Keyspace.SITES, "D")).isPresent();
        });
        bergen.store().put("after", "");

        awaitKey(oslo, "after");
        await(() -> status(bergen).getVerdict().equals("In step with oslo."));
    }

    @Test
    void missingLogin_isRefused_beforeAStoreIsMade() throws Exception {
        startBroker("");
        assertThatThrownBy(() -> site("bergen", Map.of(Setting.MQTT_LOGIN, folder + "/none")))
                .hasMessageContaining("must be a readable file");
        assertThat(folder.resolve("bergen")).doesNotExist();
    }

    @Test
    void twoServersWithOneName_sayThatThisMayBeTheReason() throws Exception {
        startBroker("");
        RunningServer bergen = site("bergen", Map.of());
        site("bergen", Map.of(Setting.DATA, folder + "/twin"));

        await(() -> status(bergen).getVerdict().contains("perhaps another server runs as bergen"));
    }

    /// ME3.
    @Test
    void olderCopy_thatHasRunWithoutBeingASite_joinsAgain() throws Exception {
        startBroker("");
        RunningServer bergen = site("bergen", Map.of());
        RunningServer oslo = site("oslo", Map.of());
        bergen.store().put("before", "");
        awaitKey(oslo, "before");
        bergen.store().checkpoint(folder.resolve("copy"));
        bergen.store().put("after", "");
        awaitKey(oslo, "after");
        bergen.close();

        Map<Setting, String> plain = new EnumMap<>(Map.of(Setting.DATA, folder + "/copy"));
        EnumSet.range(Setting.SITE, Setting.MQTT_KEY).forEach(setting -> plain.put(setting, setting.fallback()));
        RunningServer alone = site("bergen", plain);
        IntStream.range(0, 20).forEach(i -> alone.store().put("alone" + i, ""));
        assertThat(verdictAtThePortOf(alone)).contains("--site bergen", "unless this is a copy");
        alone.close();
        RunningServer again = site("bergen", Map.of(Setting.DATA, folder + "/copy"));

        awaitKey(oslo, "alone19");
        assertThat(oslo.store().get("alone0")).isPresent();
        awaitKey(again, "after");
    }

    @Test
    void cluster_isOneSite_whoeverLeadsIt() throws Exception {
        startBroker("");
        RunningServer oslo = site("oslo", Map.of());
        List<RunningNode> nodes = new ArrayList<>(cluster("bergen"));
        oslo.store().put(Key.of("first"), new byte[2 << 20]);
        nodes.forEach(node -> awaitKey(node.server(), "first"));

        RunningNode leader = nodes.stream()
                .max(Comparator.comparing(node -> node.member().here().getRole() == NodeState.Role.LEADER))
                .orElseThrow();
        nodes.remove(leader);
        leader.close();
        oslo.store().put("second", "");
        await(() -> nodes.getFirst().server().store().put("third", "").revision() > 0);

        nodes.forEach(node -> awaitKey(node.server(), "second"));
        awaitKey(oslo, "third");
    }

    private List<RunningNode> cluster(String site) throws Exception {
        long process = ProcessHandle.current().pid();
        String list = "n1=%1$s:17111,n2=%1$s:17112,n3=%1$s:17113"
                .formatted("127." + (1 + (process >> 16)) + "." + (process >> 8 & 0xff) + "." + (process & 0xff));
        List<Callable<RunningNode>> starts = new ArrayList<>();
        for (String node : List.of("n1", "n2", "n3")) {
            ServerConfig config = config(site, node, Map.of(Setting.NODE, node, Setting.CLUSTER, list));
            starts.add(() ->
                    RunningNode.start(config, "test", new CompletableFuture<>()).orElseThrow());
        }
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<RunningNode> nodes =
                    threads.invokeAll(starts).stream().map(Future::resultNow).toList();
            started.addAll(nodes);
            return nodes;
        }
    }
}

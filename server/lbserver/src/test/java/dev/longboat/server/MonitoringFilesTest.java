package dev.longboat.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.StoreException;
import dev.longboat.client.LongboatClient;
import dev.longboat.server.config.Setting;
import dev.longboat.server.node.RunningServer;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.Installed;
import dev.longboat.testkit.TestPorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Tests the alert rules and the dashboard of `packaging/monitoring`, with `promtool` and against
/// the metrics of a running server.
final class MonitoringFilesTest {
    private static final Duration WAIT = HangTimeout.DURATION;
    private static final Path FILES = checkout().resolve("packaging/monitoring");
    private static final List<JsonNode> ALERTS =
            YAMLMapper.shared().readTree(FILES.resolve("alerts.yaml")).findParents("alert");
    private static final JsonNode DASHBOARD = JsonMapper.shared().readTree(FILES.resolve("dashboard.json"));

    @TempDir
    Path folder;

    @Test
    @Tag("ci")
    void alerts_passPromtool() throws Exception {
        assertThat(promtool("check", FILES.resolve("alerts.yaml"))).contains(ALERTS.size() + " rules found");
        assertThat(promtool("test", FILES.resolve("alerts.test.yaml"))).contains("SUCCESS");
    }

    @Test
    void everyAlert_saysWhatToDo_andIsTestedAndDescribed() throws IOException {
        String tests = Files.readString(FILES.resolve("alerts.test.yaml"));
        String page = Files.readString(checkout().resolve("docs/metrics.md"));

        assertThat(ALERTS).isNotEmpty().allSatisfy(alert -> {
            String name = alert.path("alert").asString();
            assertThat(alert.path("annotations").propertyNames()).containsExactly("summary", "description");
            assertThat(alert.at("/labels/severity").asString()).isIn("critical", "warning", "info");
            assertThat(tests).contains("alertname=\"" + name + "\"");
            assertThat(page).contains("| " + name + " |");
        });
    }

    @Test
    @Tag("ci")
    void queriesOfTheDashboard_parse() throws Exception {
        List<Map<String, String>> rules = DASHBOARD.findValuesAsString("expr").stream()
                .map(query -> Map.of("record", "panel", "expr", query.replace("$__rate_interval", "1m")))
                .toList();
        Path file = folder.resolve("queries.json");
        JsonMapper.shared().writeValue(file, Map.of("groups", List.of(Map.of("name", "all", "rules", rules))));

        assertThat(rules).isNotEmpty();
        assertThat(promtool("check", file, "--lint=none")).contains(rules.size() + " rules found");
    }

    /// A single server has the metrics of a node too. With a backup and another site, it has all.
    @Test
    @Tag("ci")
    void metricsAndLabels_areExported() throws Exception {
        String port = Integer.toString(TestPorts.free());
        Path config =
                Files.writeString(folder.resolve("broker"), "listener " + port + " 127.0.0.1\nallow_anonymous true\n");
        Process broker = new ProcessBuilder(
                        Installed.program("mosquitto", "mosquitto").toString(), "-c", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("broker.log").toFile())
                .start();
        try (EtcdServers servers = new EtcdServers(folder)) {
            RunningServer oslo = servers.start(site("oslo", port));
            servers.start(site("rome", port));
            try (LongboatClient client =
                    TestClients.connect("127.0.0.1:" + oslo.listening().port())) {
                // Calls are timed, and pauses counted, from the first scrape on.
                scrape(oslo);
                client.put("greeting", "hello");
                System.gc();
            }

            await().atMost(WAIT).untilAsserted(() -> {
                ExportedSeries exported = ExportedSeries.of(scrape(oslo));
                assertThat(queries().flatMap(exported::lacks)).isEmpty();
            });
        } finally {
            broker.destroyForcibly().onExit().join();
        }
    }

    @Test
    void unknownMetricLabelOrValue_isNoticed() {
        ExportedSeries exported = ExportedSeries.of("# HELP\nlongboat_node_role{role=\"leader\"} 1.0\n");

        assertThat(exported.lacks("max by (job, role) (longboat_node_role{role=~\"alone|leader\"}) {{role}}"))
                .isEmpty();
        assertThat(List.of(
                        "longboat_role",
                        "longboat_node_role{role=\"boss\"}",
                        "longboat_node_role{rank!=\"\"}",
                        "sum by (rank) (longboat_node_role)",
                        "longboat_node_role {{rank}}",
                        "longboat_node_role {{ $labels.rank }}"))
                .allSatisfy(query -> assertThat(exported.lacks(query)).isNotEmpty());
    }

    @Test
    @Tag("ci")
    void storeOverItsQuota_saysThatItIsFull() throws Exception {
        try (EtcdServers servers = new EtcdServers(folder)) {
            RunningServer server = servers.start(Map.of(Setting.HTTP_PORT, "0", Setting.QUOTA, "8MiB"));
            assertThat(scrape(server)).contains("\nlongboat_store_full 0");

            await().atMost(WAIT)
                    .pollInterval(Duration.ofMillis(10))
                    .ignoreException(StoreException.class)
                    .untilAsserted(() -> {
                        if (!scrape(server).contains("\nlongboat_store_full 1")) {
                            server.store().put("key", "x".repeat(500_000));
                        }
                        assertThat(scrape(server)).contains("\nlongboat_store_full 1");
                    });
        }
    }

    /// Returns each query, followed by the text in which it shows labels.
    private static Stream<String> queries() {
        return Stream.concat(ALERTS.stream(), DASHBOARD.findParents("expr").stream())
                .map(each -> each.path("expr").asString() + " " + each.path("legendFormat") + each.path("annotations"));
    }

    private Map<Setting, String> site(String name, String brokerPort) {
        return Map.of(
                Setting.SITE,
                name,
                Setting.MQTT,
                "mqtt://127.0.0.1:" + brokerPort,
                Setting.DATA,
                folder.resolve(name).toString(),
                Setting.BACKUP_TO,
                EtcdServers.destination(folder.resolve(name + "-backups")),
                Setting.HTTP_PORT,
                "0",
                Setting.ETCD_PORT,
                "off");
    }

    private static String scrape(RunningServer server) throws IOException {
        int port = server.web().orElseThrow().listening().port();
        try (InputStream body =
                URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }

    private static String promtool(String verb, Path file, String... options) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(Installed.tool("promtool", "promtool").toString(), verb, "rules", file.toString());
        builder.command().addAll(List.of(options));
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private static Path checkout() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.exists(directory.resolve("mvnw"))) {
            directory = Objects.requireNonNull(directory.getParent(), "no mvnw above the working directory");
        }
        return directory;
    }
}

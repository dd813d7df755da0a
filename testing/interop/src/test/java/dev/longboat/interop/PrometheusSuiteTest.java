package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.rig.Child;
import dev.longboat.rig.Ports;
import dev.longboat.testkit.HangTimeout;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Has a real Prometheus scrape three nodes, and asks it for the conditions on which etcd's alerts
/// fire.
final class PrometheusSuiteTest {
    private static final String FULL = "etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.95";
    private static final String ELECTIONS = "increase(etcd_server_leader_changes_seen_total[15m]) >= 4";
    private static final String NO_LEADER = "etcd_server_has_leader == 0";

    private final int port;

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    PrometheusSuiteTest() throws IOException {
        port = Ports.free();
    }

    @Test
    void prometheus_seesElections_aFillingQuota_andALostLeader() throws Exception {
        String quota = Product.underTest() == Product.ETCD ? "--quota-backend-bytes=16777216" : "--quota=16MiB";
        try (Servers servers = Servers.start(Product.underTest(), directory, 3, quota);
                Child _ = startPrometheus(servers)) {
            awaitSeen("sum(etcd_server_has_leader) == 3");
            assertThat(isSeen(FULL + " or " + ELECTIONS + " or " + NO_LEADER)).isFalse();

            for (int i = 0; i < 4; i++) {
                moveLeader(servers);
            }
            awaitSeen(ELECTIONS);

            String put = "{\"key\": \"YQ==\", \"value\": \"" + "A".repeat(400_000) + "\"}";
            await().atMost(HangTimeout.DURATION)
                    .until(() -> post(servers.first().url() + "/v3/kv/put", put)
                            .toString()
                            .contains("space exceeded"));
            awaitSeen(FULL);
            awaitSeen("rate(grpc_server_handled_total{grpc_code='ResourceExhausted', grpc_type='unary'}[5m]) > 0");
            for (String times : List.of("disk_wal_fsync_duration", "network_peer_round_trip_time")) {
                awaitSeen("histogram_quantile(0.99, rate(etcd_" + times + "_seconds_bucket[5m])) > 0");
            }
            for (String bytes : List.of("client_grpc_received", "peer_sent", "peer_received")) {
                awaitSeen("etcd_network_" + bytes + "_bytes_total > 1e7");
            }
            awaitSeen("process_resident_memory_bytes > 1e7");

            servers.all().stream().skip(1).forEach(Server::kill);
            awaitSeen(NO_LEADER);
            awaitSeen("rate(etcd_network_peer_sent_failures_total[2m]) > 0.01");
        }
    }

    private Child startPrometheus(Servers servers) throws IOException {
        Path config = Files.writeString(
                directory.resolve("prometheus.yaml"),
                "scrape_configs: [{job_name: etcd, scrape_interval: 3s, static_configs: [{targets: ["
                        + servers.urls().replace("http://", " ") + "]}]}]");
        return Program.tool("prometheus", "prometheus")
                .with(
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + directory.resolve("series"),
                        "--web.listen-address=127.0.0.1:" + port)
                .start(directory.resolve("prometheus.log"));
    }

    private void moveLeader(Servers servers) throws Exception {
        Server leader = servers.leader();
        Server next = servers.all().get((servers.all().indexOf(leader) + 1) % 3);
        String id = post(next.url() + "/v3/maintenance/status", "{}")
                .at("/header/member_id")
                .asString();
        leader.etcdctl().run("move-leader", Long.toHexString(Long.parseUnsignedLong(id)));
        awaitSeen("etcd_server_is_leader{instance='127.0.0.1:" + next.port() + "'} == 1");
    }

    private void awaitSeen(String query) {
        await(query)
                .atMost(HangTimeout.DURATION)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(() -> isSeen(query));
    }

    private boolean isSeen(String query) throws Exception {
        return !post(
                        "http://127.0.0.1:" + port + "/api/v1/query?query="
                                + URLEncoder.encode(query, StandardCharsets.UTF_8),
                        "")
                .required("data")
                .required("result")
                .isEmpty();
    }

    private JsonNode post(String url, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .version(HttpClient.Version.HTTP_1_1)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return JsonMapper.shared()
                .readTree(
                        http.send(request, HttpResponse.BodyHandlers.ofString()).body());
    }
}

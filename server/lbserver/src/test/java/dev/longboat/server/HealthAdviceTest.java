package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.engine.Store;
import dev.longboat.proto.v1.ReportedCondition;
import dev.longboat.server.config.Setting;
import dev.longboat.server.node.RunningServer;
import dev.longboat.testkit.HangTimeout;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the next step of a condition suits what the server is used for.
@Tag("ci")
final class HealthAdviceTest {
    @TempDir
    Path folder;

    @Test
    void siteShortOfSpace_givesUpOnlyItsOwnHistory() throws Exception {
        try (EtcdServers servers = new EtcdServers(folder);
                ServerSocket broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertAdvisesHorizon(servers.start(site(broker)));
        }
    }

    @Test
    void etcdThatKeepsAllHistory_isNotAdvisedToTrim() throws Exception {
        try (EtcdServers servers = new EtcdServers(folder)) {
            assertAdvisesHorizon(servers.start(Map.of(Setting.QUOTA, "48MiB", Setting.ETCD_HISTORY, "all")));
        }
    }

    @Test
    void verdictOfASite_keepsItsReleasedWords() throws Exception {
        try (EtcdServers servers = new EtcdServers(folder);
                ServerSocket broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            RunningServer server = servers.start(site(broker));
            long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
            // This is the request with which a correction sets the commit time.
            var _ = server.store()
                    .put(
                            Key.of(Keyspace.SITES, "T"),
                            ByteBuffer.allocate(Long.BYTES).putLong(tomorrow).array());
            server.store().put("key", "value");

            assertThat(server.site().orElseThrow().status().getVerdict()).endsWith("run lbclient clock correct.");
        }
    }

    @Test
    void siteStartedWithoutItsName_needsAPerson_untilItHasItAgain() throws Exception {
        try (EtcdServers servers = new EtcdServers(folder);
                ServerSocket broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            servers.start(site(broker)).close();
            try (RunningServer plain = servers.start(Map.of(Setting.ETCD_PORT, "off"))) {
                assertThat(plain.health().report().join()).asString().contains("--site ship");
            }
            RunningServer again = servers.start(site(broker));
            assertThat(again.health().report().join()).asString().doesNotContain("--site ship");
        }
    }

    private static Map<Setting, String> site(ServerSocket broker) {
        return Map.of(
                Setting.QUOTA, "48MiB",
                Setting.ETCD_PORT, "off",
                Setting.SITE, "ship",
                Setting.MQTT, "mqtt://127.0.0.1:" + broker.getLocalPort());
    }

    private static void assertAdvisesHorizon(RunningServer server) {
        Store store = server.store();
        while (store.statistics().space().usedBytes() < 38 << 20) {
            store.put("key", "x".repeat(1 << 20));
        }
        assertThat(advice(server))
                .singleElement()
                .asString()
                .contains("lbclient horizon")
                .doesNotContain("trim");

        store.trimTo(store.revision());
        var _ = store.space().vacuum(1);
        await().atMost(HangTimeout.DURATION)
                .untilAsserted(() -> assertThat(advice(server)).isEmpty());
    }

    private static List<String> advice(RunningServer server) {
        return server.health().report().join().conditions().stream()
                .filter(it -> it.getName().equals("space_low"))
                .map(ReportedCondition::getNextStep)
                .toList();
    }
}

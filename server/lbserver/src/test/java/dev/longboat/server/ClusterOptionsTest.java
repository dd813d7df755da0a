package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.client.LongboatClient;
import dev.longboat.engine.Store;
import dev.longboat.proto.v1.ReportedCondition;
import dev.longboat.server.config.Setting;
import dev.longboat.server.listen.FreePorts;
import dev.longboat.server.node.RunningNode;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The nodes of a real cluster start with different options for the settings that it keeps.
@Tag("ci")
final class ClusterOptionsTest {
    private static final Map<Setting, String> SHORT = Map.of(
            Setting.RETENTION, "1h",
            Setting.RETENTION_FOR, "cfg/=1m",
            Setting.ETCD_HISTORY, "1m",
            Setting.DELETED_KEYS, "drop");
    private static final Map<Setting, String> LONG = Map.of(
            Setting.RETENTION, "all",
            Setting.RETENTION_FOR, "cfg/=30d",
            Setting.ETCD_HISTORY, "all",
            Setting.DELETED_KEYS, "keep");
    private static final String KEEPS_LITTLE = "Age[age=PT1H] [cfg/=60s] compactedHistory PT1M, dropsDeletedKeys true";
    private static final String KEEPS_MUCH = "All[] [cfg/=2592000s] compactedHistory all, dropsDeletedKeys false";

    @AutoClose
    private final FreePorts ports = new FreePorts(Set.of());

    @AutoClose
    private final EtcdServers servers;

    private final Path folder;
    private final Map<String, RunningNode> nodes = new HashMap<>();
    private final String plan;

    ClusterOptionsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.servers = new EtcdServers(folder);
        List<String> addresses = new ArrayList<>();
        for (String name : List.of("n1", "n2", "n3")) {
            addresses.add(name + "=127.0.0.1:" + ports.choose(List.of(InetAddress.ofLiteral("127.0.0.1"))));
        }
        this.plan = String.join(",", addresses);
    }

    @Test
    void nodeWithOldOptions_changesNothing_whetherItRestartsIsUpgradedOrIsReplaced() throws IOException {
        List<CompletableFuture<RunningNode>> starts =
                List.of(start("n1", SHORT), start("n2", SHORT), start("n3", SHORT));
        starts.forEach(it -> nodes.put(it.join().member().here().getName(), it.join()));
        for (String name : nodes.keySet()) {
            patiently().until(() -> kept(name).equals(KEEPS_LITTLE));
        }
        patiently().until(() -> store("n1").put("cfg/a", "1").revision() > 0);
        restart("n1", LONG);
        patiently().until(() -> kept("n1").equals(KEEPS_MUCH));

        restart("n3", Map.of());
        restart("n3", SHORT);
        assertOnlyWarns("n3");

        restartWithout("n3", "OPTIONS", SHORT); // As after release 1.4.0.
        assertOnlyWarns("n3");

        restartWithout("n3", "", SHORT);
        assertOnlyWarns("n3");

        restartWithout("n2", "OPTIONS", SHORT);
        assertOnlyWarns("n2");

        restartWithout("n1", "OPTIONS", SHORT); // All nodes have these options now.
        assertOnlyWarns("n1");

        try (LongboatClient client =
                LongboatClient.connect(node("n3").server().listening().names().getFirst())) {
            Map<String, String> order = new HashMap<>();
            SHORT.forEach((option, value) -> order.put(option.key(), value));
            assertThat(client.cluster().configureRetention(order)).isEqualTo(order);
        }
        patiently()
                .until(() -> kept("n2").equals(KEEPS_LITTLE) && warnings("n2").isEmpty());
    }

    private void assertOnlyWarns(String name) {
        patiently().until(() -> !kept("n1").equals(KEEPS_MUCH) || warnings(name).size() == SHORT.size());
        assertThat(kept("n1")).isEqualTo(KEEPS_MUCH);
        assertThat(warnings(name)).anyMatch(it -> it.contains("--retention-for cfg/=1m") && it.contains("cfg/=30d"));
    }

    /// Returns what n1 says about the options of a node.
    private List<String> warnings(String name) {
        return node("n1").server().health().report().join().conditions().stream()
                .filter(it ->
                        it.getName().equals("options_differ") && it.getNode().equals(name))
                .map(ReportedCondition::getMessage)
                .toList();
    }

    private CompletableFuture<RunningNode> start(String name, Map<Setting, String> options) {
        Map<Setting, String> all = new HashMap<>(options);
        all.putAll(Map.of(Setting.NODE, name, Setting.CLUSTER, plan, Setting.ETCD_PORT, "off"));
        return servers.startNode(all);
    }

    private void restart(String name, Map<Setting, String> options) {
        node(name).close();
        nodes.put(name, start(name, options).join());
    }

    /// @param file of the node's directory; empty for all of it
    private void restartWithout(String name, String file, Map<Setting, String> options) throws IOException {
        patiently().until(() -> node("n1").member().status().join().getFailuresTolerated() == 1);
        node(name).close();
        Files.move(
                folder.resolve(name).resolve(file),
                Files.createTempDirectory(folder, "lost").resolve("it"));
        restart(name, options);
    }

    private RunningNode node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private Store store(String name) {
        return node(name).server().store();
    }

    private String kept(String name) {
        Store store = store(name);
        return store.settings().retention() + " " + store.prefixHorizons().rules() + " " + store.trimSettings();
    }

    private static ConditionFactory patiently() {
        return await().ignoreExceptions();
    }
}

package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.KeyRange;
import dev.longboat.api.RangeQuery;
import dev.longboat.engine.Store;
import dev.longboat.server.listen.FreePorts;
import dev.longboat.server.node.RunningNode;
import dev.longboat.testkit.HangTimeout;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node with a past warms up when it starts.
@Tag("ci")
final class RestartedNodeTest {
    private static final List<String> NAMES = List.of("n1", "n2", "n3");

    @TempDir
    Path folder;

    @Test
    void warmUp_changesNoData_andLeavesNoThread() throws Exception {
        try (EtcdServers servers = new EtcdServers(folder);
                FreePorts ports = new FreePorts(Set.of())) {
            List<String> addresses = new ArrayList<>();
            for (String name : NAMES) {
                addresses.add(name + "=127.0.0.1:" + ports.choose(List.of(InetAddress.ofLiteral("127.0.0.1"))));
            }
            String plan = String.join(",", addresses);
            List<CompletableFuture<RunningNode>> nodes =
                    NAMES.stream().map(name -> servers.startNode(name, plan)).toList();
            RunningNode last = nodes.getLast().join();
            patiently().until(() -> {
                Store store = last.server().store();
                store.advanceRevision(store.revision() + 2000);
                return store.put("/objects/0", "mine").revision() > 2000;
            });
            last.close();

            CompletableFuture<RunningNode> starting = servers.startNode("n3", plan);
            patiently().until(RestartedNodeTest::isWarmingUp);
            RunningNode again = starting.join();

            patiently().untilAsserted(() -> {
                Store store = again.server().store();
                assertThat(again.member().here().getReady()).isTrue();
                assertThat(store.count(RangeQuery.of(KeyRange.all()))).isEqualTo(1);
                assertThat(store.get("/objects/0").orElseThrow().value().text()).isEqualTo("mine");
                assertThat(isWarmingUp()).isFalse();
            });
        }
    }

    private static ConditionFactory patiently() {
        return await().atMost(HangTimeout.DURATION).ignoreExceptions();
    }

    private static boolean isWarmingUp() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().startsWith("lb-warm-up"));
    }
}

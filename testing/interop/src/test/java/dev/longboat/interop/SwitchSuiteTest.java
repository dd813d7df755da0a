package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Kubernetes 1.34.3 moves under load from etcd 3.5.16 to three nodes of Longboat, and back. The
/// times of both switches are printed, and not checked, because they depend on the machine.
final class SwitchSuiteTest {
    private static final int KILLS = 10;
    private static final int ROUNDS = 50;
    private static final Duration WAIT_MAX = Duration.ofMinutes(4);

    /// Spares new controllers the wait for the lead of those that were killed.
    private static final String NO_ELECTION = "--leader-elect=false";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void controlPlane_movedToThreeNodesAndBack_losesNothing_andListsNothingStale() throws Exception {
        try (Servers etcd = Servers.start(Product.ETCD, directory.resolve("etcd"), 1);
                Servers longboat = Servers.start(Product.LONGBOAT, directory.resolve("longboat"), 3);
                Servers back = Servers.start(Product.ETCD, directory.resolve("back"), 1);
                ControlPlane plane = new ControlPlane(directory.resolve("kubernetes"))) {
            KubernetesClient api = plane.startApiServer("--etcd-servers=" + etcd.urls());
            plane.startControllers(NO_ELECTION);
            plane.kubectl().run("create", "deployment", "web", "--image=none");
            try (ListedLoad load = new ListedLoad(api);
                    Migration migration = new Migration(etcd, longboat, directory)) {
                for (int kill = 0; kill < KILLS; kill++) {
                    load.awaitRounds(5);
                    migration.awaitCopied(load.resourceVersion());
                    migration.kill();
                    migration.resume();
                }
                scale(plane, api, 2);
                migration.awaitCopied(load.resourceVersion());
                assertThat(migration.lbclient().run("kube", "get", "deployment", "web", "-n", "default"))
                        .contains("web");

                plane.kill();
                assertThat(timed("to Longboat", migration::finish))
                        .containsAnyOf("keys_corrected=0", "history has a gap");
                assertThat(migration.awaitEnd()).isZero();
                moveOn(plane, load, etcd, longboat);
                scale(plane, api, 3);

                migration.raiseRevision(back);
                plane.kill();
                assertThat(timed("back to etcd", () -> migration.exportTo(back)))
                        .contains("revision_raised=true", "source_changed=false");
                moveOn(plane, load, longboat, back);
                scale(plane, api, 4);
                System.out.printf("Kubernetes moved and moved back: %d kills of the import, %s.%n", KILLS, load);
            }
        }
    }

    /// Ends the former store, and starts the control plane on the next.
    private static void moveOn(ControlPlane plane, ListedLoad load, Servers former, Servers next) throws Exception {
        assertThat(events(next)).isNotEmpty().isEqualTo(events(former));
        former.all().forEach(Server::kill);
        long seen = load.resourceVersion();
        KubernetesClient api = plane.startApiServer("--etcd-servers=" + next.urls());
        plane.startControllers(NO_ELECTION);
        load.awaitRounds(ROUNDS);
        // A watcher that has outlived the switch, such as a kubelet, must be told to list again.
        try (Stream<JsonNode> watch = api.watch(ConfigMapLoad.PATH + "?watch=true&resourceVersion=" + seen)) {
            assertThat(watch.findFirst().orElseThrow().toString()).contains("\"code\":410");
        }
    }

    /// Returns the keys of the Events, with their leases.
    private static List<String> events(Servers store) throws IOException {
        return Migration.json(store.first(), "get", "/registry/events/", "--prefix")
                .path("kvs")
                .valueStream()
                .map(pair -> pair.path("key") + " " + pair.required("lease"))
                .toList();
    }

    /// Asks for a number of Pods, which two controllers must then bring about.
    private static void scale(ControlPlane plane, KubernetesClient api, int pods) throws IOException {
        plane.kubectl().run("scale", "deployment", "web", "--replicas=" + pods);
        await(pods + " Pods")
                .atMost(WAIT_MAX)
                .pollInterval(Duration.ofMillis(500))
                .until(() ->
                        api.get("/api/v1/namespaces/default/pods").path("items").size() == pods);
    }

    private static String timed(String where, Callable<String> step) throws Exception {
        long begun = System.nanoTime();
        String report = step.call();
        System.out.printf(
                "The store's part of the switch %s took %.1f s: %s%n",
                where, (System.nanoTime() - begun) / 1e9, report.replace('\n', ' '));
        return report;
    }
}

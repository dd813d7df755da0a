package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Runs the control plane of Kubernetes 1.34.3 on the store, and kills the store's leader while
/// clients and controllers write.
final class KubernetesSuiteTest {
    private static final int KILLS = 3;
    private static final int WRITES_BETWEEN_KILLS = 100;
    private static final Duration WAIT_MAX = Duration.ofMinutes(4);
    private static final String SHOP = "/api/v1/namespaces/shop";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/shop/deployments";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void controlPlane_onOneServerWithClientCertificates_losesNothingInKills() throws Exception {
        Certificates files = Certificates.issue(directory.resolve("certificates"));
        try (Servers servers = Servers.startWithTls(Product.underTest(), directory, files)) {
            Program etcdctl = servers.first().etcdctl();
            for (String user : List.of("root", Certificates.CLIENT)) {
                etcdctl.run("user", "add", user, "--no-password");
                etcdctl.run("user", "grant-role", user, "root");
            }
            etcdctl.run("auth", "enable");
            exercise(
                    servers,
                    "--etcd-servers=" + servers.urls(),
                    "--etcd-cafile=" + files.certificate("ca"),
                    "--etcd-certfile=" + files.certificate("client"),
                    "--etcd-keyfile=" + files.key("client"));
        }
    }

    @Test
    void controlPlane_onThreeNodes_losesNothingInKillsOfTheLeader() throws Exception {
        try (Servers servers = Servers.start(Product.underTest(), directory, 3)) {
            exercise(servers, "--etcd-servers=" + servers.urls());
        }
    }

    @Test
    void demo_afterKubectlDeletedANamespace_bringsItBack() throws IOException {
        assertThat(Program.script("test/demo-kubernetes").run())
                .containsSubsequence("\"shop\" deleted", "No resources found", "lbclient kube restore", "pod/web-")
                .endsWith("{\"currency\":\"EUR\"}");
    }

    private void exercise(Servers servers, String... storage) throws Exception {
        try (ControlPlane plane = new ControlPlane(directory.resolve("kubernetes"))) {
            KubernetesClient api = plane.startApiServer(storage);
            plane.startControllers();
            ConfigMapLoad load = new ConfigMapLoad(api);
            deploy(api);
            load.awaitMore(WRITES_BETWEEN_KILLS);
            assertListsComeFromTheCache(api);
            assertThat(StorageErrors.in(plane.log())).isEmpty();

            for (int kill = 1; kill <= KILLS; kill++) {
                Server leader = servers.leader();
                leader.kill();
                if (servers.all().size() > 1) {
                    load.awaitMore(WRITES_BETWEEN_KILLS);
                }
                leader.restart();
                load.awaitMore(WRITES_BETWEEN_KILLS);
                scale(api, 2 + kill);
            }
            Map<String, String> acknowledged = load.stop();
            removeShop(api);
            awaitCompaction(servers, acknowledged);

            Map<String, String> listed = configMaps(api);
            assertThat(listed).containsAllEntriesOf(acknowledged);
            assertEachWasReportedOnceInOrder(load.awaitEvents(listed.size()), listed);
            assertThat(plane.isAlive()).isTrue();
            assertThat(StorageErrors.besidesOutagesIn(plane.log())).isEmpty();

            // A new API server has no cache, and so tells what the store holds.
            plane.kill();
            assertThat(configMaps(plane.startApiServer(storage))).isEqualTo(listed);
            System.out.printf(
                    "Kubernetes on %d server(s): %d kills, all %d acknowledged ConfigMaps kept and watched.%n",
                    servers.all().size(), KILLS, acknowledged.size());
        }
    }

    private static void deploy(KubernetesClient api) throws IOException, InterruptedException {
        api.call("POST", "/api/v1/namespaces", "{\"metadata\": {\"name\": \"shop\"}}");
        api.call("POST", DEPLOYMENTS, """
                {"metadata": {"name": "web"},
                 "spec": {"selector": {"matchLabels": {"app": "web"}},
                          "template": {"metadata": {"labels": {"app": "web"}},
                                       "spec": {"containers": [{"name": "web", "image": "none"}]}}}}
                """);
        scale(api, 2);
    }

    /// Asks for a number of Pods, which two controllers must then bring about.
    private static void scale(KubernetesClient api, int pods) {
        eventually(pods + " Pods", () -> {
            api.call("PATCH", DEPLOYMENTS + "/web", "{\"spec\": {\"replicas\": " + pods + "}}");
            return api.get(SHOP + "/pods").path("items").size() == pods;
        });
    }

    /// Deletes the namespace, which goes only when a controller has deleted all that is in it.
    private static void removeShop(KubernetesClient api) throws IOException, InterruptedException {
        api.call("DELETE", SHOP, "");
        eventually("the end of the namespace", () -> api.send("GET", SHOP, "").statusCode() == 404);
    }

    /// Waits until the API server has compacted the store beyond the first ConfigMap.
    private static void awaitCompaction(Servers servers, Map<String, String> acknowledged) {
        long first =
                acknowledged.values().stream().mapToLong(Long::parseLong).min().orElseThrow();
        eventually("a compaction", () -> {
            try {
                servers.first().etcdctl().run("get", "any", "--rev=" + first);
                return false;
            } catch (IOException e) {
                return String.valueOf(e.getMessage()).contains("required revision has been compacted");
            }
        });
    }

    /// The API server can serve a consistent list from its cache only if the store answers requests
    /// for progress. Otherwise it silently falls back to reading the store.
    private static void assertListsComeFromTheCache(KubernetesClient api) throws IOException, InterruptedException {
        api.get("/api/v1/secrets");
        List<String> counters = api.text("/metrics")
                .lines()
                .filter(line -> line.startsWith("apiserver_watch_cache_consistent_read_total"))
                .toList();
        assertThat(counters)
                .anyMatch(line -> line.contains("resource=\"secrets\""))
                .allMatch(line -> line.contains("fallback=\"false\"") && line.contains("success=\"true\""));
    }

    private static Map<String, String> configMaps(KubernetesClient api) throws IOException, InterruptedException {
        Map<String, String> versions = new HashMap<>();
        for (JsonNode map : api.get(ConfigMapLoad.PATH + ConfigMapLoad.OURS).path("items")) {
            versions.put(ConfigMapLoad.name(map), ConfigMapLoad.version(map));
        }
        return versions;
    }

    private static void assertEachWasReportedOnceInOrder(List<JsonNode> events, Map<String, String> listed) {
        List<String> expected = listed.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(
                        (one, other) -> Long.compare(Long.parseLong(one), Long.parseLong(other))))
                .map(map -> "ADDED " + map.getKey() + " " + map.getValue())
                .toList();
        assertThat(events)
                .map(event -> event.path("type").asString() + " " + ConfigMapLoad.name(event.path("object")) + " "
                        + ConfigMapLoad.version(event.path("object")))
                .containsExactlyElementsOf(expected);
    }

    private static void eventually(String what, Callable<Boolean> condition) {
        await(what)
                .atMost(WAIT_MAX)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(condition);
    }
}

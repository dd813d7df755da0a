package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import tools.jackson.databind.JsonNode;

/// What the soak test does with Kubernetes. Confined to one thread at a time.
final class SoakKubernetes {
    private static final String SHOP = "/api/v1/namespaces/shop";
    private static final int SHOP_MAPS = 100;
    private static final int WRITES_PER_SCALING = 10;

    private final ControlPlane plane;
    private final KubernetesClient api;
    private final Map<String, String> acknowledged = new HashMap<>();
    private final List<String> shop;
    private int writes;

    /// Starts the control plane, and fills the namespace `shop`.
    SoakKubernetes(ControlPlane plane, String... storage) throws IOException, InterruptedException {
        this.plane = plane;
        this.api = plane.startApiServer(storage);
        plane.startControllers();
        plane.kubectl().run("create", "namespace", "shop");
        plane.kubectl().run("create", "deployment", "web", "--image=none", "--replicas=2", "-n", "shop");
        plane.kubectl().run("create", "secret", "generic", "login", "--from-literal=user=ada", "-n", "shop");
        plane.kubectl().run("create", "deployment", "busy", "--image=none");
        for (int i = 0; i < SHOP_MAPS; i++) {
            createMap(SHOP + "/configmaps", i);
        }
        awaitPods();
        eventually(
                "the namespace's CA",
                () -> api.send("GET", SHOP + "/configmaps/kube-root-ca.crt", "").statusCode() == 200);
        this.shop = describeShop();
    }

    /// Creates a ConfigMap that stays, and sometimes has the controllers make or delete Pods.
    void write() throws IOException, InterruptedException {
        JsonNode created = createMap(ConfigMapLoad.PATH, ++writes);
        acknowledged.put(ConfigMapLoad.name(created), ConfigMapLoad.version(created));
        if (writes % WRITES_PER_SCALING == 0) {
            api.call(
                    "PATCH",
                    "/apis/apps/v1/namespaces/default/deployments/busy",
                    "{\"spec\": {\"replicas\": %d}}".formatted(writes / WRITES_PER_SCALING % 5));
        }
    }

    private JsonNode createMap(String path, int number) throws IOException, InterruptedException {
        return api.call("POST", path, """
                {"metadata": {"name": "map-%1$d"}, "data": {"number": "%1$d"}}
                """.formatted(number));
    }

    /// Requires that Kubernetes runs, and has the namespace and every acknowledged ConfigMap.
    void verify() throws IOException, InterruptedException {
        assertThat(plane.isAlive()).as("Kubernetes runs").isTrue();
        eventually("a list", () -> api.send("GET", ConfigMapLoad.PATH, "").statusCode() == 200);
        Map<String, String> missing = new TreeMap<>(acknowledged);
        api.get(ConfigMapLoad.PATH)
                .path("items")
                .forEach(map -> missing.remove(ConfigMapLoad.name(map), ConfigMapLoad.version(map)));
        assertThat(acknowledged).isNotEmpty();
        assertThat(missing).as("lost ConfigMaps").isEmpty();
        assertThat(describeShop()).isEqualTo(shop);
        System.out.println("Kubernetes has all " + acknowledged.size() + " acknowledged ConfigMaps.");
    }

    /// Deletes the namespace, whose objects are as old as the run, and brings it back.
    void deleteAndRestore(Program lbclient) throws IOException, InterruptedException {
        api.call("DELETE", SHOP, "");
        eventually("the end of the namespace", () -> api.send("GET", SHOP, "").statusCode() == 404);
        lbclient.run("kube", "restore", "namespace", "shop", "--yes");
        awaitPods();
        assertThat(describeShop()).hasSizeGreaterThan(SHOP_MAPS).isEqualTo(shop);
        System.out.println("The deleted namespace is back: " + shop.size() + " objects with their UIDs and data.");
    }

    private List<String> describeShop() {
        Program get = plane.kubectl()
                .with("get", "configmaps,secrets,serviceaccounts,deployments,replicasets", "-n", "shop")
                .with(
                        "--no-headers",
                        "-o",
                        "custom-columns=:.kind,:.metadata.name,:.metadata.uid,:.data.number,:.data.user");
        return await("the objects of the namespace")
                .atMost(Duration.ofMinutes(2))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> get.run().lines().toList(), _ -> true);
    }

    private void awaitPods() {
        eventually("two Pods", () -> api.get(SHOP + "/pods").path("items").size() == 2);
    }

    private static void eventually(String what, Callable<Boolean> condition) {
        await(what)
                .atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(condition);
    }
}

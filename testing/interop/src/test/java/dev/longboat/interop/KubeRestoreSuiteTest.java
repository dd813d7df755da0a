package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.testkit.Effort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Runs `lbclient kube` beside the API server and the controllers of Kubernetes 1.34.3.
final class KubeRestoreSuiteTest {
    private static final Duration WAIT_MAX = Duration.ofMinutes(8);

    /// How long the controllers get to collect what was restored.
    private static final Duration OBSERVED = Duration.ofSeconds(Effort.of(40, 120));

    private static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    /// Kinds that are stored in a version which the API server no longer serves.
    private static final Set<String> CONVERTED = Set.of("CustomResourceDefinition", "APIService");

    private static final Set<String> MADE_ANEW = Set.of("Event", "Endpoints", "EndpointSlice");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private record Cluster(KubernetesClient api, Program kubectl, Program lbclient) {}

    /// On three nodes, Kubernetes also encrypts its Secrets.
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void namespaceDeploymentAndDefinition_comeBackWithTheirUids_andStay(int nodes) throws Exception {
        try (Servers servers = Servers.start(Product.LONGBOAT, directory, nodes);
                ControlPlane plane = new ControlPlane(directory.resolve("kubernetes"))) {
            Cluster cluster = start(servers, plane, nodes > 1);
            fill(cluster);
            Map<String, String> shop = uids(cluster, "shop");
            Map<String, String> yard = uids(cluster, "yard");
            ConfigMapLoad neighbour = new ConfigMapLoad(cluster.api());
            shop.remove("ConfigMap/map-0");

            // With no pause between them, both deletions belong to one burst.
            cluster.kubectl().run("delete", "configmap", "map-0", "-n", "shop");
            cluster.kubectl()
                    .run(
                            "delete",
                            "namespace/shop",
                            "deployment/web",
                            "crd/gadgets.example.com",
                            "-n",
                            "yard",
                            "--wait=false");
            awaitGone(cluster, "/api/v1/namespaces/shop");
            awaitGone(cluster, DEFINITIONS + "/gadgets.example.com");
            awaitPods(cluster, "yard", 0);
            assertThat(cluster.lbclient().run("deleted", "-n", "shop")).containsPattern("namespace +shop");
            long begun = System.nanoTime();
            String plan = cluster.lbclient().run("restore", "namespace", "shop", "--yes");
            Duration took = Duration.ofNanos(System.nanoTime() - begun);
            cluster.lbclient().run("restore", "deploy", "web", "-n", "yard", "--yes");
            cluster.lbclient().run("restore", "crd", "gadgets.example.com", "--yes");
            neighbour.awaitMore(50);
            Map<String, String> acknowledged = neighbour.stop();
            Thread.sleep(OBSERVED); // That nothing happens can only be seen by waiting.

            assertThat(plan).contains("secret shop/login", "persistentvolumeclaim shop/files");
            assertThat(uids(cluster, "shop"))
                    .containsExactlyInAnyOrderEntriesOf(shop)
                    .hasSizeGreaterThan(1000)
                    .doesNotContainKey("ConfigMap/map-0");
            assertThat(uids(cluster, "yard")).containsExactlyInAnyOrderEntriesOf(yard);
            assertThat(List.of(pods(cluster, "shop"), pods(cluster, "yard"))).containsOnly(2);
            assertThat(cluster.kubectl().run("get", "ns/shop", "pv/disk", "-o", "jsonpath={..phase}"))
                    .isEqualTo("Active Bound");
            assertThat(cluster.kubectl().run("get", "ipaddresses")).contains("services/shop/web");
            assertThat(cluster.api()
                            .get(ConfigMapLoad.PATH)
                            .path("items")
                            .valueStream()
                            .collect(Collectors.toMap(ConfigMapLoad::name, ConfigMapLoad::version)))
                    .containsAllEntriesOf(acknowledged);
            assertThat(cluster.lbclient().run("restore", "ns/shop", "--yes"))
                    .contains("writes no object", "still missing: configmap shop/map-0");
            System.out.printf(
                    "Kubernetes on %d server(s): a namespace of %d objects came back in %d ms.%n",
                    nodes, shop.size(), took.toMillis());
        }
    }

    /// No server of Longboat runs here, and etcd has forgotten the namespace.
    @Test
    void namespace_comesBackIntoEtcd_fromItsSnapshot() throws Exception {
        try (Servers etcd = Servers.start(Product.ETCD, directory, 1);
                ControlPlane plane = new ControlPlane(directory.resolve("kubernetes"))) {
            Cluster cluster = start(etcd, plane, false);
            createCustom(cluster, "Widget", "shop", "one");
            Map<String, String> shop = uids(cluster, "shop");
            Program contents =
                    cluster.kubectl().with("get", "cm/texts", "secret/login", "-n", "shop", "-o=jsonpath={..data}");
            String before = contents.run();
            Program etcdctl = etcd.first().etcdctl();
            String file = directory.resolve("nightly.db").toString();
            etcdctl.run("snapshot", "save", file);
            cluster.kubectl().run("delete", "namespace", "shop", "--wait=false");
            awaitGone(cluster, "/api/v1/namespaces/shop");
            cluster.kubectl().run("create", "namespace", "later");
            etcdctl.run("compact", ConfigMapLoad.version(cluster.api().get("/api/v1/namespaces/later")));
            Program restore = cluster.lbclient()
                    .with("restore", "namespace", "shop", "--backup=" + file, "--yes")
                    .with("--into=etcd://127.0.0.1:" + etcd.first().port());

            System.out.println(restore.run());
            awaitPods(cluster, "shop", 2);
            Thread.sleep(Duration.ofSeconds(30)); // The garbage collector gets time to act.

            Map<String, String> restored = uids(cluster, "shop");
            assertThat(shop.keySet().removeIf(name -> name.startsWith("Job/")))
                    .as("has a Job, whose outcome is unknown")
                    .isTrue();
            assertThat(restored).containsExactlyInAnyOrderEntriesOf(shop);
            assertThat(contents.run()).isEqualTo(before).isNotEmpty();
            assertThat(cluster.kubectl().run("get", "ns/shop", "ns/later", "pv/disk", "-o", "jsonpath={..phase}"))
                    .isEqualTo("Active Active Bound");
            assertThat(restore.run()).contains("writes no object");
        }
    }

    @Test
    void get_ofEveryStoredKind_agreesWithKubectl() throws Exception {
        try (Servers servers = Servers.start(Product.LONGBOAT, directory, 1);
                ControlPlane plane = new ControlPlane(directory.resolve("kubernetes"))) {
            Cluster cluster = start(servers, plane, false);
            createCustom(cluster, "Widget", "shop", "one");
            String all = cluster.kubectl().run("get", resources(cluster), "-A", "-o", "yaml", "--show-managed-fields");
            List<JsonNode> objects = YAMLMapper.shared()
                    .readTree(withoutWarnings(all))
                    .path("items")
                    .valueStream()
                    .toList();
            Set<String> kinds = new TreeSet<>();
            List<JsonNode> samples = objects.stream()
                    .filter(object -> kinds.add(object.path("kind").asString())
                            || object.at("/metadata/namespace").asString("").equals("shop"))
                    .toList();
            List<String> named = List.of("deployment/web", "service/web", "configmap/texts");
            Iterator<String> outputs = getAll(
                    servers,
                    Stream.concat(
                            samples.stream().map(KubeRestoreSuiteTest::arguments),
                            named.stream().map(name -> name + " -n shop")));
            SoftAssertions softly = new SoftAssertions();
            for (JsonNode object : samples) {
                softly.assertThat(comparable(YAMLMapper.shared().readTree(outputs.next())))
                        .as(arguments(object))
                        .isEqualTo(comparable(object));
            }
            for (String name : named) {
                softly.assertThat(outputs.next().strip())
                        .isEqualTo(cluster.kubectl().run("get", name, "-n", "shop", "-o", "yaml"));
            }
            softly.assertAll();
            assertThat(kinds).hasSizeGreaterThan(50);
            System.out.printf("lbclient kube get agrees with kubectl on %d kinds.%n", kinds.size());
        }
    }

    private static String arguments(JsonNode object) {
        return "%s %s -n %s --rev %s --show-secrets --show-managed-fields"
                .formatted(
                        object.path("kind").asString(),
                        ConfigMapLoad.name(object),
                        object.at("/metadata/namespace").asString("default"),
                        ConfigMapLoad.version(object));
    }

    /// Runs many `kube get` in one process. The value of a key separates their outputs.
    private Iterator<String> getAll(Servers servers, Stream<String> arguments) throws IOException {
        servers.first().etcdctl().run("put", "separator", "#next");
        Path lines = Files.write(
                directory.resolve("lines"),
                arguments.map(each -> "kube get " + each + "\nget separator").toList());
        String output = new Program(List.of("sh", "-c", "exec \"$@\" <\"$0\"", lines.toString()))
                .run(
                        Program.ours("lbclient").words().getFirst(),
                        "--port=" + servers.first().nativePort(),
                        "--timeout=2m",
                        "shell");
        return List.of(output.split("(?m)^#next$")).iterator();
    }

    /// Leaves out what the API server converts or adds when it reads an object.
    private static JsonNode comparable(JsonNode object) {
        ObjectNode copy = (ObjectNode) object.deepCopy();
        if (CONVERTED.contains(object.path("kind").asString())) {
            copy.remove("apiVersion");
            copy.withObject("/spec").remove(List.of("version", "versions", "validation", "preserveUnknownFields"));
        }
        if (object.path("apiVersion").asString().equals("resource.k8s.io/v1beta2")) {
            copy.put("apiVersion", "resource.k8s.io/v1");
        } else if (object.path("apiVersion").asString().equals("storage.k8s.io/v1beta1")) {
            copy.put("apiVersion", "storage.k8s.io/v1");
        }
        copy.at("/spec/volumeClaimTemplates")
                .forEach(claim -> ((ObjectNode) claim).remove(List.of("apiVersion", "kind")));
        if (object.path("kind").asString().equals("PersistentVolumeClaim")
                && !object.path("status").has("phase")) {
            copy.withObject("/status").put("phase", "Pending");
        }
        return copy;
    }

    private Cluster start(Servers servers, ControlPlane plane, boolean encrypts) throws Exception {
        String provider = encrypts ? "aesgcm: {keys: [{name: one, secret: " + "A".repeat(32) + "}]}" : "identity: {}";
        KubernetesClient api = plane.startApiServer("--etcd-servers=" + servers.urls(), plane.encryption(provider));
        Cluster cluster = new Cluster(
                api,
                plane.kubectl(),
                Program.ours("lbclient").with("--port=" + servers.first().nativePort(), "--timeout=2m", "kube"));
        define(cluster, "Widget");
        define(cluster, "Gadget");
        plane.startControllers();
        cluster.kubectl().run("create", "namespace", "shop");
        eventually(
                "the controllers",
                () -> api.send("GET", "/api/v1/namespaces/shop/serviceaccounts/default", "")
                                .statusCode()
                        == 200);
        cluster.kubectl().run("apply", "-n", "shop", "-f", "src/test/resources/shop.yaml");
        awaitPods(cluster, "shop", 2);
        return cluster;
    }

    private static void define(Cluster cluster, String kind) throws IOException, InterruptedException {
        cluster.api().call("POST", DEFINITIONS, """
                {"metadata": {"name": "%2$ss.example.com"},
                 "spec": {"group": "example.com", "scope": "Namespaced", "names": {"kind": "%1$s", "plural": "%2$ss"},
                          "versions": [{"name": "v1", "served": true, "storage": true, "schema":
                            {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
                """.formatted(kind, kind.toLowerCase(Locale.ROOT)));
    }

    /// Creates a custom resource, and a ConfigMap that it owns.
    private static void createCustom(Cluster cluster, String kind, String namespace, String name)
            throws IOException, InterruptedException {
        String path = "/apis/example.com/v1/namespaces/%s/%ss".formatted(namespace, kind.toLowerCase(Locale.ROOT));
        JsonNode owner = cluster.api().call("POST", path, """
                {"apiVersion": "example.com/v1", "kind": "%s", "metadata": {"name": "%s"}, "spec": {"size": 1.5}}
                """.formatted(kind, name));
        cluster.api().call("POST", "/api/v1/namespaces/" + namespace + "/configmaps", """
                {"metadata": {"name": "of-%2$s",
                  "ownerReferences": [{"apiVersion": "example.com/v1", "kind": "%1$s", "name": "%2$s", "uid": %3$s}]}}
                """.formatted(
                        kind, name, owner.at("/metadata/uid")));
    }

    private static void fill(Cluster cluster) throws IOException, InterruptedException {
        for (int i = 0; i < 800; i++) {
            cluster.api().call("POST", "/api/v1/namespaces/shop/configmaps", """
                    {"metadata": {"name": "map-%d"}, "data": {"text": "%s"}}
                    """.formatted(i, "x".repeat(2000)));
        }
        for (int i = 0; i < 100; i++) {
            createCustom(cluster, "Widget", "shop", "widget-" + i);
        }
        cluster.kubectl().run("create", "namespace", "yard");
        cluster.kubectl().run("create", "deployment", "web", "--image=none", "--replicas=2", "-n", "yard");
        createCustom(cluster, "Gadget", "yard", "one");
        awaitPods(cluster, "yard", 2);
    }

    /// Returns the names of the stored kinds, separated by commas.
    private static String resources(Cluster cluster, String... filter) throws IOException {
        return cluster.kubectl()
                .with("api-resources", "--verbs=watch,delete", "-o", "name")
                .run(filter)
                .lines()
                .filter(name -> !name.equals("events.events.k8s.io"))
                .collect(Collectors.joining(","));
    }

    /// Returns the UIDs of all objects in a namespace that Kubernetes does not make anew.
    private static Map<String, String> uids(Cluster cluster, String namespace) throws IOException {
        String all = cluster.kubectl().run("get", resources(cluster, "--namespaced"), "-n", namespace, "-o", "json");
        Map<String, String> uids = new TreeMap<>();
        uids.put("Namespace", cluster.kubectl().run("get", "namespace", namespace, "-o", "jsonpath={.metadata.uid}"));
        for (JsonNode object :
                JsonMapper.shared().readTree(withoutWarnings(all)).path("items")) {
            String kind = object.path("kind").asString();
            if (!MADE_ANEW.contains(kind)
                    && !(kind.equals("Pod") && object.path("metadata").has("ownerReferences"))) {
                uids.put(
                        kind + "/" + ConfigMapLoad.name(object),
                        object.at("/metadata/uid").asString());
            }
        }
        return uids;
    }

    private static String withoutWarnings(String output) {
        return output.replaceAll("(?m)^Warning: .*\n", "");
    }

    private static int pods(Cluster cluster, String namespace) throws IOException, InterruptedException {
        return cluster.api()
                .get("/api/v1/namespaces/" + namespace + "/pods?labelSelector=app%3Dweb")
                .path("items")
                .size();
    }

    private static void awaitPods(Cluster cluster, String namespace, int count) {
        eventually(count + " Pods in " + namespace, () -> pods(cluster, namespace) == count);
    }

    private static void awaitGone(Cluster cluster, String path) {
        eventually(
                "the end of " + path, () -> cluster.api().send("GET", path, "").statusCode() == 404);
    }

    private static void eventually(String what, Callable<Boolean> condition) {
        await(what).atMost(WAIT_MAX).pollInterval(Duration.ofMillis(500)).until(condition);
    }
}

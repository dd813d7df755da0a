package dev.longboat.interop;

import static dev.longboat.interop.UndoCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Accidents in a real Kubernetes are found by `lbclient kube changes`, and taken back by one
/// command, on Longboat and on an etcd that Longboat follows.
final class KubeUndoSuiteTest {
    private static final List<String> TEAMS =
            IntStream.range(0, 10).mapToObj(i -> "team-" + i).toList();
    private static final String NOTES = "/api/v1/namespaces/default/configmaps/notes";
    private static final String TEAM = """
            {apiVersion: v1, kind: Namespace, metadata: {name: NAME}}
            ---
            {apiVersion: v1, kind: Secret, metadata: {name: db, namespace: NAME}, stringData: {password: NAME}}
            ---
            {apiVersion: example.com/v1, kind: Widget, metadata: {name: one, namespace: NAME}, spec: {size: 1.5}}
            ---
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: NAME},
             spec: {replicas: 2, selector: {matchLabels: {app: web}},
                    template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: none}]}}}}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void onLongboat_threeAccidents_areTakenBack() throws Exception {
        threeAccidents(Product.LONGBOAT, "identity: {}");
    }

    @Test
    void onAFollowedEtcdWithEncryption_threeAccidents_areTakenBack() throws Exception {
        threeAccidents(Product.ETCD, UndoCluster.aesgcm("a"));
    }

    @ParameterizedTest
    @EnumSource(names = {"LONGBOAT", "ETCD"})
    void namespace_comesBackAfterItsLeasesAndEventsAreForgotten(Product product) throws Exception {
        try (UndoCluster cluster = new UndoCluster(
                product,
                directory,
                "identity: {}",
                "--retention-for=/registry/events/=1m",
                "--retention-for=/registry/leases/=1m",
                "--retention-for=/registry/masterleases/=1m",
                "--retention-for=/registry/peerserverleases/=1m")) {
            cluster.kubectl("create namespace shop");
            cluster.kubectl("create deployment web --image=none --replicas=2 -n shop");
            cluster.kubectl("create secret generic db --from-literal=password=secret -n shop");
            cluster.create(
                    "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: leader, namespace: shop}}");
            awaitPods(cluster, 2);
            eventually(
                    "the Events",
                    () -> !cluster.api()
                            .get("/api/v1/namespaces/shop/events")
                            .path("items")
                            .isEmpty());
            String identities = "get deploy,rs,secret -n shop -o jsonpath={..metadata.uid}{..password}";
            String before = cluster.kubectl(identities);
            long then = cluster.revision();
            assertThat(cluster.lbclient("keys /registry/ --rev " + then))
                    .contains("events/shop/", "leases/shop/leader");

            cluster.kubectl("delete namespace shop");
            long gone = cluster.revision();
            Awaitility.await("the horizons")
                    .atMost(Duration.ofMinutes(5))
                    .pollInterval(Duration.ofSeconds(15))
                    .untilAsserted(() -> assertThat(JsonMapper.shared()
                                    .readTree(cluster.lbclient("stat -o json"))
                                    .path("retention_for"))
                            .hasSize(4)
                            .allMatch(rule -> rule.path("oldest_revision").asLong() > gone));
            cluster.lbclient("vacuum");

            assertThat(cluster.lbclient("keys /registry/ --skip-forgotten --rev " + then))
                    .contains("secrets/shop/db")
                    .doesNotContain("events/shop/", "leases/shop/");
            assertThat(cluster.read("changes")).containsPattern("deleted +namespace +shop");
            assertThat(cluster.takeBack("restore namespace shop"))
                    .contains("left out: /registry/events/, /registry/leases/");
            awaitPods(cluster, 2);
            assertThat(cluster.kubectl(identities)).isEqualTo(before);
            assertThat(cluster.exists("/apis/coordination.k8s.io/v1/namespaces/shop/leases/leader"))
                    .isFalse();
        }
    }

    private void threeAccidents(Product product, String provider) throws Exception {
        try (UndoCluster cluster = new UndoCluster(product, directory, provider)) {
            cluster.helm("install operator src/test/resources/chart -n shop --create-namespace");
            eventually("the CRD", () -> cluster.exists("/apis/example.com/v1/widgets"));
            cluster.create(TEAMS.stream()
                    .map(name -> "---\n" + TEAM.replace("NAME", name))
                    .collect(Collectors.joining()));
            cluster.kubectl("create configmap notes");
            awaitPods(cluster, 22);
            Map<String, List<JsonNode>> before = objects(cluster);
            ConfigMapLoad neighbour = new ConfigMapLoad(cluster.api());

            uninstall(cluster);
            deleteNamespaces(cluster);
            scaleToZero(cluster);
            Map<String, String> acknowledged = neighbour.stop();
            Thread.sleep(Duration.ofMinutes(1)); // That nothing happens can only be seen by waiting.

            assertThat(objects(cluster)).containsExactlyInAnyOrderEntriesOf(before);
            awaitPods(cluster, 22);
            assertThat(cluster.helm("status operator -n shop")).contains("STATUS: deployed");
            assertThat(cluster.kubectl("get deploy -A -o jsonpath={..observedGeneration}")
                            .split(" "))
                    .hasSize(11)
                    .containsOnly("3");
            assertThat(cluster.api().get(NOTES).path("data")).hasSize(11);
            assertThat(cluster.api()
                            .get(ConfigMapLoad.PATH)
                            .path("items")
                            .valueStream()
                            .collect(Collectors.toMap(ConfigMapLoad::name, ConfigMapLoad::version)))
                    .containsAllEntriesOf(acknowledged);
            System.out.println(cluster.read("changes deploy,ns,cm,secrets -n team-0 -o table"));
        }
    }

    private static void uninstall(UndoCluster cluster) throws Exception {
        long start = cluster.revision();
        cluster.helm("uninstall operator -n shop");
        eventually(
                "the end of the CRD",
                () -> !cluster.exists("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.example.com"));
        awaitPods(cluster, 20);

        assertThat(undoBurst(cluster, start, "deleted\t(widgets.example.com|clusterrole|clusterrolebinding)\t", 12))
                .contains("gives ClusterRole operator to: ServiceAccount shop/operator", "allows: get,list widgets");
        eventually("the CRD", () -> cluster.exists("/apis/example.com/v1/namespaces/team-0/widgets/one"));
    }

    private static void deleteNamespaces(UndoCluster cluster) throws Exception {
        long start = cluster.revision();
        cluster.kubectl("delete namespace --wait=false " + String.join(" ", TEAMS));
        eventually(
                "the end of the namespaces",
                () -> !cluster.api().text("/api/v1/namespaces").contains("team-"));

        undoBurst(cluster, start, "deleted\tnamespace\t", 10);
    }

    /// A neighbour edits a ConfigMap in the middle of it.
    private static void scaleToZero(UndoCluster cluster) throws Exception {
        long start = cluster.revision();
        for (String namespace : Stream.concat(TEAMS.stream(), Stream.of("shop")).toList()) {
            cluster.kubectl("scale deploy --all --replicas=0 -n " + namespace);
            cluster.api().call("PATCH", NOTES, "{\"data\": {\"" + namespace + "\": \"noted\"}}");
        }
        awaitPods(cluster, 0);

        assertThat(undoBurst(cluster, start, "edited\tdeployment\t.*\tspec.replicas$", 11))
                .contains("11 of 11");
    }

    /// Finds so many changes of one burst by a pattern, and takes that burst back.
    private static String undoBurst(UndoCluster cluster, long start, String pattern, int count) throws IOException {
        String listed = cluster.read("changes -o raw --after-rev " + start);
        List<String> bursts = listed.lines()
                .filter(Pattern.compile(pattern).asPredicate())
                .map(line -> line.substring(0, line.indexOf('\t')))
                .toList();
        assertThat(bursts).as(listed).hasSize(count).containsOnly(bursts.getFirst());
        assertThat(listed).doesNotContainPattern("\t(apiservice|lease|event|pod|replicaset|endpoints|endpointslice)\t");

        String output = cluster.takeBack("undo --burst " + bursts.getFirst());

        System.out.println(output);
        assertThat(output).doesNotContain("not as it was", "still missing");
        awaitPods(cluster, 22);
        return output;
    }

    @Test
    void finishedJob_newClaim_andRetiredKey_comeToNoHarm() throws Exception {
        try (UndoCluster cluster = new UndoCluster(Product.ETCD, directory, UndoCluster.aesgcm("a"))) {
            restoreFinishedJob(cluster);
            replaceClaim(cluster);
            awaitPods(cluster, 0);
            assertThat(cluster.kubectl("get job charge")).contains("Complete");

            cluster.kubectl("create secret generic gone");
            long start = cluster.revision();
            cluster.kubectl("delete secret/gone job/charge");
            cluster.restart(UndoCluster.aesgcm("b", "a"));
            cluster.kubectl("annotate secrets --all -A rewritten=yes");
            cluster.restart(UndoCluster.aesgcm("b"));

            assertThat(cluster.takeBack("restore ns default --rev " + start))
                    .contains("1 of 1", "secret default/gone: it is stored as aesgcm:v1:a");
            assertThat(cluster.kubectl("get secrets -A -o name")).isEqualTo("secret/db");
        }
    }

    private static void restoreFinishedJob(UndoCluster cluster) throws Exception {
        cluster.kubectl("create job charge --image=none");
        awaitPods(cluster, 1);
        long running = cluster.revision();
        cluster.kubectl("patch " + cluster.kubectl("get pods -o name")
                + " --subresource=status -p {\"status\":{\"phase\":\"Succeeded\"}}");
        cluster.kubectl("wait job/charge --for=condition=Complete --timeout=2m");
        cluster.kubectl("delete job charge");
        awaitPods(cluster, 0);

        assertThat(cluster.takeBack("restore ns default --rev " + running)).contains("comes back finished");
    }

    private static void replaceClaim(UndoCluster cluster) throws Exception {
        deployDatabase(cluster, "old", "Retain");
        long start = cluster.revision();
        cluster.kubectl("delete pvc/data secret/db");
        deployDatabase(cluster, "spare", "Delete");

        assertThat(cluster.takeBack("undo --replace --after-rev " + start))
                .contains("the volume spare is not retained");
        cluster.kubectl("patch pv spare -p {\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}");
        assertThat(cluster.takeBack("undo --replace --after-rev " + start)).contains("1 of 1");

        eventually(
                "the old volume",
                () -> cluster.kubectl("get pv/old pv/spare pvc/data -o jsonpath={..status.phase}")
                        .equals("Bound Released Bound"));
        assertThat(cluster.kubectl("get secret db -o jsonpath={.data.password}"))
                .asBase64Decoded()
                .asString()
                .isEqualTo("old");
    }

    private static void deployDatabase(UndoCluster cluster, String volume, String policy) throws IOException {
        cluster.create("""
                ---
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: %1$s},
                 spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: %2$s,
                        csi: {driver: none.example.com, volumeHandle: %1$s}}}
                ---
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
                 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
                ---
                {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: %1$s}}
                """.formatted(volume, policy));
        cluster.kubectl("wait pvc/data --for=jsonpath={.status.phase}=Bound --timeout=2m");
    }

    /// Returns the UIDs and contents of all objects that the accidents touch.
    private static Map<String, List<JsonNode>> objects(UndoCluster cluster) throws IOException {
        return JsonMapper.shared()
                .readTree(cluster.kubectl(
                        "get ns,deploy,rs,svc,sa,secrets,crd,widgets,clusterroles,clusterrolebindings -A -o json"))
                .path("items")
                .valueStream()
                .collect(Collectors.toMap(
                        object -> object.path("kind") + " " + object.at("/metadata/namespace") + " "
                                + ConfigMapLoad.name(object),
                        object -> Stream.of("/metadata/uid", "/spec", "/data", "/rules", "/subjects")
                                .map(object::at)
                                .toList()));
    }

    private static void awaitPods(UndoCluster cluster, int count) {
        eventually(
                count + " Pods",
                () -> cluster.api().get("/api/v1/pods").path("items").size() == count);
    }
}

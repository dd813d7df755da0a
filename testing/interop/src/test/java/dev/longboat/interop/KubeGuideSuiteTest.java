package dev.longboat.interop;

import static dev.longboat.interop.UndoCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// The guide's one command keeps a protected copy of an etcd with kubeadm's certificates, through
/// new certificates, a restart and a gap. Then accidents in a busy cluster are taken back.
final class KubeGuideSuiteTest {
    private static final String PODS = "/api/v1/namespaces/ci/pods";
    private static final String WORKLOAD = """
            ---
            {apiVersion: apps/v1, kind: %s, metadata: {name: %s, namespace: %s},
             spec: {%s selector: {matchLabels: {app: %2$s}},
                    template: {metadata: {labels: {app: %2$s}}, spec: {containers: [{name: main, image: %s}]}}}}
            """;
    private static final String OBJECTS = """
            ---
            {apiVersion: v1, kind: List, items: [
              {apiVersion: v1, kind: Namespace, metadata: {name: shop}},
              {apiVersion: v1, kind: Namespace, metadata: {name: ci}},
              {apiVersion: v1, kind: Secret, metadata: {name: db, namespace: shop}, stringData: {password: one}},
              {apiVersion: v1, kind: Secret, metadata: {name: old}, stringData: {password: two}},
              {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: revoked},
               roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: User, name: ada}]},
              {apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: api},
               spec: {minReplicas: 2, maxReplicas: 9, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: api}}}]}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void copyOfTheGuide_lasts_andTakesBackOnlyTheAccidents() throws Exception {
        Certificates files = issue();
        try (Servers etcd = Servers.startWithTls(Product.ETCD, directory.resolve("etcd"), files);
                GuidedCopy copy = new GuidedCopy(directory, etcd.first(), files.directory());
                ControlPlane plane = new ControlPlane(directory.resolve("kubernetes"))) {
            copy.logIn();
            copy.awaitCopied();
            etcd.first().kill();
            issue(); // With a new CA, the old certificates are as useless as expired ones.
            etcd.first().restart();
            KubernetesClient api = plane.startApiServer(
                    "--etcd-servers=" + etcd.urls(),
                    "--etcd-cafile=" + files.certificate("ca"),
                    "--etcd-certfile=" + files.certificate("client"),
                    "--etcd-keyfile=" + files.key("client"));
            plane.startControllers(
                    "--leader-elect=false", "--kube-api-qps=100", "--horizontal-pod-autoscaler-sync-period=1s");
            Cluster cluster = new Cluster(directory, plane, api, copy);

            cluster.fill();
            assertThatThrownBy(() -> copy.readAsStranger("/registry/secrets/shop/db"))
                    .hasMessageContaining("login");
            cluster.missCompactedChanges(etcd.first());
            cluster.takeBackAmongBuilds();
        }
    }

    private Certificates issue() throws IOException {
        Certificates files = Certificates.issue(directory.resolve("pki"));
        for (String name : List.of("client.crt", "client.key")) {
            Files.copy(
                    files.directory().resolve(name),
                    files.directory().resolve("healthcheck-" + name),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        return files;
    }

    private record Cluster(Path directory, ControlPlane plane, KubernetesClient api, GuidedCopy copy) {
        void fill() throws IOException {
            apply(OBJECTS
                    + WORKLOAD.formatted("Deployment", "web", "shop", "", "good")
                    + application("replicas: 6,", "good"));
            kubectl("create job charge --image=none");
            eventually("the Pods", () -> api.get("/api/v1/pods").path("items").size() == 9);
            kubectl("patch pod db-0 --subresource=status -p "
                    + "{'status':{'phase':'Running','conditions':[{'type':'Ready','status':'True'}]}}"
                            .replace('\'', '"'));
            copy.awaitCopied();
        }

        private static String application(String replicas, String image) {
            return WORKLOAD.formatted("Deployment", "api", "default", replicas, image)
                    + WORKLOAD.formatted("StatefulSet", "db", "default", "", image);
        }

        void missCompactedChanges(Server etcd) throws IOException {
            copy.kill();
            kubectl("delete job/charge secret/old");
            etcd.etcdctl().run("compact", Long.toString(Migration.revision(etcd)));
            copy.startAfterGap();

            assertThat(undo("deleted\tjob\t"))
                    .contains("1 of 1", "has a gap", "may have run then", "may have had newer versions");
            assertThat(kubectl("get jobs,secrets -o name")).isEqualTo("secret/old");
        }

        void takeBackAmongBuilds() throws Exception {
            AtomicBoolean isOver = new AtomicBoolean();
            try (ExecutorService runner = Executors.newSingleThreadExecutor()) {
                Future<Integer> builds = runner.submit(() -> build(isOver));
                try {
                    takeBackAccidents();
                } finally {
                    isOver.set(true);
                }
                assertThat(builds.get()).isGreaterThan(3);
            }
            assertThat(api.get(PODS).path("items")).isEmpty();
        }

        /// Makes and deletes Pods with the field manager that the other objects have too.
        private int build(AtomicBoolean isOver) throws Exception {
            int count = 0;
            for (; !isOver.get(); count++) {
                api.call("POST", PODS + "?fieldManager=kubectl-client-side-apply", """
                        {"metadata": {"name": "build-%d"}, "spec": {"containers": [{"name": "main", "image": "none"}]}}
                        """.formatted(count));
                Thread.sleep(Duration.ofSeconds(1)); // The build.
                api.call("DELETE", PODS + "/build-" + count, "");
            }
            return count;
        }

        private void takeBackAccidents() throws Exception {
            kubectl("delete clusterrolebinding revoked");
            String before = objects();
            Thread.sleep(Duration.ofSeconds(4)); // Otherwise both deletions would be one command.
            kubectl("delete namespace shop --wait=false");
            eventually(
                    "the end of the namespace",
                    () -> !api.text("/api/v1/namespaces").contains("\"shop\""));
            apply(application("", "bad"));
            kubectl("wait deploy/api --for=jsonpath={.spec.replicas}=2 --timeout=2m");
            awaitImageOfDatabase("bad");

            takeBackInBrowser();
            assertThat(undo("edited\tdeployment\t"))
                    .contains("2 of 2", "kubectl delete pod -n default db-0")
                    .doesNotContain("last-applied", "not as it was");
            kubectl("delete pod -n default db-0");

            awaitImageOfDatabase("good");
            eventually(
                    "the Pod of the shop",
                    () -> api.get("/api/v1/namespaces/shop/pods").path("items").size() == 1);
            assertThat(objects()).isEqualTo(before);
        }

        private void awaitImageOfDatabase(String image) {
            eventually(
                    "the image " + image,
                    () -> api.text("/api/v1/namespaces/default/pods/db-0").contains('"' + image + '"'));
        }

        private void takeBackInBrowser() throws IOException {
            try (Chromium browser = new Chromium(directory)) {
                browser.open(copy.console());
                browser.type("name", "root");
                browser.type("password", copy.password());
                browser.click("//dialog//button[@type='submit']");
                browser.click("//a[.='Changes in Kubernetes']");
                browser.click(
                        "//section[div[contains(@class, 'deleted')]//span='namespace shop']//button[contains(., 'Undo burst')]");
                browser.click("//dialog//button[not(@disabled) and contains(., 'Restore')]");
                assertThat(browser.text("//*[contains(text(), 'Objects restored')]"))
                        .doesNotContain("Not everything");
            }
        }

        /// Takes back the burst that has such a change.
        private String undo(String change) throws IOException {
            String listed = copy.lbclient("kube changes -o raw");
            List<String> lines =
                    listed.lines().filter(line -> line.contains(change)).toList();
            assertThat(lines).as(listed).hasSize(1);
            return copy.lbclient("kube undo --yes --burst " + lines.getFirst().split("\t", 2)[0]);
        }

        /// Returns the UID and the content of every object that people declare.
        private String objects() throws IOException {
            return plane.kubectl()
                    .run(
                            "get",
                            "ns,deploy,sts,hpa,jobs,sa,cm,secrets,clusterrolebindings",
                            "-A",
                            "-o",
                            "jsonpath={range .items[*]}{.metadata.name} {.metadata.uid} {.spec} {.data}{'\\n'}{end}");
        }

        private void apply(String yaml) throws IOException {
            kubectl("apply --validate=false -f " + Files.writeString(directory.resolve("objects.yaml"), yaml));
        }

        private String kubectl(String line) throws IOException {
            return plane.kubectl().run(line.split(" "));
        }
    }
}

package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.rig.Child;
import dev.longboat.rig.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Installs the chart with Helm in a real API server, and runs the pods that it describes.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(1200)
final class HelmDeploymentTest {
    private static final String CHART = ContainerFilesTest.CHART.toString();
    private static final String ONE_MAY_FAIL = "Healthy. One more node may fail.";

    private Child storage;
    private ControlPlane plane;
    private Program kubectl;
    private Program helm;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @BeforeAll
    void startKubernetes(@TempDir Path shared) throws IOException {
        int port = Ports.free();
        Path log = shared.resolve("lbserver.log");
        storage = Program.ours("lbserver")
                .with("--data=" + shared.resolve("data"), "--port=0", "--http-port=off", "--ballast=0")
                .with("--etcd-port=" + port)
                .start(log);
        await().atMost(Container.WAIT).until(() -> Files.readString(log).contains("ready on"));
        plane = new ControlPlane(shared);
        plane.startApiServer("--etcd-servers=http://127.0.0.1:" + port);
        kubectl = Program.script("kube").with(shared.toString(), "kubectl", "--namespace=shop");
        helm = ContainerFilesTest.helm().with("--kubeconfig=" + shared.resolve("kubeconfig"), "--namespace=shop");
        kubectl.run("create", "namespace", "shop");
        kubectl.run("create", "serviceaccount", "default");
        kubectl.run("label", "namespace", "shop", "pod-security.kubernetes.io/enforce=restricted");
    }

    @AfterAll
    void end() {
        plane.close();
        storage.close();
    }

    @Test
    void objectsAndTheirPod_passADryRun_underTheRestrictedPolicy() throws IOException {
        String longest = "a".repeat(53);
        Path objects = Files.writeString(
                directory.resolve("objects.yaml"),
                helm.run("template", longest, CHART, "--set=etcd.enabled=true,antiAffinity=required,replicas=5"));
        JsonNode set = JsonMapper.shared()
                .readTree(dryRun(objects))
                .findParents("volumeClaimTemplates")
                .getFirst();

        Path pod = directory.resolve("pod.json");
        JsonNode spec = set.at("/template/spec");
        spec.withArrayProperty("volumes").addObject().put("name", "data").putObject("emptyDir");
        JsonMapper.shared()
                .writeValue(
                        pod, Map.of("apiVersion", "v1", "kind", "Pod", "metadata", Map.of("name", "p"), "spec", spec));
        assertThat(dryRun(pod)).contains("\"qosClass\"");
    }

    @Test
    void secrets_outlastUpgradesAndTheRelease() throws IOException {
        helm.run("install", "kept", CHART);
        String secrets = kubectl.run("get", "secret", "kept-longboat", "--output=jsonpath={.data}");

        helm.run("upgrade", "kept", CHART, "--set=settings.retention=30d,forceRevision=2");
        assertThatThrownBy(() -> helm.run("upgrade", "kept", CHART, "--set=replicas=1,forceRevision=3"))
                .hasMessageContaining("replicas cannot change between 1 and more");
        helm.run("uninstall", "kept");
        helm.run("install", "kept", CHART);

        assertThat(kubectl.run("get", "secret", "kept-longboat", "--output=jsonpath={.data}"))
                .contains("root-password")
                .isEqualTo(secrets);
    }

    @Test
    void cluster_survivesAnUpgradeAndALostVolume_andGrowsAndShrinks() throws Exception {
        helm.run("install", "db", CHART);
        try (ContainerHost host = new ContainerHost(directory)) {
            Kubelet kubelet = new Kubelet(host, kubectl, "db-longboat");
            List<Container> pods = new ArrayList<>(List.of(kubelet.start(2)));
            kubelet.awaitProbe(pods.getFirst(), "startupProbe");
            kubelet.awaitProbe(pods.getFirst(), "livenessProbe");
            pods.addFirst(kubelet.start(1));
            pods.addFirst(kubelet.start(0));
            for (Container pod : pods) {
                kubelet.awaitProbe(pod, "readinessProbe");
            }
            pods.get(0).awaitVerdict(ONE_MAY_FAIL);
            pods.get(0).shell("lbclient set greeting hello");

            helm.run("upgrade", "db", CHART, "--set=etcd.enabled=true,forceRevision=2");
            for (int ordinal = 2; ordinal >= 0; ordinal--) {
                assertThat(kubelet.stop(pods.get(ordinal))).isZero();
                pods.set(ordinal, ready(kubelet, ordinal));
            }

            pods.get(0).kill();
            Files.move(host.volume("data-db-longboat-0"), directory.resolve("lost"));
            pods.set(0, ready(kubelet, 0));
            Container first = pods.get(0);
            first.awaitVerdict(ONE_MAY_FAIL);
            assertThat(first.shell("lbclient get greeting")).isEqualTo("hello");
            assertThat(first.shell("curl -fsS --cacert $LONGBOAT_CA https://db-longboat.shop.svc:2379/health"))
                    .contains("true");

            JsonNode template = kubelet.get("statefulset", "db-longboat").at("/spec/template");
            helm.run("upgrade", "db", CHART, "--set=etcd.enabled=true,replicas=5,forceRevision=3");
            assertThat(kubelet.get("statefulset", "db-longboat").at("/spec/template"))
                    .isEqualTo(template);
            Container fourth = ready(kubelet, 3);
            Container fifth = ready(kubelet, 4);
            fifth.awaitVerdict("more nodes may fail.");

            fourth.stop();
            fifth.stop();
            first.eventually(() -> first.shell("lbclient cluster remove db-longboat-4"));
            first.eventually(() -> first.shell("lbclient cluster remove db-longboat-3"));
            first.awaitVerdict(ONE_MAY_FAIL);
        }
    }

    @Test
    void singleNode_withSecretsOfTheOperator_canBeScraped() throws Exception {
        Program cert = Program.ours("lbclient").with("cert");
        String out = directory.toString();
        cert.run("ca", "--out", out);
        cert.run("server", "own.shop.svc", "own-0.own-peers.shop.svc.cluster.local", "--ca", out, "--out", out);
        kubectl.with("create", "secret", "generic", "certificate", "--from-file=ca.crt=" + out + "/authority.crt")
                .run("--from-file=tls.crt=" + out + "/server.crt", "--from-file=tls.key=" + out + "/server.key");
        kubectl.with("create", "secret", "generic", "mine", "--from-literal=root-password=a password")
                .run("--from-literal=cluster-secret=m0Zk3vQ8pXw1Lr7Tn5Bc9Hd2Fj6Ys4Ga");
        helm.run(
                "install",
                "own",
                CHART,
                "--set=fullnameOverride=own,replicas=1,existingSecret=mine,tls.existingSecret=certificate");

        try (ContainerHost host = new ContainerHost(directory)) {
            Container pod = ready(new Kubelet(host, kubectl, "own"), 0);

            assertThat(pod.shell("""
                            echo 'a password' | lbclient login --password-file -
                            lbclient role set monitor --read all
                            lbclient user add prometheus --roles monitor --no-password
                            token=$(lbclient token add prometheus)
                            curl -fsS --cacert /tls/ca.crt --oauth2-bearer "$token" https://own.shop.svc:8080/metrics
                            """)).contains("\nlongboat_node_ready 1");
        }
    }

    @Test
    void upgrade_whileAPodIsDown_mustBeForcedEachTime() throws IOException {
        Program guarded = helm.with("--namespace=default");
        Program pods = kubectl.with("--namespace=default");
        guarded.run("install", "up", CHART, "--set=serviceAccount.create=true");
        for (String pod : List.of("up-longboat-0", "up-longboat-1")) {
            pods.run("run", pod, "--image=none", "--overrides={\"spec\": {\"serviceAccountName\": \"up-longboat\"}}");
        }
        Program makeReady = pods.with(
                "patch",
                "pod",
                "--subresource=status",
                "--patch={\"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": \"True\"}]}}");
        Program upgrade = guarded.with("upgrade", "up", CHART, "--reuse-values");
        makeReady.run("up-longboat-1");

        assertThatThrownBy(upgrade::run).hasMessageContainingAll("not ready: up-longboat-0.", "forceRevision=2");
        upgrade.run("--set=forceRevision=2");
        assertThatThrownBy(upgrade::run).hasMessageContaining("forceRevision=3");
        makeReady.run("up-longboat-0");
        assertThat(upgrade.run()).contains("REVISION: 3");
    }

    private String dryRun(Path file) throws IOException {
        return kubectl.run("apply", "--dry-run=server", "--validate=strict", "--output=json", "--filename=" + file);
    }

    private static Container ready(Kubelet kubelet, int ordinal) throws IOException {
        Container pod = kubelet.start(ordinal);
        kubelet.awaitProbe(pod, "readinessProbe");
        return pod;
    }
}

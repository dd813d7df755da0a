package dev.longboat.kube;

import static dev.longboat.kube.SampleCluster.SHOP;
import static dev.longboat.kube.SampleCluster.remark;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.kube.Notice.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An undo takes only the accident, among neighbours, controllers and gaps, and says what is left.
final class BusyClusterTest {
    private static final String WEB = "deployments/shop/web";
    private static final String SET = "replicasets/shop/web-1";
    private static final String SECRET = "secrets/shop/db";
    private static final String BINDING = "clusterrolebindings/admins";
    private static final String APPLIED = "metadata: {managedFields: [{manager: 'kubectl'}]}";

    private final SampleCluster cluster = new SampleCluster();

    BusyClusterTest() {
        cluster.make("namespaces/ci", "");
        cluster.make(WEB, APPLIED + ", spec: {replicas: 6, image: 'good'}");
        cluster.make(SET, cluster.ownedBy("apps/v1", "Deployment", WEB));
        List.of(SECRET, BINDING, "clusterroles/web").forEach(key -> cluster.make(key, APPLIED));
        cluster.mark();
    }

    private static String letters(int number) {
        return Character.toString('a' + number % 26) + Character.toString('a' + number / 26);
    }

    @ParameterizedTest
    @ValueSource(strings = {"events/ci/a", "leases/ci/a", "masterleases/10.0.0.1", "peerserverleases/apiserver-a"})
    void heartbeats_areNotEvenRead(String key) {
        MemoryStorage storage = new MemoryStorage();
        storage.put("namespaces/ci", new byte[1]);
        long before = storage.revision();
        storage.put(key, new byte[1]);
        storage.put("pods/ci/a", new byte[1]);
        List<Long> counts = new ArrayList<>();

        var _ = Burst.list(storage, before, Selection.ALL, new Observer() {
            @Override
            public void pause(Duration time) {}

            @Override
            public void read(long writes) {
                counts.add(writes);
            }
        });

        assertThat(counts).containsExactly(1L);
    }

    private Burst burstOf(String key) {
        return cluster.bursts().stream()
                .filter(burst ->
                        burst.changes().stream().anyMatch(it -> it.key().key().equals(key)))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"pods/ci/build-,5000", "pods/shop/build-,1000", "secrets/ci/token,250", "namespaces/ci-,2500"})
    void steadyDeletions_joinNoBurst(String stem, int pauseMs) {
        cluster.delete(BINDING);
        for (int ms = 0; ms <= 25_000; ms += pauseMs) {
            cluster.storage.pass(Duration.ofMillis(pauseMs));
            cluster.make(stem + ms, APPLIED);
            if (ms == 25_000) {
                cluster.delete(WEB, SET);
            }
            cluster.delete(stem + ms);
        }
        cluster.delete(SECRET, "clusterroles/web");

        RestorePlan plan = cluster.undo(burstOf(WEB));

        assertThat(plan.elsewhere()).isEmpty();
        assertThat(cluster.run(plan)).containsExactlyInAnyOrder(WEB, SET, SECRET, "clusterroles/web");
    }

    @ParameterizedTest
    @CsvSource({
        "secrets/ci/%s,1000",
        "configmaps/ci/%s-lock,250",
        "secrets/%s/token,1000",
        "namespaces/team-pr-%s,1000",
        "namespaces/ci-%s-7,1000"
    })
    void steadyDeletions_withOtherNames_joinNoBurst(String pattern, int pauseMs) {
        String team = "namespaces/team-shop";
        cluster.make(team, APPLIED);
        cluster.mark();
        cluster.delete(BINDING);
        for (int i = 0; i * pauseMs < 25_000; i++) {
            String key = pattern.formatted(letters(i));
            cluster.make(key, APPLIED);
            cluster.storage.pass(Duration.ofMillis(pauseMs));
            cluster.delete(key);
        }
        cluster.delete(team, SECRET, "clusterroles/web");

        assertThat(cluster.undo(burstOf(SECRET)).items())
                .map(item -> item.key().key())
                .containsExactlyInAnyOrder(team, SECRET, "clusterroles/web");
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 1000})
    void slowDeletionOfAKind_staysOneBurst(int pauseMs) {
        List<String> keys = IntStream.range(0, 200)
                .mapToObj(i -> "clusterrolebindings/" + letters(i))
                .toList();
        keys.forEach(key -> cluster.make(key, APPLIED));
        cluster.mark();
        for (String key : keys) {
            cluster.storage.pass(Duration.ofMillis(pauseMs));
            cluster.delete(key);
        }

        assertThat(cluster.bursts()).hasSize(1);
    }

    @Test
    void upgradeOfHelm_isOneBurst_andOneUndo() {
        List.of(SECRET, BINDING)
                .forEach(key -> cluster.patch(key, "metadata: {annotations: {'meta.helm.sh/release-name': 'shop'}}"));
        cluster.mark();
        cluster.patchAs("helm", SECRET, "data: {password: 'new'}");
        cluster.delete(BINDING, "clusterroles/web");

        Span span =
                Span.ofBurst(cluster.storage, burstOf(SECRET).id(), Selection.ALL, Span.Edits.ALL, SampleCluster.NOW);

        assertThat(cluster.run(cluster.restore().plan(span, SampleCluster.NOW)))
                .containsExactlyInAnyOrder(SECRET, BINDING);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "deploy|admins db",
                "ns/shop|admins",
                "secret/db,deploy/shop/web|admins",
                "clusterrolebinding/admins,rs|db web"
            })
    void excludedObjects_stayAway_withTheirDependents(String terms, String names) {
        cluster.delete(WEB, SET, SECRET, BINDING);
        cluster.options = new Restore.Options(false, false, false, Exclusion.parse(cluster.storage, List.of(terms)));

        assertThat(cluster.undo().incomplete()).isEmpty();
        assertThat(cluster.run(cluster.undo()))
                .map(key -> SampleCluster.key(key).name())
                .containsExactlyInAnyOrder(names.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kube-controller-manager", "k3s", "another-distribution"})
    void autoscaler_isNeitherAnAccidentNorALaterEdit(String manager) {
        cluster.patchAs("kubectl", WEB, "spec: {replicas: 1, image: 'bad'}");
        cluster.autoscale(manager, WEB, 2);

        assertThat(cluster.bursts()).hasSize(1);
        cluster.run(cluster.undo(burstOf(WEB)));
        assertThat(List.of(cluster.text(WEB, "/spec/image"), cluster.text(WEB, "/spec/replicas")))
                .containsExactly("good", "6");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void editOfAPerson_isNotHiddenByAController(boolean isInGap) {
        cluster.patchAs("kubectl", WEB, "spec: {list: ['bad']}");
        cluster.patchAs("k3s", WEB, "spec: {list: ['bad', 'injected']}");
        assertThat(cluster.undo(burstOf(WEB)).count()).isEqualTo(1);

        Runnable controller = () -> cluster.patchAs("k3s", WEB, "spec: {list: ['fixed', 'injected']}");
        if (isInGap) {
            cluster.inGap(controller);
        } else {
            cluster.patchAs("ada", WEB, "spec: {list: ['fixed']}");
            controller.run();
        }

        assertThat(remark(cluster.undo(burstOf(WEB)), WEB)).isEqualTo(Reason.EDITED_AFTER);
    }

    @Test
    void whatVanishedInAGap_hasAnUnknownEnd() {
        cluster.make("jobs/shop/charge", "");
        cluster.make("persistentvolumes/disk", "spec: {persistentVolumeReclaimPolicy: 'Delete'}");
        cluster.mark();
        cluster.inGap(() -> cluster.delete(WEB, "jobs/shop/charge", SHOP, "persistentvolumes/disk", SET, SECRET));

        assertThat(remark(cluster.undo(), "persistentvolumes/disk")).isEqualTo(Reason.GAP_VOLUME);
        for (RestorePlan plan : List.of(
                cluster.undo(),
                cluster.undo(burstOf(SHOP)),
                cluster.restoreToMark(),
                cluster.restore().plan(SampleCluster.key(SHOP), 0, SampleCluster.NOW))) {
            assertThat(plan.count()).isEqualTo(4);
            assertThat(remark(plan, "jobs/shop/charge")).isEqualTo(Reason.GAP_OUTCOME);
            assertThat(remark(plan, SECRET)).isEqualTo(Reason.GAP_VANISHED);
            assertThat(plan.elsewhere()).map(Notice::reason).contains(Reason.GAP);
        }
    }

    @Test
    void objectThatWasMadeAnewInAGap_canBeReplaced() {
        String uid = cluster.uid(SECRET);
        cluster.inGap(() -> cluster.make(SECRET, "data: {password: 'generated'}"));
        cluster.options = SampleCluster.REPLACE;

        RestorePlan plan = cluster.restore().plan(SampleCluster.key(SECRET), 0, SampleCluster.NOW);
        cluster.run(plan);

        assertThat(cluster.uid(SECRET)).isEqualTo(uid);
        assertThat(remark(plan, SECRET)).isEqualTo(Reason.GAP_VANISHED);
    }

    @Test
    void stuckPod_andLostLabels_getTheirCommands() {
        String db = "statefulsets/shop/db";
        cluster.make(db, "spec: {template: {image: 'good'}}, status: {updateRevision: 'r0'}");
        cluster.make("minions/a", "metadata: {labels: {disk: 'ssd', os: 'linux'}}");
        cluster.mark();
        cluster.patch(db, "spec: {template: {image: 'bad'}}");
        for (int i = 0; i < 3; i++) {
            cluster.make("pods/shop/db-" + i, cluster.ownedBy("apps/v1", "StatefulSet", db));
            cluster.patch(
                    "pods/shop/db-" + i,
                    "metadata: {name: 'db-%d', labels: {controller-revision-hash: 'r%1$d'}}".formatted(i));
        }
        cluster.patch("pods/shop/db-2", "status: {conditions: [{type: 'Ready', status: 'True'}]}");
        cluster.delete("minions/a");
        cluster.make("minions/a", "metadata: {labels: {os: 'linux', zone: 'b'}}");

        assertThat(cluster.undo().elsewhere())
                .map(it -> it.arguments().getLast())
                .containsExactly("kubectl label node a --overwrite disk=ssd", "kubectl delete pod -n shop db-1");
    }

    @Test
    void lastAppliedConfiguration_isRevertedButNotListed() {
        cluster.patch(
                WEB,
                "spec: {image: 'bad'}, metadata: {annotations: {'kubectl.kubernetes.io/last-applied-configuration': 'x'}}");

        assertThat(burstOf(WEB).changes().getFirst().fields()).containsExactly("spec.image");
        cluster.run(cluster.undo());
        assertThat(cluster.storage.get(WEB, 0).orElseThrow().value()).asString().doesNotContain("last-applied");
    }
}

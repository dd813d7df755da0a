package dev.longboat.kube;

import static dev.longboat.kube.SampleCluster.TERMINATING;
import static dev.longboat.kube.SampleCluster.remark;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.kube.Notice.Reason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A restore stops no list, runs no finished work again, and endangers no volume.
final class HarmlessRestoreTest {
    private static final String OLD = "secrets/shop/old";
    private static final String OTHER = "secrets/shop/other";
    private static final String JOB = "jobs/shop/charge";
    private static final String CLAIM = "persistentvolumeclaims/shop/data-my-db-0";
    private static final String VOLUME = "persistentvolumes/disk";

    private final SampleCluster cluster = new SampleCluster();

    /// Tests invariant KU4.
    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true"})
    void valueWithARetiredKey_isLeftOut_unlessAskedFor(boolean wasEncrypted, boolean hasSurvivor) {
        cluster.make(OLD, "");
        if (wasEncrypted) {
            cluster.encrypt(OLD, "key1");
        }
        cluster.encrypt(OTHER, "key1");
        cluster.mark();
        cluster.delete(OLD);
        cluster.encrypt(OTHER, "key2");
        if (!hasSurvivor) {
            cluster.delete(OTHER);
        }

        assertThat(remark(cluster.restoreToMark(), OLD)).isEqualTo(Reason.FORMAT_RETIRED);
        assertThat(cluster.run(cluster.undo())).isEqualTo(hasSurvivor ? List.of() : List.of(OTHER));
        cluster.options = new Restore.Options(false, true, false);
        assertThat(cluster.run(cluster.undo())).containsExactly(OLD);
    }

    @Test
    void valueWithANewerKeyThanTheLivingOnes_comesBack() {
        cluster.encrypt(OTHER, "key1");
        cluster.encrypt(OLD, "key2");
        cluster.delete(OLD);

        assertThat(cluster.run(cluster.undo())).containsExactly(OLD);
    }

    @Test
    void retiredKey_isJudgedByTheTarget() {
        cluster.encrypt(OTHER, "key1");
        cluster.encrypt(OLD, "key1");
        cluster.delete(OLD);
        SampleCluster target = new SampleCluster();
        target.encrypt(OTHER, "key2");

        RestorePlan plan = new Restore(cluster.storage, target.storage, cluster.options, _ -> {})
                .plan(SampleCluster.key(OLD), 0, SampleCluster.NOW);

        assertThat(remark(plan, OLD)).isEqualTo(Reason.FORMAT_RETIRED);
    }

    @Test
    void valueOfADroppedVersion_orAMalformedOne_isLeftOut() {
        cluster.make("example.com/widgets/shop/a", "");
        cluster.make("cronjobs/shop/a", "apiVersion: 'batch/v1beta1'");
        cluster.storage.put(OLD, "k8s\0x".getBytes(UTF_8));
        cluster.delete("example.com/widgets/shop/a", "cronjobs/shop/a", OLD);
        cluster.make(ObjectKey.DEFINITIONS + "/widgets.example.com", "spec: {versions: [{name: 'v2'}]}");
        cluster.make("cronjobs/shop/b", "apiVersion: 'batch/v1'");

        assertThat(cluster.undo().incomplete())
                .map(item -> item.notice().orElseThrow().reason())
                .containsExactlyInAnyOrder(Reason.VERSION_DROPPED, Reason.FORMAT_RETIRED, Reason.DAMAGED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            jobs/shop/a             | conditions: [{type: 'Complete', status: 'True'}]
            jobs/shop/a             | succeeded: 2
            pods/shop/a             | phase: 'Succeeded'
            cronjobs/shop/a         | lastScheduleTime: 'now'
            example.com/runs/shop/a | phase: 'Failed'
            """)
    void workDoneAfterTheMoment_staysDone_unlessAskedFor(String key, String status) {
        cluster.make(ObjectKey.DEFINITIONS + "/runs.example.com", "");
        cluster.make(key, "status: {last: false}");
        cluster.mark();
        cluster.patch(key, TERMINATING);
        cluster.patch(key, "status: {last: true, " + status + "}");
        cluster.delete(key);

        for (RestorePlan plan : List.of(cluster.restoreToMark(), cluster.undo())) {
            assertThat(cluster.run(plan)).containsExactly(key);
            assertThat(cluster.text(key, "/status/last")).isEqualTo("true");
            assertThat(cluster.text(key, "/metadata/deletionTimestamp")).isEmpty();
            cluster.delete(key);
        }
        cluster.options = new Restore.Options(false, false, true);
        cluster.run(cluster.restoreToMark());
        assertThat(cluster.text(key, "/status/last")).isEqualTo("false");
    }

    @Test
    void jobWhoseStatusLacksAPod_orCannotBeRead_isLeftOut() {
        cluster.make(JOB, "");
        cluster.encrypt("jobs/shop/hidden", "one");
        cluster.mark();
        cluster.encrypt("jobs/shop/hidden", "one");
        cluster.make("pods/shop/charge-x", cluster.ownedBy("batch/v1", "Job", JOB) + ", status: {phase: 'Succeeded'}");
        cluster.delete(JOB, "pods/shop/charge-x", "jobs/shop/hidden");

        assertThat(cluster.restoreToMark().incomplete())
                .map(item -> item.notice().orElseThrow().reason())
                .containsExactly(Reason.MAY_RERUN, Reason.MAY_RERUN);
    }

    private void bind(String volume, String policy) {
        cluster.make(
                CLAIM,
                "spec: {volumeName: '%s'}".formatted(SampleCluster.key(volume).name()));
        cluster.make(
                volume,
                "spec: {persistentVolumeReclaimPolicy: '%s', claimRef: {namespace: 'shop', name: 'data-my-db-0', uid: '%s'}}"
                        .formatted(policy, cluster.uid(CLAIM)));
    }

    @Test
    void claimWhoseStorageIsGone_isNamed_orLeftToItsStatefulSet() {
        bind(VOLUME, "Delete");
        cluster.delete(CLAIM);
        cluster.patch(VOLUME, "status: {phase: 'Released'}");
        cluster.delete(VOLUME);

        assertThat(remark(cluster.undo(), VOLUME)).isEqualTo(Reason.RECLAIMED);
        assertThat(remark(cluster.undo(), CLAIM)).isEqualTo(Reason.CLAIM_LOST);
        cluster.make("statefulsets/shop/my-db", "spec: {volumeClaimTemplates: [{metadata: {name: 'data'}}]}");
        assertThat(remark(cluster.undo(), CLAIM)).isEqualTo(Reason.CLAIM_MADE_ANEW);
        assertThat(cluster.run(cluster.undo())).isEmpty();
    }

    @Test
    void retainedVolume_followsItsClaim_orIsTheNextCommand() {
        bind(VOLUME, "Retain");
        cluster.mark();
        cluster.delete(VOLUME, CLAIM);

        assertThat(remark(cluster.restoreToMark(), CLAIM)).isEqualTo(Reason.VOLUME_DELETED);
        assertThat(cluster.run(cluster.undo())).containsExactly(CLAIM, VOLUME);
    }

    @Test
    void newClaim_isReplacedOnlyIfItsVolumeIsRetained() {
        bind(VOLUME, "Retain");
        cluster.mark();
        cluster.delete(CLAIM);
        bind("persistentvolumes/spare", "Delete");
        cluster.options = SampleCluster.REPLACE;

        assertThat(remark(cluster.undo(), CLAIM)).isEqualTo(Reason.NOT_RETAINED);
        cluster.patch("persistentvolumes/spare", "spec: {persistentVolumeReclaimPolicy: 'Retain'}");
        assertThat(cluster.run(cluster.restoreToMark())).containsExactly(CLAIM);
        assertThat(cluster.uid(CLAIM)).isEqualTo(cluster.text(VOLUME, "/spec/claimRef/uid"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void volumeThatWasRetainedWhileTerminating_staysRetained(boolean isGone) {
        bind(VOLUME, "Delete");
        cluster.mark();
        cluster.patch(VOLUME, TERMINATING);
        cluster.patch(VOLUME, "spec: {persistentVolumeReclaimPolicy: 'Retain'}");
        if (isGone) {
            cluster.delete(CLAIM, VOLUME);
        }

        assertThat(cluster.run(cluster.undo())).contains(VOLUME);
        assertThat(cluster.text(VOLUME, "/spec/persistentVolumeReclaimPolicy")).isEqualTo("Retain");
        assertThat(cluster.text(VOLUME, "/metadata/deletionTimestamp")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void encryptedValueOfAnotherCluster_isLeftOut_whateverItsKeyIsCalled(boolean isSameStore) {
        cluster.encrypt(OLD, "key1");
        cluster.make("namespaces/kube-system", "");
        cluster.delete(OLD);
        SampleCluster rebuilt = isSameStore ? cluster : new SampleCluster();
        rebuilt.make("namespaces/kube-system", "");
        rebuilt.encrypt(OTHER, "key1");

        RestorePlan plan = new Restore(cluster.storage, rebuilt.storage, cluster.options, _ -> {})
                .plan(SampleCluster.key(OLD), 0, SampleCluster.NOW);

        assertThat(remark(plan, OLD)).isEqualTo(Reason.FOREIGN_KEY);
        assertThat(plan.count()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"k-2026-01-01T10:15:00Z,1", "k-2026-01-01T10:15:00Z:x,1", "k-2026-01-01T10:45:00Z,0"})
    void nameOfAKey_mayHaveColons(String living, int restored) {
        cluster.encrypt(OLD, "k-2026-01-01T10:15:00Z");
        cluster.delete(OLD);
        cluster.encrypt(OTHER, living);

        assertThat(cluster.run(cluster.undo())).hasSize(restored);
    }
}

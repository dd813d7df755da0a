package dev.longboat.kube;

import static dev.longboat.kube.SampleCluster.SHOP;
import static dev.longboat.kube.SampleCluster.TERMINATING;
import static dev.longboat.kube.SampleCluster.remark;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.kube.Notice.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which changes are listed, and what an undo of them writes.
final class UndoTest {
    private static final String WEB = "deployments/shop/web";
    private static final String SET = "replicasets/shop/web-1";
    private static final String MAP = "configmaps/shop/texts";
    private static final String SECRET = "secrets/shop/db";
    private static final String BINDING = "clusterrolebindings/admins";

    private final SampleCluster cluster = new SampleCluster();

    UndoTest() {
        cluster.make(WEB, "metadata: {generation: 4, labels: {app: 'web'}}, spec: {replicas: 3, image: 'a'}");
        cluster.make(SET, cluster.ownedBy("apps/v1", "Deployment", WEB));
        cluster.make(MAP, "data: {a: '1'}");
        cluster.make(SECRET, "data: {password: 'old'}");
        cluster.make(BINDING, "roleRef: {kind: 'ClusterRole', name: 'admin'}, subjects: [{kind: 'User', name: 'ada'}]");
        cluster.mark();
    }

    private List<String> listed() {
        return cluster.bursts().stream()
                .map(burst -> burst.changes().stream()
                        .map(it -> (it.type() + " " + it.key().name() + " " + it.manager() + " "
                                        + String.join(",", it.fields()))
                                .strip())
                        .collect(Collectors.joining("; ")))
                .toList();
    }

    private RestorePlan undo(String namespace, String kind, String name, String labels) {
        return cluster.undo(
                Selection.parse(cluster.storage, namespace, kind, name, labels), cluster.storage.revision());
    }

    @Test
    void changes_areGroupedByActorAndPause_withoutTheWorkOfControllers() {
        cluster.patchAs("kubectl", WEB, "spec: {replicas: 0}");
        cluster.patch(
                WEB, "status: {replicas: 0}, metadata: {annotations: {'deployment.kubernetes.io/revision': '2'}}");
        cluster.patch(SET, "spec: {replicas: 0}");
        List.of("leases/shop/a", "events/shop/a", "ipaddresses/10.0.0.1").forEach(key -> cluster.make(key, ""));
        cluster.make("pods/shop/a", cluster.ownedBy("apps/v1", "ReplicaSet", SET));
        cluster.patchAs("helm", MAP, "data: {a: '2'}");
        cluster.patchAs("kubectl", SECRET, "data: {password: 'new'}");
        cluster.patchAs("kube-controller-manager", WEB, "spec: {replicas: 5}");
        cluster.delete(MAP);
        cluster.storage.pass(Duration.ofSeconds(11));
        cluster.patch(BINDING, TERMINATING);
        cluster.make(MAP, "");

        assertThat(listed())
                .containsExactly(
                        "EDITED web kubectl spec.replicas; EDITED db kubectl data.password",
                        "EDITED texts helm data.a",
                        "REPLACED texts",
                        "TERMINATING admins",
                        "MADE texts");
    }

    @Test
    void burstOfADeletion_hasWhatWentLater_andNothingOfANeighbour() {
        cluster.patch(SHOP, TERMINATING);
        cluster.patchAs("helm", BINDING, "subjects: []");
        cluster.storage.pass(Duration.ofMinutes(2));
        cluster.delete(BINDING, SET, WEB, MAP, SECRET, SHOP);
        Burst burst = cluster.bursts().getFirst();

        assertThat(cluster.run(cluster.undo(burst))).containsExactly(WEB, SET, MAP, SECRET, SHOP);
        assertThat(cluster.undo(burst).items()).isEmpty();
        assertThat(cluster.bursts().getFirst().canBeUndone()).isFalse();
    }

    @Test
    void editsWithoutAManager_areOneBurstOnlyIfTheirFieldsAgree() {
        cluster.patch(WEB, "spec: {replicas: 1}");
        cluster.patch(MAP, "data: {a: '2'}");
        cluster.delete(SECRET);
        cluster.patch(WEB, "spec: {replicas: 0}");

        RestorePlan plan = cluster.undo(cluster.bursts().getFirst());

        assertThat(plan.elsewhere()).singleElement().asString().contains("secret shop/db", "--deleted-only");
        assertThat(cluster.run(plan)).containsExactly(WEB);
        assertThat(cluster.text(WEB, "/spec/replicas")).isEqualTo("3");
    }

    @Test
    void stuckNamespace_comesBack_withWhatTheLastPassTook() {
        cluster.patch(SHOP, TERMINATING);
        cluster.delete(MAP);

        Restore.Result result = new Restore(
                        cluster.storage, cluster.storage, cluster.options, _ -> cluster.delete(SECRET))
                .run(cluster.undo());

        assertThat(result.restored()).isEqualTo(3);
        assertThat(cluster.storage.currentIn(""))
                .hasSize(6)
                .noneMatch(it -> KubeObject.of(it).isTerminating());
    }

    @Test
    void deletedObjects_comeBackAsTheyLastWere_andWhatWasMadeStays() {
        cluster.patch(SECRET, "data: {password: 'rotated'}");
        cluster.make("configmaps/shop/late", "");
        cluster.make("configmaps/shop/new", "");
        cluster.delete(SECRET, "configmaps/shop/late", BINDING, SET);
        RestorePlan toMoment = cluster.restoreToMark();
        RestorePlan plan = cluster.undo();

        assertThat(remark(toMoment, SECRET)).isEqualTo(Reason.HAD_NEWER);
        assertThat(toMoment.elsewhere())
                .containsExactly(Reason.ALSO_DELETED.of(
                        "configmap shop/late, clusterrolebinding admins",
                        "lbclient kube undo --after-rev " + cluster.mark + " --deleted-only"));
        assertThat(plan.warnings())
                .contains(Reason.GRANTS.of("clusterrolebinding admins", "ClusterRole admin", "User ada"));
        assertThat(remark(plan, "configmaps/shop/late")).isEqualTo(Reason.SHORT_LIVED);
        assertThat(remark(plan, "configmaps/shop/new")).isEqualTo(Reason.MADE);
        assertThat(cluster.run(plan)).containsExactlyInAnyOrder(SECRET, "configmaps/shop/late", BINDING);
        assertThat(cluster.text(SECRET, "/data/password")).isEqualTo("rotated");
        assertThat(cluster.run(cluster.undo())).isEmpty();
    }

    @Test
    void restoreOfANamespace_namesWhatWentJustBeforeIt() {
        cluster.delete(SECRET);
        cluster.patch(SHOP, TERMINATING);
        cluster.delete(WEB, SET, MAP, SHOP);

        assertThat(cluster.restore()
                        .plan(SampleCluster.key(SHOP), 0, SampleCluster.NOW)
                        .elsewhere())
                .containsExactly(Reason.ALSO_DELETED.of("secret shop/db", "lbclient kube undo --burst 7-8"));
    }

    /// Tests invariant KU5.
    @Test
    void writeAfterThePlan_isKept_andOnlyAnEditStopsTheRevert() {
        cluster.patch(WEB, "spec: {image: 'b'}, metadata: {generation: 5}");
        cluster.patchAs("kube-controller-manager", WEB, "spec: {replicas: 9}");
        cluster.patch(MAP, "data: {a: '2'}");
        RestorePlan plan = cluster.undo();
        cluster.storage.commitBy(writes -> {
            cluster.storage.commitBy(cluster.storage::apply);
            cluster.patch(WEB, "status: {ready: 2}");
            cluster.patch(MAP, "data: {a: '3'}");
            return cluster.storage.apply(writes);
        });

        assertThat(cluster.restore().run(plan).skipped())
                .map(item -> item.key().key())
                .containsExactly(MAP);
        assertThat(Stream.of("/spec/image", "/spec/replicas", "/status/ready", "/metadata/generation")
                        .map(it -> cluster.text(WEB, it)))
                .containsExactly("a", "9", "2", "6");
        assertThat(cluster.text(MAP, "/data/a")).isEqualTo("3");
    }

    @Test
    void targetWithSmallLimits_thatLosesResponses_getsEachObjectOnce() {
        cluster.patch(WEB, "spec: {image: 'b'}");
        cluster.delete(MAP, SECRET, BINDING);
        cluster.storage.commitBy(writes -> {
            if (writes.size() > 1 || writes.getFirst().key().equals(MAP)) {
                return Target.Outcome.TOO_LARGE;
            }
            cluster.storage.apply(writes);
            return Target.Outcome.CONFLICT;
        });

        assertThat(cluster.run(cluster.undo())).containsExactlyInAnyOrder(WEB, SECRET, BINDING);
    }

    @Test
    void whatWasEditedLaterOrMadeAnew_needsReplace() {
        String uid = cluster.uid(SECRET);
        cluster.patch(MAP, "data: {a: '2'}");
        cluster.delete(SECRET, WEB, SET);
        long until = cluster.storage.revision();
        cluster.patch(MAP, "data: {b: '1'}");
        cluster.make(SECRET, "data: {password: 'generated'}");
        cluster.make(WEB, "spec: {replicas: 1}");
        String newUid = cluster.uid(WEB);

        RestorePlan careful = cluster.undo(Selection.ALL, until);
        assertThat(Stream.of(MAP, SECRET, WEB).map(key -> remark(careful, key)))
                .containsExactly(Reason.EDITED_AFTER, Reason.DIFFERS, Reason.DIFFERS);
        assertThat(careful.count()).isZero();

        cluster.options = SampleCluster.REPLACE;
        assertThat(cluster.run(cluster.undo(Selection.ALL, until))).containsExactlyInAnyOrder(MAP, SECRET, WEB);
        assertThat(List.of(
                        cluster.uid(SECRET),
                        cluster.uid(WEB),
                        cluster.text(WEB, "/spec/replicas"),
                        cluster.text(MAP, "/data/b")))
                .containsExactly(uid, newUid, "3", "");
        assertThat(cluster.run(cluster.undo(Selection.ALL, until))).isEmpty();
    }

    @Test
    void burstsOfOneObject_areUndoneNewestFirst() {
        cluster.patchAs("one", MAP, "data: {a: '2'}");
        cluster.patchAs("two", MAP, "data: {a: '3', b: '1'}");

        cluster.bursts().reversed().forEach(burst -> cluster.run(cluster.undo(burst)));

        assertThat(cluster.text(MAP, "/data/a")).isEqualTo("1");
    }

    @Test
    void editOfASecret_isRevertedOnlyByName() {
        cluster.patch(SECRET, "data: {password: 'new'}");

        assertThat(remark(cluster.undo(), SECRET)).isEqualTo(Reason.SECRET_EDIT);
        assertThat(cluster.run(undo("shop", "secret", "db", ""))).containsExactly(SECRET);
        assertThat(cluster.text(SECRET, "/data/password")).isEqualTo("old");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            minions/a                     | spec: {}          | spec: {unschedulable: true}, metadata: {labels: {a: 'b'}}
            persistentvolumes/a           | spec: {}          | spec: {claimRef: {name: 'b'}}
            persistentvolumes/a           | spec: {}          | spec: {persistentVolumeReclaimPolicy: 'Retain'}
            persistentvolumeclaims/shop/a | spec: {}          | spec: {volumeName: 'b', resources: {requests: {}}}
            configmaps/shop/a             | data: {a: '1'}    | data: {a: '2'}, immutable: true
            jobs/shop/a                   | spec: {}          | spec: {template: {}}
            services/specs/shop/a         | spec: {type: 'E'} | spec: {type: 'ClusterIP', clusterIP: '10.0.0.1'}
            example.com/widgets/shop/a    | spec: {size: 1}   | spec: {size: 2}
            apiextensions.k8s.io/customresourcedefinitions/a.b.c | spec: {} | spec: {versions: [{name: 'v2'}]}
            """)
    void fixedField_isNeverReverted(String key, String before, String edit) {
        cluster.make(ObjectKey.DEFINITIONS + "/widgets.example.com", """
                spec: {validation: {openAPIV3Schema: {properties: {spec:
                  {'x-kubernetes-validations': [{rule: 'self.size >= oldSelf.size'}]}}}}}""");
        cluster.make(key, before);
        cluster.mark();
        cluster.patch(key, edit);
        cluster.options = SampleCluster.REPLACE;

        assertThat(remark(cluster.undo(), key)).isEqualTo(Reason.FIXED);
        assertThat(cluster.run(cluster.undo())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "shop,'','',3",
        "'','deploy,cm','',3",
        "'','',app=web,2",
        "'','','app in (a, web),!x',2",
        "'','',app!=web,3",
        "yard,'','',0"
    })
    void narrowerPlan_bringsDependents_andNamesWhatElseWent(String namespace, String kind, String labels, int count) {
        cluster.delete(WEB, SET, MAP, BINDING);

        RestorePlan plan = undo(namespace, kind, "", labels);

        assertThat(plan.items()).hasSize(count);
        assertThat(plan.elsewhere()).map(Notice::reason).containsExactly(Reason.ALSO_DELETED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordOfHelm_comesBackAsBeforeTheUninstall(boolean isEncrypted) {
        String record = "secrets/shop/sh.helm.release.v1.shop.v1";
        cluster.make(record, "metadata: {labels: {owner: 'helm', status: 'deployed'}}");
        if (isEncrypted) {
            List.of(SECRET, record).forEach(key -> cluster.encrypt(key, "one"));
        }
        cluster.mark();
        if (isEncrypted) {
            cluster.encrypt(record, "one");
        } else {
            cluster.patch(record, "metadata: {labels: {status: 'uninstalling'}}");
        }
        cluster.delete(MAP, record);

        cluster.run(cluster.undo(cluster.bursts().getLast()));

        assertThat(cluster.storage.get(record, 0).orElseThrow().value())
                .isEqualTo(
                        cluster.storage.get(record, cluster.mark).orElseThrow().value());
    }

    @Test
    void spanBeyondHistory_saysWhereThatBegins() {
        cluster.delete(MAP);
        cluster.storage.forgetThePast();

        assertThat(cluster.undo().elsewhere()).containsExactly(Reason.HISTORY_BEGINS.of("1970-01-01T00:20:01Z", 7));
    }

    @Test
    void randomEditsAndDeletions_areAllTakenBack_once() {
        for (int seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            SampleCluster sample = new SampleCluster();
            List<String> keys = IntStream.range(0, 6)
                    .mapToObj(i -> "deployments/shop/d" + i)
                    .toList();
            keys.forEach(key -> sample.make(key, "spec: {a: {a: 0}}"));
            sample.mark();
            Map<String, Long> expected = new HashMap<>();
            for (int i = 0; i < 20; i++) {
                String key = keys.get(random.nextInt(keys.size()));
                String field = List.of("spec: {a: %d}", "spec: {a: {a: %d}}", "spec: {b: {c: [%d]}}", "status: {a: %d}")
                        .get(random.nextInt(4));
                if (!expected.containsKey(key) && random.nextInt(8) == 0) {
                    expected.put(key, sample.storage.revision());
                    sample.delete(key);
                } else if (!expected.containsKey(key)) {
                    sample.patch(key, field.formatted(random.nextInt(2)));
                }
            }

            sample.run(sample.undo());

            for (String key : keys) {
                assertThat(KubeObject.of(sample.storage.get(key, 0).orElseThrow())
                                .tree()
                                .path("spec"))
                        .as("seed %d", seed)
                        .isEqualTo(KubeObject.of(sample.storage
                                        .get(key, expected.getOrDefault(key, sample.mark))
                                        .orElseThrow())
                                .tree()
                                .path("spec"));
            }
            assertThat(sample.undo().items()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void cancelledDeletion_keepsWhatWasEditedMeanwhile() {
        cluster.patch(MAP, TERMINATING);
        cluster.patch(MAP, "data: {a: '2'}");

        assertThat(cluster.run(cluster.undo())).containsExactly(MAP);
        assertThat(cluster.text(MAP, "/data/a")).isEqualTo("2");
    }

    @Test
    void ofTwoObjectsWithOneName_theLastComesBack_andTheFirstIsNamed() {
        cluster.delete(SECRET);
        Burst first = cluster.bursts().getFirst();
        cluster.make(SECRET, "data: {password: 'rotated'}");
        cluster.delete(SECRET);

        assertThat(remark(cluster.undo(), SECRET)).isEqualTo(Reason.HAD_NAMESAKE);
        cluster.run(cluster.undo());
        assertThat(cluster.text(SECRET, "/data/password")).isEqualTo("rotated");
        cluster.options = SampleCluster.REPLACE;
        cluster.run(cluster.undo(first));
        assertThat(cluster.text(SECRET, "/data/password")).isEqualTo("old");
    }

    @Test
    void editOfANeighbourInTheSameList_stopsTheRevert() {
        cluster.patchAs("kubectl", WEB, "spec: {list: [1]}");
        cluster.patchAs("helm", WEB, "spec: {list: [1, 'env']}");
        cluster.patchAs("kubectl", WEB, "spec: {list: [2, 'env']}");

        assertThat(remark(cluster.undo(cluster.bursts().getFirst()), WEB)).isEqualTo(Reason.EDITED_AFTER);
    }

    @Test
    void everydayDeletion_isTakenBackIfItsKindIsNamed() {
        cluster.delete(SET);

        assertThat(cluster.run(undo("shop", "rs", "", ""))).containsExactly(SET);
    }

    @Test
    void namespaceThatGoesAfterThePlan_getsNoObject() {
        cluster.delete(MAP);
        RestorePlan plan = cluster.undo();
        cluster.patch(SHOP, TERMINATING);

        assertThat(cluster.run(plan)).isEmpty();
    }

    @Test
    void scanAfterTheSpan_keepsOnlyWhatBearsOnIt() {
        List.of(MAP, WEB).forEach(key -> cluster.patch(key, "data: {a: '2'}"));
        cluster.patch(MAP, "data: {a: '3'}");

        assertThat(ChangeScan.of(cluster.storage, cluster.mark, cluster.mark + 1, Selection.ALL, _ -> {}))
                .map(it -> it.key().key())
                .containsExactly(MAP, MAP);
    }

    @Test
    void timeWithAFraction_dividesTheWritesOfItsSecond() {
        cluster.patch(MAP, "data: {a: '2'}");
        cluster.storage.pass(Duration.ofMillis(600));
        cluster.patch(MAP, "data: {a: '3'}");

        assertThat(Reach.revisionBefore(cluster.storage, Instant.parse("1970-01-01T00:20:00.5Z")))
                .isEqualTo(cluster.mark + 1);
    }

    @Test
    void changesOfOneRevision_beginOneBurst() {
        Version written = cluster.storage.get(MAP, 0).orElseThrow();
        List<Change> changes = List.of(
                new Change(SampleCluster.key(MAP), Change.Type.EDITED, written),
                new Change(SampleCluster.key(WEB), Change.Type.RESTORED, written));
        changes.forEach(change -> change.isSelected = true);

        assertThat(Burst.of(changes)).map(Burst::changes).containsExactly(changes);
    }
}

package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `lbclient kube` reads a backup, and restores from it. The store's etcd API stands for an etcd.
@Tag("ci")
final class KubeBackupTest {
    private static final String RESTORE = "kube restore ns shop --backup BACKUP --yes";
    private static final String SHOP = "namespaces/shop";
    private static final String MAP = "configmaps/shop/prices";
    private static final String JOB = "jobs/shop/charge";
    private static final String DONE = ", 'status': {'completionTime': '2026-01-01T00:00:00Z'}";
    private static final String OWNED =
            ", 'ownerReferences': [{'apiVersion': 'apps/v1', 'kind': 'ReplicaSet', 'name': 'web', 'uid': 'replicasets/shop/web', 'controller': true}]";

    @AutoClose
    private final BackedUpStore it;

    KubeBackupTest(@TempDir Path directory) throws IOException {
        it = new BackedUpStore(directory);
        put("namespaces/kube-system", "", "");
        put(SHOP, "", "");
        put(MAP, "", ", 'data': {'currency': 'USD'}");
        put(MAP, "", ", 'data': {'currency': 'EUR'}");
    }

    private void put(String key, String metadata, String fields) {
        it.store.put(
                "/registry/" + key,
                "{'apiVersion': 'v1', 'kind': 'Any', 'metadata': {'uid': '%s'%s}%s}"
                        .formatted(key, metadata, fields)
                        .replace('\'', '"'));
    }

    private Map<String, String> objects() {
        return it.values("/registry/");
    }

    private void purgeAllButTheSystem() {
        it.run(0, "purge --all");
        put("namespaces/kube-system", "", "");
    }

    @Test
    void everyRead_printsWhatTheServerPrints() {
        it.store.delete("/registry/" + MAP);
        it.backUp();
        for (String line : List.of(
                "get cm prices --rev 4",
                "history cm prices",
                "diff cm prices --rev 4 --with-rev 5",
                "deleted",
                "changes",
                "changes --after-rev 4",
                "undo --after-rev 5 --dry-run")) {
            it.run(0, "kube -n shop " + line);
            String printed = it.served.out();
            it.run(0, "kube -n shop --backup BACKUP " + line);
            assertThat(it.served.out()).as(line).isNotEmpty().isEqualTo(printed);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void namespace_comesBack_withoutWorkWhoseOutcomeIsUnknown(boolean intoEtcd) {
        put("replicasets/shop/web", "", "");
        put("jobs/shop/done", "", ", 'status': {'completionTime': '2026-01-01T00:00:00Z'}");
        put("pods/shop/daemon", "", ", 'spec': {'restartPolicy': 'Always'}");
        put("cronjobs/shop/paused", "", ", 'spec': {'suspend': true}");
        it.store.put("/registry/secrets/shop/token", "k8s:enc:aesgcm:v1:one:x");
        Map<String, String> harmless = objects();
        List.of("jobs/shop/charge", "cronjobs/shop/bill", "pods/shop/once").forEach(key -> put(key, "", ""));
        Map<String, String> all = objects();
        put("pods/shop/web-1", OWNED, "");
        put("configmaps/kube-system/other", "", "");
        it.backUp();
        purgeAllButTheSystem();

        String command = RESTORE + (intoEtcd ? " --context unknown --into etcd://127.0.0.1:" + it.served.port() : "");
        assertThat(it.run(2, command.replace(" --yes", ""))).contains("restore\tconfigmap", "--yes");
        assertThat(it.run(0, command)).contains("charge\tthe backup cannot tell", "web-1\tKubernetes makes it anew");
        assertThat(objects()).isEqualTo(harmless);
        assertThat(it.run(0, command + " --rerun-finished")).contains("3 of 3");
        assertThat(objects()).isEqualTo(all);
        assertThat(it.run(0, command)).contains("web-1").doesNotContain("objects restored");
    }

    @ParameterizedTest
    @ValueSource(strings = {" --rev REVISION", " --as-of TIME", "/backups/0000000001"})
    void work_comesBackWithTheStatusOfALaterBackup(String selection) throws IOException {
        List.of(JOB, "cronjobs/shop/bill", "pods/shop/once", "jobs/shop/running")
                .forEach(key -> put(key, "", ""));
        Instant time = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
        await().until(() -> !selection.contains("TIME") || Instant.now().isAfter(time));
        String moment = selection.replace("REVISION", "" + it.store.revision()).replace("TIME", "" + time);
        it.addToRepository();
        put(JOB, "", DONE);
        put("cronjobs/shop/bill", "", ", 'status': {'lastScheduleTime': '2026-01-01T00:00:00Z'}");
        put("pods/shop/once", "", ", 'status': {'phase': 'Succeeded'}");
        put(MAP, "", ", 'data': {'currency': 'CHF'}");
        it.run(0, "del /registry/cronjobs/shop/bill /registry/" + JOB);
        it.addToRepository();
        purgeAllButTheSystem();

        assertThat(it.run(0, RESTORE.replace("BACKUP", "BACKUP" + moment))).contains("running\tthe backup cannot tell");

        assertThat(objects().get(JOB)).contains("completionTime");
        assertThat(objects().get("cronjobs/shop/bill")).contains("lastScheduleTime");
        assertThat(objects().get("pods/shop/once")).contains("Succeeded");
        assertThat(objects().get(MAP)).contains("EUR");
        assertThat(objects()).doesNotContainKey("jobs/shop/running");
    }

    @Test
    void endOfAJob_isFoundInTheOnlyBackupThatHasIt_andANamesakeTellsNothing() throws IOException {
        List<String> jobs = List.of("jobs/shop/a", "jobs/shop/b", "jobs/shop/c", "jobs/shop/d");
        jobs.forEach(key -> put(key, "", ""));
        put(JOB, "", "");
        long revision = it.store.revision();
        it.addToRepository();
        for (String job : jobs) {
            put(job, "", DONE);
            it.store.delete("/registry/" + job);
            it.addToRepository();
            it.run(0, "purge /registry/" + job);
        }
        String namesake = objects().getOrDefault(JOB, "").replace(JOB, "another");
        purgeAllButTheSystem();
        it.store.put("/registry/" + JOB, namesake);
        it.store.delete("/registry/" + JOB);
        it.addToRepository();

        assertThat(it.run(0, RESTORE + " --rev " + revision)).contains("charge\tthe backup cannot tell");

        assertThat(jobs).allSatisfy(job -> assertThat(objects().get(job)).contains("completionTime"));
        assertThat(objects()).doesNotContainKey(JOB);
    }

    @Test
    void undo_asksLaterBackupsToo_andPassesOverOneThatCannotBeRead() throws IOException {
        put(JOB, "", "");
        long revision = it.store.revision();
        String deleting = ", 'deletionTimestamp': '2026-01-01T00:00:00Z'";
        put(JOB, deleting, "");
        it.addToRepository();
        put(JOB, deleting, DONE);
        it.addToRepository();
        List<Path> sound = pieces();
        it.store.delete("/registry/" + JOB);
        it.addToRepository();
        for (Path piece : pieces()) {
            if (!sound.contains(piece)) {
                Files.delete(piece);
            }
        }

        assertThat(it.run(0, "kube undo job -n shop --yes --backup BACKUP/backups/0000000001 --after-rev " + revision))
                .contains("warning: backup 3");

        assertThat(objects().get(JOB)).contains("completionTime").doesNotContain("deletionTimestamp");
    }

    private List<Path> pieces() throws IOException {
        try (Stream<Path> files = Files.walk(it.place.resolve("pieces"))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void laterBackup_isReadOnlyForWhatMayHaveEnded_suchAsAVolume() throws IOException {
        String policy = ", 'spec': {'persistentVolumeReclaimPolicy': 'Delete'}";
        put("persistentvolumes/disk", "", policy);
        String moment = " --rev " + it.store.revision();
        it.addToRepository();
        put("persistentvolumes/disk", "", policy + ", 'status': {'phase': 'Released'}");
        it.addToRepository();
        purgeAllButTheSystem();

        assertThat(it.run(0, RESTORE + moment)).containsOnlyOnce("reading the backup");
        it.run(5, RESTORE.replace("ns shop", "pv disk") + moment);

        assertThat(objects()).containsKey(MAP).doesNotContainKey("persistentvolumes/disk");
    }

    @Test
    void deletionThatTheBackupHasSeen_isTakenBack() {
        Map<String, String> wanted = objects();
        terminate(Instant.EPOCH);
        it.store.delete("/registry/" + MAP);
        it.store.delete("/registry/" + SHOP);
        it.backUp();
        purgeAllButTheSystem();
        it.run(0, RESTORE);
        assertThat(objects()).isEqualTo(wanted);
    }

    private void terminate(Instant time) {
        put(SHOP, ", 'deletionTimestamp': '" + time.truncatedTo(ChronoUnit.SECONDS) + "'", "");
    }

    @Test
    void laterEdit_staysUnlessReplaced() {
        it.backUp();
        put(MAP, "", ", 'data': {'currency': 'CHF'}");
        assertThat(it.run(0, RESTORE)).contains("data.currency", "--replace");
        assertThat(objects().get(MAP)).contains("CHF");
        it.run(0, RESTORE + " --replace");
        assertThat(objects().get(MAP)).contains("EUR");
    }

    @Test
    void unknownObject_runningDeletion_andAnotherCluster_areRefused() {
        it.backUp();
        assertThat(it.run(3, RESTORE.replace("shop", "shopp"))).contains("not found");
        terminate(Instant.now().plusSeconds(3600));
        assertThat(it.run(5, RESTORE)).contains("still deleting");
        terminate(Instant.EPOCH);
        assertThat(it.run(0, RESTORE + " --dry-run")).contains("deletion is cancelled");

        it.run(0, "purge --all");
        assertThat(it.run(4, RESTORE)).contains("another Kubernetes");
        assertThat(objects()).isEmpty();
        it.run(0, RESTORE + " --allow-other-cluster");
        assertThat(objects()).containsOnlyKeys(SHOP, MAP);
    }
}

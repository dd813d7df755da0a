package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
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

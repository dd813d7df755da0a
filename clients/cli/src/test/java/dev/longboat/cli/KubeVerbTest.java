package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `lbclient kube` against a real store: its output, its question and its exit codes.
final class KubeVerbTest {
    private static final String MAP = "/registry/configmaps/default/shop";

    @AutoClose
    private final ServedStore served;

    KubeVerbTest(@TempDir Path directory) throws IOException {
        served = new ServedStore(directory, StoreOptions.tiny());
        served.store().put("/registry/namespaces/default", "k8s:enc:aesgcm:v1:one:x");
        for (String currency : List.of("USD", "EUR")) {
            served.store().put(MAP, """
                    {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"uid": "1"}, "data": {"currency": "%s"}}
                    """.formatted(currency) + " ".repeat(1_100_000));
        }
    }

    private String kube(int exitCode, String line) {
        assertThat(served.lbclient(("kube " + line).split(" ")))
                .as(served.err())
                .isEqualTo(exitCode);
        return served.out() + served.err();
    }

    @Test
    void object_isShownWithItsChanges() {
        assertThat(kube(0, "get cm shop --rev 3 -o yaml")).contains("data:\n  currency: USD\n");
        assertThat(kube(0, "get ConfigMap/shop -o ndjson")).contains("{\"currency\":\"EUR\"}");
        assertThat(kube(0, "history configmaps shop")).contains("changed\tdata.currency\n", "new");
        assertThat(kube(0, "diff cm shop")).contains("-  currency: USD\n+  currency: EUR\n");
    }

    @Test
    void restore_writesOnlyWhenConfirmed() {
        served.store().delete(MAP);
        assertThat(kube(0, "deleted")).contains("configmap\tdefault\tshop");
        assertThat(kube(3, "get cm shop")).contains("--rev 4");
        assertThat(kube(0, "restore cm shop --dry-run --yes")).contains("restore\tconfigmap", "admission");
        assertThat(kube(2, "restore cm shop")).contains("--yes");
        served.typing("no\n");
        kube(2, "restore cm shop");
        assertThat(served.store().get(MAP)).isEmpty();

        served.typing("yes\n");
        kube(0, "restore cm shop");

        assertThat(kube(0, "get cm shop")).contains("EUR");
        assertThat(kube(0, "deleted")).contains("no object is gone");
    }

    @Test
    void restore_ofAKeyThatIsWrittenMeanwhile_leavesIt() {
        served.store().delete(MAP);
        served.beforeTransaction(() -> served.store().put(MAP, "newer"));

        assertThat(kube(5, "restore cm shop --yes")).contains("written meanwhile");
        assertThat(served.store().get(MAP).orElseThrow().value().size()).isEqualTo(5);
    }

    @Test
    void restore_ofMoreObjectsThanATransactionHolds_bringsAllBack() {
        for (int i = 0; i < 130; i++) {
            served.store().put("/registry/secrets/default/" + i, "k8s:enc:aesgcm:v1:one:x");
        }
        long then = served.store().revision();
        assertThat(served.lbclient("del", "--prefix", "/registry/secrets/")).isZero();

        assertThat(kube(0, "restore ns default --yes --rev " + then)).contains("130 of 130");
    }

    @Test
    void wrongRequest_isExplained() {
        assertThat(kube(2, "get nothing shop")).contains("no kind");
        assertThat(kube(2, "get cm")).contains("missing: NAME");
        assertThat(kube(2, "restore cm shop --since 1h")).contains("--since does not belong to restore");
        assertThat(kube(3, "get cm shop -n other")).contains("configmap other/shop was not found");
        assertThat(kube(4, "get ns default")).contains("encrypted");
    }
}

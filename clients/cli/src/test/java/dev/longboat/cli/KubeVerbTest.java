package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.access.Grant;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.engine.StoreOptions;
import dev.longboat.kube.CopyGap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `lbclient kube` against a real store: its output, its question and its exit codes.
@Tag("ci")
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
    void halfOfASurrogatePair_isReadAsAQuestionMark() {
        served.store().put("/?/namespaces/default", "k8s:enc:aesgcm:v1:one:x");
        served.store().put("/?/secrets/default/token", "k8s:enc:aesgcm:v1:one:x");
        served.store().delete("/?/secrets/default/token");

        assertThat(kube(0, "deleted --etcd-prefix /\ud800/")).contains("secret\tdefault\ttoken");
    }

    @Test
    void keyThatIsNotText_hidesNoObject() {
        Key binary = Key.of((MAP + "\u00ff").getBytes(StandardCharsets.ISO_8859_1));
        served.store().put(binary, new byte[1]);
        served.store().delete(binary);
        served.store().delete(MAP);

        assertThat(kube(0, "deleted")).containsOnlyOnce("configmap\tdefault\tshop\tdeleted");
        assertThat(kube(0, "changes --after-rev 4")).containsOnlyOnce("configmap\tdefault\tshop");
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
    void edit_isListed_andTakenBackByItsBurst() {
        assertThat(kube(0, "changes --after-rev 3"))
                .startsWith("4\t")
                .contains("edited\tconfigmap\tdefault\tshop\t\tdata.currency");
        assertThat(kube(0, "changes --after-rev 3 -n default -o table"))
                .contains("burst 4 (edited: 1)", "undo --burst ID --namespace default");
        assertThat(kube(0, "undo --burst 4 --dry-run")).contains("revert\tconfigmap");
        assertThat(kube(0, "undo --after-rev 3 --deleted-only --yes")).contains("nothing is left");
        assertThat(served.store().revision()).isEqualTo(4);

        served.typing("yes\n");
        assertThat(kube(0, "undo --burst 4")).contains("1 of 1");

        assertThat(kube(0, "get cm shop")).contains("USD");
    }

    @Test
    void deleted_listsWhatIsTerminatingOrReplaced() {
        String object = "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {%s}}";
        served.store().put(MAP, object.formatted("\"uid\": \"1\", \"deletionTimestamp\": \"now\""));
        assertThat(kube(0, "deleted")).contains("shop\tterminating");

        served.store().delete(MAP);
        served.store().put(MAP, object.formatted("\"uid\": \"2\""));

        assertThat(kube(0, "deleted")).contains("shop\treplaced");
        assertThat(kube(5, "undo --after-rev 4 --yes")).contains("not as it was: configmap default/shop", "--replace");
    }

    @Test
    void questionBeyondHistory_saysWhereThatBegins() {
        served.store().delete(MAP);
        served.store().trimTo(served.store().put("other", "").revision());

        assertThat(List.of(
                        kube(0, "deleted secrets --since 4d"),
                        kube(0, "changes"),
                        kube(5, "undo --since 4d"),
                        kube(4, "undo --burst 5"),
                        kube(3, "restore cm never"),
                        kube(4, "restore cm shop --rev 4"),
                        kube(4, "restore cm shop --as-of 4d")))
                .allSatisfy(said -> assertThat(said)
                        .contains("history begins", "revision 6", "backups")
                        .doesNotContain("nothing", "since then"));
    }

    @Test
    void wrongUndo_changesNothing() {
        assertThat(kube(2, "undo --yes")).contains("give one of");
        assertThat(kube(2, "undo --after-rev 3 --until-rev 2 --yes")).contains("ends before");
        assertThat(kube(2, "undo --after-rev 3 --namespace= --yes")).contains("empty");
        assertThat(kube(2, "undo cm/ --after-rev 3 --yes")).contains("missing: NAME");
        assertThat(kube(2, "undo --after-rev 3 -l a=(b --yes")).contains("not a selector");
        assertThat(kube(3, "undo --after-rev 3 -n shpo --yes")).contains("namespace shpo was not found");
        assertThat(kube(3, "undo --burst 4-99 --yes")).contains("no burst");
        assertThat(kube(4, "undo --after-rev 99 --yes")).contains("future");
        assertThat(kube(0, "changes --etcd-prefix /other")).contains("no key below /other/");
        assertThat(served.store().revision()).isEqualTo(4);
    }

    @Test
    void wrongRequest_isExplained() {
        assertThat(kube(2, "get nothing shop")).contains("no kind");
        assertThat(kube(2, "get cm")).contains("missing: NAME");
        assertThat(kube(2, "restore cm shop --since 1h")).contains("--since does not belong to restore");
        assertThat(kube(3, "get cm shop -n other")).contains("configmap other/shop was not found");
        assertThat(kube(4, "get ns default")).contains("encrypted");
    }

    @Test
    void everyReadAcrossAGap_saysSo_evenWithoutRightsOnTheCopysState() {
        served.store().put(CopyGap.FOLDER + 1, "open since=0");
        served.store().delete(MAP);
        served.store().put(CopyGap.FOLDER + 1, "closed since=0");
        Principal root = new Principal("root", Principal.EVERYBODY.rights(), false);
        served.access().putUser(root, "root", Optional.of("a long password"), Optional.of(List.of("root")));
        served.access().putRole(root, new Role("kube", List.of(new Grant(Right.WRITE, KeyRange.prefix("/registry/")))));
        served.access().putUser(root, "guest", Optional.empty(), Optional.of(List.of("kube")));

        assertThat(served.lbclient("history", MAP, "--keys-only")).isZero();
        assertThat(served.err()).contains("has a gap from 1970");
        for (String line : List.of(
                "changes",
                "deleted",
                "history cm shop",
                "diff cm shop",
                "get cm shop --rev 5",
                "undo --burst 6 --dry-run")) {
            assertThat(kube(0, line)).as(line).contains("has a gap from 1970");
        }
        assertThat(kube(0, "changes --after-rev 7")).doesNotContain("gap");
        assertThat(kube(0, "restore cm shop --yes"))
                .contains("not as it was: configmap default/shop", "newer versions");
    }

    @Test
    void excludedObject_isLeftAlone_andATypingErrorIsRefused() {
        served.store().delete(MAP);

        assertThat(kube(0, "undo --burst 5 --yes --exclude pods --exclude cm/shop"))
                .contains("excluded");
        assertThat(kube(3, "undo --burst 5 --yes --exclude cm/default/shpo")).contains("not found");
        assertThat(kube(2, "undo --burst 5 --yes --exclude cm/")).contains("cannot exclude");
        assertThat(served.store().get(MAP)).isEmpty();
    }

    @Test
    void commandOfANote_standsBelowTheTable() {
        served.store().delete(MAP);

        assertThat(kube(5, "undo --burst 4 -o table"))
                .contains("run: [1]", "\n[1] lbclient kube restore configmap/shop");
    }
}

package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.engine.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The verbs about the past, where a prefix in the middle of the keys has forgotten it.
@Tag("ci")
final class ForgottenPrefixTest {
    private static final String SKIP = " --skip-forgotten";
    private static final String JOBS = "app/jobs/";

    @AutoClose
    private final BackedUpStore server;

    private final Store store;

    /// Revision 2 is the moment, and 3 changes every key.
    ForgottenPrefixTest(@TempDir Path directory) throws IOException {
        server = new BackedUpStore(directory);
        store = server.store;
        store.commit(Transaction.of(
                Operation.put("app/a", "old"), Operation.put(JOBS + "done", "old"), Operation.put("app/z", "old")));
        store.commit(Transaction.of(
                Operation.put("app/a", "new"),
                Operation.delete(Key.of(JOBS + "done")),
                Operation.put(JOBS + "open", "new"),
                Operation.delete(Key.of("app/z"))));
        forget(JOBS);
    }

    private void forget(String... prefixes) {
        store.configureRetentionRules(Stream.of(prefixes)
                .map(it -> RetentionRule.of(it, Duration.ofHours(1)))
                .toList());
        Stream.of(prefixes).forEach(it -> store.trimTo(Key.of(it), store.revision()));
    }

    /// Runs a line in vain, and then with the option that its refusal names.
    private String skipping(String line) {
        assertThat(server.run(4, line)).contains(JOBS, SKIP.strip());
        assertThat(server.run(0, line + SKIP)).contains("'app/jobs/' is left out");
        return server.served.out();
    }

    @ParameterizedTest
    @ValueSource(strings = {"getprefix shop/", "export shop/", "export shop/ --backup BACKUP"})
    void listAcrossATrimmedKey_namesTheOptionThatLeavesItOut(String line) {
        store.put("shop/kept", "kept");
        String moment = " --rev " + store.put("shop/price", "10").revision();
        store.put("shop/price", "20");
        store.sweep(KeyRange.prefix("shop/"), new Sweep.Keep(1));
        server.backUp();

        assertThat(server.run(4, line + moment)).contains("--skip-forgotten leaves out the keys");
        var _ = server.run(0, line + moment + SKIP);
        assertThat(server.served.out()).contains("kept").doesNotContain("price");
    }

    @ParameterizedTest
    @ValueSource(strings = {" --rev 2", " --rev 2 --backup BACKUP"})
    void reads_haveTheKeysOnBothSides(String moment) {
        server.backUp();

        assertThat(skipping("getprefix app/" + moment)).isEqualTo("app/a\told\napp/z\told\n");
        assertThat(skipping("keys app/ --reverse --limit 1" + moment)).isEqualTo("app/z\n");
        assertThat(skipping("tree" + moment)).contains("app/z").doesNotContain(JOBS);
        assertThat(skipping("range a b --count" + moment)).isEqualTo("2\n");
        assertThat(skipping("export app/ -o properties" + moment)).isEqualTo("# Java properties\na=old\nz=old\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"undo 3", "revert --all --rev 2", "revert --prefix app/ --rev 2 --backup BACKUP --yes"})
    void takingBack_isOneRevision_thatNeitherDeletesAJobNorRunsOneAgain(String line) throws IOException {
        server.addToRepository();
        long before = store.revision();
        assertThat(skipping(line + " --dry-run")).contains("app/a", "app/z").doesNotContain(JOBS);

        skipping(line);

        assertThat(server.served.err()).contains("only in part");
        assertThat(server.values("app/")).isEqualTo(Map.of("a", "old", "jobs/open", "new", "z", "old"));
        assertThat(store.revision()).isEqualTo(before + 1);
    }

    @Test
    void onlyMissing_bringsNoJobBack() {
        skipping("revert --prefix app/ --rev 2 --only-missing");

        assertThat(server.values("app/")).isEqualTo(Map.of("a", "new", "jobs/open", "new", "z", "old"));
    }

    @Test
    void forgottenKeys_areNeverCalledAbsent() {
        assertThat(server.run(4, "get app/jobs/done --rev 2")).doesNotContain(SKIP);
        for (String line : List.of(
                "diff app/jobs/open --rev 2",
                "getprefix app/jobs/ --rev 2 --count",
                "tree app/jobs/ --rev 2",
                "revert --prefix app/jobs --rev 2",
                "undo 3 --prefix app/jobs/",
                "export app/jobs/ --rev 2")) {
            assertThat(server.run(4, line + SKIP)).contains("all these keys are left out");
        }
        assertThat(server.run(0, "keys app/ --rev 3" + SKIP)).isEqualTo("app/a\napp/jobs/open\n");
    }

    @Test
    void undoOfAForgottenChange_isExplained_andNoSuccess() {
        store.delete(JOBS + "open");
        store.put("app/a", "newest");
        forget(JOBS);

        assertThat(server.run(4, "undo 4" + SKIP)).contains("all these keys are left out");
        assertThat(server.run(4, "undo 4")).contains("may have changed", "--prefix");
        store.put(JOBS + "open", "again");
        forget(JOBS);
        server.run(4, "undo 4");
        server.run(0, "undo 5 --prefix app/a");
        store.put("app/a", "theirs");
        assertThat(server.run(5, "undo 5" + SKIP)).contains("changed since");
    }

    @Test
    void undoOfAnOrdinaryKey_needsNoOption_thoughARuleHasPassedIt() {
        store.put("app/a", "newest");
        store.put(JOBS + "open", "later");
        forget(JOBS);

        assertThat(server.run(0, "undo 4 --dry-run")).contains("app/a");
        assertThat(server.run(0, "undo 4")).doesNotContain("in part", "left out");

        assertThat(server.values("app/")).isEqualTo(Map.of("a", "new", "jobs/open", "later"));
    }

    @Test
    void forgottenKey_thatLivedBetweenTwoBackups_isFoundInTheHistoryOfTheLaterOne() throws IOException {
        server.addToRepository();
        store.put(JOBS + "short", "its past");
        store.delete(JOBS + "short");
        server.addToRepository();
        forget(JOBS);
        server.addToRepository();

        Matcher offer = Pattern.compile("an earlier backup[^\n]*(--backup \\S+)")
                .matcher(server.run(3, "get " + JOBS + "short --backup BACKUP"));

        assertThat(offer.find()).isTrue();
        assertThat(server.run(0, "history " + JOBS + "short " + offer.group(1))).contains("its past");
    }

    @Test
    void history_saysWhereItBegins() {
        store.put("app/a", "newest");
        forget(JOBS);
        server.backUp();
        String note = "'app/jobs/' begins with revision 4";

        assertThat(server.run(ExitCode.NOT_FOUND.number(), "history app/jobs/done"))
                .contains(note);
        assertThat(server.run(0, "history app/jobs/open --backup BACKUP")).contains(note);
        assertThat(server.run(0, "history app/a")).doesNotContain(JOBS);
    }

    @Test
    void statAndTimeline_nameTheHorizon() {
        assertThat(server.run(0, "stat -o table")).containsPattern("retention for +app/jobs/=1h, oldest revision 3");
        assertThat(server.run(0, "stat -o ndjson"))
                .contains("\"retention_for\":[{\"prefix\":\"app/jobs/\",\"age_ms\":3600000,\"oldest_revision\":3}]");
        assertThat(server.run(0, "timeline app/")).contains("'app/jobs/' begins with revision 3");
        assertThat(server.run(0, "timeline app/a")).doesNotContain(JOBS);
        forget();
        assertThat(server.run(0, "stat")).contains("app/jobs/ (rule removed), oldest revision 3");
    }

    @Test
    void restoreAsOf_keepsTheJobsOfTheBackup(@TempDir Path data) throws IOException {
        Instant then = Instant.ofEpochSecond(Instant.now().getEpochSecond() + 1);
        await().until(() -> Instant.now().isAfter(then));
        store.put("app/a", "newest");
        store.delete(JOBS + "open");
        store.put(JOBS + "next", "newest");
        forget(JOBS);
        server.addToRepository();
        String line = "restore --from BACKUP --data " + data.resolve("new") + " --as-of " + then;

        assertThat(server.run(ExitCode.LOCAL_FILE.number(), line)).contains(JOBS, SKIP.strip());
        assertThat(server.run(0, line + SKIP)).contains("'app/jobs/' is left out", "only in part");

        server.run(0, "getprefix app/ --backup " + data.resolve("new"));
        assertThat(server.served.out()).isEqualTo("app/a\tnew\napp/jobs/next\tnewest\n");
    }

    private void create(String... keys) {
        Stream.of(keys)
                .forEach(key -> store.put(
                        "/registry/" + key,
                        "{\"apiVersion\":\"v1\",\"kind\":\"Any\",\"metadata\":{\"uid\":\"" + key + "\"}}"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "restore ns shop",
                "undo --after-rev 8",
                "restore ns shop --rev 8 --backup BACKUP",
                "undo --after-rev 8 --backup BACKUP"
            })
    void kube_leavesPrefixesOutByItself_andRunsNoJobWhosePodsAreForgotten(String line) {
        String[] keys = {
            "namespaces/shop", "leases/shop/leader", "jobs/shop/bill", "pods/shop/bill-1", "secrets/shop/db"
        };
        create(keys);
        Stream.of(keys).forEach(key -> store.delete("/registry/" + key));
        forget("/registry/leases/", "/registry/pods/");
        server.backUp();

        assertThat(server.run(0, "kube changes")).contains("secret", "left out: /registry/leases/, /registry/pods/");
        assertThat(server.run(0, "kube " + line + " --yes"))
                .contains("left out: /registry/leases/", "might run finished work again");

        assertThat(server.values("/registry/")).containsOnlyKeys("namespaces/shop", "secrets/shop/db");
        assertThat(server.run(4, "kube restore lease leader -n shop --rev 8 --yes"))
                .contains("no longer kept");
    }

    @Test
    void kube_undoesABurstThatTheShorterHistoryStillHas() {
        create("namespaces/shop", "configmaps/shop/settings");
        forget("/registry/configmaps/");
        store.delete("/registry/configmaps/shop/settings");

        assertThat(server.run(0, "kube undo --yes --burst " + store.revision())).doesNotContain("shorter history");

        assertThat(server.values("/registry/")).containsKey("configmaps/shop/settings");
    }
}

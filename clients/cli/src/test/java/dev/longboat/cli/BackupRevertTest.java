package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.access.Access;
import dev.longboat.access.CertifiedUser;
import dev.longboat.access.Grant;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.v1.LongboatGrpc;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `lbclient revert --backup` against a real store.
@Tag("ci")
final class BackupRevertTest {
    private static final String REVERT = "revert --prefix shop/ --backup BACKUP";
    private static final List<String> STATES = List.of("absent", "one", "two", "one leased", "two leased");

    @AutoClose
    private final BackedUpStore it;

    BackupRevertTest(@TempDir Path directory) throws IOException {
        it = new BackedUpStore(directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --keep-newer"})
    void everyPairOfStates_endsAsByTheServersOwnRevert(String option) {
        long lease = it.store.grant(Duration.ofHours(1)).id();
        STATES.forEach(then -> STATES.forEach(now -> set(then + ">" + now, then, lease)));
        long revision = it.backUp();
        STATES.forEach(then -> STATES.forEach(now -> set(then + ">" + now, now, lease)));
        Map<String, String> before = it.values("shop/");

        it.run(0, REVERT + " --yes -o table" + option);
        List<String> counts = counts();
        assertThat(it.values("twin/")).isEqualTo(before);
        it.run(0, "revert --prefix twin/ -o table --rev " + revision + option);
        assertThat(counts).hasSize(4).isEqualTo(counts());
        assertThat(it.values("shop/")).isEqualTo(it.values("twin/")).isNotEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --backup BACKUP --yes"})
    void onlyMissing_createsWhatIsGone_andTouchesNoOtherKey(String source) {
        long lease = it.store.grant(Duration.ofHours(1)).id();
        String film = "a".repeat(5 << 20);
        it.store.put("shop/film", film);
        STATES.forEach(then -> STATES.forEach(now -> set(then + ">" + now, then, lease)));
        String revert = "revert --prefix shop/ --only-missing -o table --rev " + it.backUp() + source;
        STATES.forEach(then -> STATES.forEach(now -> set(then + ">" + now, now, lease)));
        it.store.delete("shop/film");
        Map<String, String> wanted = new HashMap<>(it.values("shop/"));

        it.run(0, revert + " --dry-run");
        assertThat(it.values("shop/")).isEqualTo(wanted);
        assertThat(it.run(0, revert)).containsPattern("created +3\nkeys changed +0\nkeys deleted +0\n");
        wanted.putAll(Map.of("one>absent", "one", "two>absent", "two", "film", film));
        assertThat(wanted.equals(it.values("shop/"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {" --only-missing", " --backup BACKUP --yes"})
    void keysWithATimeToLive_returnWithTheirDeadlines_butNoLocks(String how) {
        it.run(0, "set shop/kept 1 --ttl 1h");
        it.run(0, "set shop/replaced 1 --ttl 1h");
        it.store.put("shop/plain", "1");
        long then = it.store
                .put(put("shop/lock", "1", it.store.grant(Duration.ofHours(1)).id()))
                .written()
                .revision();
        it.store.delete("shop/replaced");
        it.backUp();
        it.run(0, "del --prefix shop/");

        assertThat(it.run(0, "revert --prefix shop/ -m back --rev " + then + how))
                .contains("or a lease: 1 (shop/lock)");

        assertThat(it.values("shop/")).containsOnlyKeys("kept", "replaced", "plain");
        for (String key : List.of("shop/kept", "shop/replaced")) {
            assertThat(it.store
                            .lease(it.store.get(key).orElseThrow().version().lease())
                            .orElseThrow()
                            .remaining())
                    .isBetween(Duration.ofMinutes(50), Duration.ofHours(1));
        }
        it.run(0, "undo " + it.store.revision());
        assertThat(it.values("shop/")).isEmpty();
    }

    @Test
    void onlyMissing_withoutABackup_namesAPurgedKey() {
        it.store.put("shop/a", "old");
        it.run(0, "purge shop/a");

        assertThat(it.run(4, "revert --prefix shop/ --only-missing --rev 2"))
                .contains("no longer kept: 1 (shop/a)")
                .doesNotContain("nothing to do");
        it.run(3, "revert --prefix none/ --only-missing --rev 2");
    }

    @Test
    void anotherStore_getsAWarning(@TempDir Path directory) {
        try (Store staging = Store.open(directory, StoreOptions.tiny())) {
            staging.put("theirs", "1");
            staging.backup(Path.of(it.place + "2"));
        }
        it.store.put("ours", "1");
        it.backUp();

        assertThat(it.run(0, "revert --all --backup BACKUP2 --yes")).contains("another store");
        assertThat(it.values("")).containsOnlyKeys("theirs");
        assertThat(it.run(0, "revert --all --backup BACKUP --yes")).doesNotContain("warning");
        assertThat(it.values("")).containsOnlyKeys("ours");
        assertThat(it.run(2, "revert --from= --to p --rev 2")).contains("--from is empty");
    }

    private List<String> counts() {
        return it.served.out().lines().filter(line -> line.startsWith("keys ")).toList();
    }

    private void set(String name, String state, long lease) {
        for (String key : List.of("shop/" + name, "twin/" + name)) {
            if (state.equals("absent")) {
                it.store.delete(key);
            } else {
                it.store.put(put(key, state.substring(0, 3), state.endsWith("leased") ? lease : 0));
            }
        }
    }

    private static Operation.Put put(String key, String value, long lease) {
        return new Operation.Put(Key.of(key), NewValue.of(value.getBytes(StandardCharsets.UTF_8)), lease);
    }

    @Test
    void nothingIsWritten_withoutConsent_orForAPrefixThatTheBackupLacks() {
        it.store.put("shop/a", "old");
        it.store.put(put("locks/a", "held", it.store.grant(Duration.ofHours(1)).id()));
        it.backUp();
        it.store.put("shop/a", "new");
        it.store.delete("locks/a");
        long revision = it.store.put("later/a", "new").revision();
        assertThat(it.run(4, "revert --prefix later/ --backup BACKUP --yes")).contains("no such keys");
        assertThat(it.run(4, "revert --prefix l --backup BACKUP --yes")).contains("had a lease");
        assertThat(it.run(0, REVERT + " --dry-run --yes")).contains("changed\tshop/a\tnew\told");
        assertThat(it.run(2, REVERT)).contains("shop/a", "--yes");
        it.served.typing("no\n");
        it.run(2, REVERT);
        assertThat(it.store.revision()).isEqualTo(revision);

        it.served.typing("yes\n");
        assertThat(it.run(0, REVERT)).contains("undo " + (revision + 1)).doesNotContain("several");
        assertThat(it.values("")).isEqualTo(Map.of("shop/a", "old", "later/a", "new"));
    }

    @Test
    void userWhoMayWriteOnlyAPart_isRefusedBeforeTheBackupIsRead() {
        it.store.put("shop/a/1", "old");
        it.backUp();
        it.store.delete("shop/a/1");
        Access access = it.served.access();
        access.putUser(Principal.EVERYBODY, "root", Optional.of("correct horse"), Optional.of(List.of("root")));
        Principal root = access.by(new CertifiedUser("root", 0, Long.MAX_VALUE)).principal();
        access.putRole(
                root,
                new Role(
                        "part",
                        List.of(
                                new Grant(Right.READ, KeyRange.prefix("shop/")),
                                new Grant(Right.WRITE, KeyRange.prefix("shop/a/")))));
        access.putUser(root, "guest", Optional.empty(), Optional.of(List.of("part")));

        assertThat(it.run(9, REVERT + " --yes")).doesNotContain("reading the backup");
        assertThat(it.run(0, REVERT + " --dry-run")).contains("shop/a/1");
        assertThat(it.values("shop/")).isEmpty();
        it.run(0, "revert --prefix shop/a/ --backup BACKUP --yes");
        assertThat(it.values("shop/")).containsOnlyKeys("a/1");
    }

    @Test
    void keysThatAreWrittenAfterThePlan_stay() {
        List.of("a", "b", "c").forEach(key -> it.store.put("shop/" + key, "old"));
        it.backUp();
        List.of("a", "b", "c", "d", "e").forEach(key -> it.store.put("shop/" + key, "bad"));
        it.served.beforeTransaction(() -> {
            List.of("b", "e", "f").forEach(key -> it.store.put("shop/" + key, "theirs"));
            it.store.delete("shop/d");
        });
        assertThat(it.run(5, REVERT + " --yes"))
                .contains("changed since: 2 (shop/b at revision", ", shop/e at", "after the plan");
        assertThat(it.values("shop/"))
                .isEqualTo(Map.of("a", "old", "b", "theirs", "c", "old", "e", "theirs", "f", "theirs"));
    }

    @Test
    void interruptDuringACommit_saysThatItMayBeWritten() {
        it.store.put("shop/a", "old");
        it.backUp();
        it.store.delete("shop/a");
        Thread program = Thread.currentThread();
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        it.served.afterTransaction(() -> {
            program.interrupt();
            ended.join();
        });
        try {
            assertThat(it.run(8, REVERT + " --yes")).contains("may have been applied", "the number to undo");
        } finally {
            ended.complete(Thread.interrupted());
        }
        assertThat(it.values("shop/")).containsEntry("a", "old");
    }

    @Test
    void manyKeysAndLongValues_takeSeveralRevisions_andGoOnAfterAFailure() {
        IntStream.range(0, 10_500)
                .mapToObj(i -> put("shop/" + i, "v" + i, 0))
                .gather(Gatherers.windowFixed(5000))
                .forEach(it.store::putAll);
        it.store.put("shop/film", "a".repeat(9 << 20));
        Map<String, String> wanted = it.values("shop/");
        it.backUp();
        it.run(0, "purge --prefix shop/");
        it.store.put("shop/film", "b".repeat(9 << 20));

        it.served.fullAfter(LongboatGrpc.getTransactMethod(), 1);
        assertThat(it.run(5, REVERT + " --yes"))
                .contains("several revisions", "keys changed: 10000", "undo " + it.store.revision());
        it.served.fullAfter(LongboatGrpc.getTransactMethod(), 1);
        assertThat(it.run(0, REVERT + " --yes -o table")).containsPattern("created +500\nkeys changed +1\n");
        assertThat(wanted.equals(it.values("shop/"))).isTrue();
        assertThat(it.run(0, REVERT + " --yes")).contains("nothing to do");
    }
}

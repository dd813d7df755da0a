package dev.longboat.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.internal.connection.EtcdConnection;
import dev.longboat.etcdproto.internal.connection.EtcdUrl;
import dev.longboat.rig.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `lbclient` and the console take changes back in a real etcd, and no other write ends the
/// recording. Most tests share one server, and have a folder each.
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class UndoInEtcdTest {
    private static final String REFUSAL = "an unfinished live copy of etcd";

    private FollowingServer copy;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        copy = new FollowingServer(directory, "--follow-write");
    }

    @AfterAll
    void stop() {
        copy.close();
    }

    private void put(String... pairs) throws IOException {
        for (int i = 0; i < pairs.length; i += 2) {
            copy.etcdctl("put", pairs[i], pairs[i + 1]);
        }
    }

    /// Puts keys that are no UTF-8.
    private void fill(String folder, int batches, int keys, int valueBytes) throws IOException {
        try (EtcdConnection etcd = new EtcdConnection(EtcdUrl.parse(copy.url()), "", Optional.empty(), "")) {
            for (int batch = 0; batch < batches; batch++) {
                TxnRequest.Builder request = TxnRequest.newBuilder();
                for (int i = 0; i < keys; i++) {
                    request.addSuccessBuilder()
                            .getRequestPutBuilder()
                            .setKey(ByteString.copyFromUtf8(folder)
                                    .concat(ByteString.copyFrom(new byte[] {-1, (byte) batch, (byte) i})))
                            .setValue(ByteString.copyFromUtf8(batch + "." + i + "x".repeat(valueBytes)));
                }
                var _ = etcd.call(KVGrpc.getTxnMethod(), request.build());
            }
        }
    }

    /// Returns a hash of etcd's keys and values in a folder.
    private int content(String folder) throws IOException {
        return copy.etcdctl("get", "--prefix", "--hex", folder).hashCode();
    }

    @Test
    void undo_ofOnePartOfALargeDeletion_bringsAllBack() throws IOException {
        fill("/many/a", 6, 100, 1);
        put("/many/m", "middle");
        fill("/many/n", 6, 100, 1);
        fill("/many/z", 2, 1, 1_200_000);
        int before = content("/many/");
        copy.etcdctl("del", "--prefix", "/many/");
        String undo = "undo " + copy.lastChange("/many/m") + " --in-etcd";

        assertThat(copy.lbclient(2, undo))
                .contains("keys created 1203", "keys left 0", "--yes")
                .doesNotContain(".longboat");
        assertThat(copy.inEtcd("/many/")).isEmpty();
        copy.lbclient(0, undo + " --yes");
        assertThat(content("/many/")).isEqualTo(before);
        assertThat(copy.lbclient(0, undo + " --yes")).contains("nothing to do");
        assertThat(copy.inEtcd(".longboat")).isEmpty();
    }

    @Test
    void undo_isWholeOrRefused_unlessItSkipsConflicts() throws IOException {
        put("/u/a", "old", "/u/b", "old");
        copy.etcdctl("del", "--prefix", "/u/");
        String undo = "undo " + copy.lastChange("/u/a") + " --in-etcd";

        assertThat(copy.confirming(5, undo, "put", "/u/b", "theirs")).contains("/u/b", "--skip-conflicts");
        assertThat(copy.lbclient(5, undo + " --dry-run")).contains("/u/b", "--skip-conflicts");
        assertThat(copy.lbclient(5, undo + " --yes")).contains("/u/b", "nothing was changed");
        assertThat(copy.inEtcd("/u/")).isEqualTo("/u/b theirs");
        copy.lbclient(0, undo + " --yes --skip-conflicts");
        assertThat(copy.inEtcd("/u/")).isEqualTo("/u/a old /u/b theirs");
        copy.lbclient(5, undo + " --yes --skip-conflicts");
    }

    @Test
    void revert_putsAndDeletes_butNotWhatWasWrittenAfterThePlan() throws IOException {
        put("/r/edited", "old", "/r/gone", "old", "/r/raced", "old");
        String revert = "revert --all --in-etcd --at-rev " + copy.caughtUp();
        put("/r/edited", "new", "/r/made", "new", "/r/raced", "new");
        copy.etcdctl("del", "/r/gone");

        assertThat(copy.lbclient(0, revert + " --dry-run --keep-newer"))
                .contains("changed /r/edited new old")
                .doesNotContain("/r/made");
        copy.lbclient(0, revert + " --only-missing --yes");
        assertThat(copy.inEtcd("/r/")).isEqualTo("/r/edited new /r/gone old /r/made new /r/raced new");
        assertThat(copy.confirming(5, revert, "put", "/r/raced", "theirs")).contains("meanwhile: 1 (/r/raced)");
        assertThat(copy.inEtcd("/r/")).isEqualTo("/r/edited old /r/gone old /r/raced theirs");
        assertThat(copy.lbclient(0, "audit")).containsPattern("etcd-write.* deletes at .* /r/made");
    }

    @Test
    void momentBeforeTheCopyWasComplete_deletesNothing() throws IOException {
        for (String verb : List.of("revert --all --at-rev 1", "undo " + copy.lastChange("/app/first"))) {
            assertThat(copy.lbclient(4, verb + " --in-etcd --yes")).contains("did not have all");
        }
        assertThat(copy.inEtcd("/app/first")).isEqualTo("/app/first first");
    }

    @Test
    void keysWithLeases_stayWithTheirHolders() throws IOException {
        String lease = copy.etcdctl("lease", "grant", "3600").split(" ", -1)[1];
        copy.etcdctl("put", "/l/edited", "old", "--lease=" + lease);
        copy.etcdctl("put", "/l/gone", "old", "--lease=" + lease);
        long before = copy.caughtUp();
        copy.etcdctl("put", "/l/edited", "new", "--lease=" + lease);
        copy.etcdctl("put", "/l/made", "new", "--lease=" + lease);
        copy.etcdctl("del", "/l/gone");
        String undo = "undo " + (before + 1) + "-" + copy.caughtUp() + " --prefix /l/ --in-etcd --yes";

        copy.lbclient(5, "revert --prefix /l/ --in-etcd --yes --at-rev " + before);
        assertThat(copy.lbclient(0, undo)).contains("lease in etcd: 2 (/l/gone, /l/made)");
        assertThat(copy.inEtcd("/l/")).isEqualTo("/l/edited old /l/made new");
        copy.etcdctl("lease", "revoke", lease);
        assertThat(copy.inEtcd("/l/")).isEmpty();
    }

    @Test
    void undo_ofAGap_warnsOfIt_andStillKnowsTheLeases() throws IOException {
        put("/g/a", "old");
        String lease = copy.etcdctl("lease", "grant", "3600").split(" ", -1)[1];
        copy.etcdctl("put", "/g/lock", "held", "--lease=" + lease);
        copy.caughtUp();
        copy.server().kill();
        copy.etcdctl("del", "--prefix", "/g/");
        copy.compact();
        copy.server().startAgain();

        assertThat(copy.lbclient(0, "undo " + copy.lastChange("/g/a") + " --prefix /g/ --in-etcd --yes"))
                .contains("has a gap", "lease in etcd: 1 (/g/lock)")
                .doesNotContain("without any");
        assertThat(copy.inEtcd("/g/")).isEqualTo("/g/a old");
    }

    @Test
    void releasedLock_staysAway_alsoWhenEtcdHasCompacted(@TempDir Path directory) throws IOException {
        String lease = copy.etcdctl("lease", "grant", "3600").split(" ", -1)[1];
        copy.etcdctl("put", "/ha/leader", "me", "--lease=" + lease);
        copy.etcdctl("put", "/ha/plain", "leased", "--lease=" + lease);
        put("/ha/plain", "good");
        long before = copy.caughtUp();
        copy.lbclient(0, "backup --to " + directory.resolve("backup"));
        copy.etcdctl("lease", "revoke", lease);
        copy.etcdctl("del", "/ha/plain");
        long last = copy.caughtUp();

        for (String verb : List.of(
                "undo " + (before + 1) + "-" + last,
                "revert --at-rev " + before,
                "revert --backup " + directory.resolve("backup"))) {
            copy.etcdctl("del", "/ha/plain");
            copy.compact();
            assertThat(copy.lbclient(0, verb + " --prefix /ha/ --in-etcd --yes"))
                    .contains("lease in etcd: 1 (/ha/leader)")
                    .doesNotContain("without any");
            assertThat(copy.inEtcd("/ha/")).isEqualTo("/ha/plain good");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"killed", "paused"})
    void timeInAnOutage_isRefused_ifItsKeysChanged(String how, @TempDir Path directory) throws Exception {
        String folder = "/" + how + "/";
        put(folder + "o/pw", "old", folder + "o/keep", "1", folder + "calm", "good");
        copy.caughtUp();
        copy.server().freeze();
        put(folder + "o/pw", "rotated", folder + "o/added", "1");
        Instant time = Instant.ofEpochSecond(Instant.now().getEpochSecond() + 2);
        await().until(() -> Instant.now().isAfter(time.plusSeconds(1)));
        put(folder + "o/keep", "BAD");
        if (how.equals("killed")) {
            copy.server().kill();
            copy.server().startAgain();
        } else {
            copy.server().thaw();
        }
        long added = copy.lastChange(folder + "o/added");
        String revert = "revert --in-etcd --yes --prefix " + folder;
        copy.lbclient(0, "backup --to " + directory.resolve("backup"));

        for (String source : List.of("", " --backup " + directory.resolve("backup"))) {
            assertThat(copy.lbclient(4, revert + "o/ --as-of " + time + source))
                    .contains("outage", added + " (" + folder + "o/added)");
        }
        assertThat(copy.lbclient(0, "getprefix " + folder + " --as-of " + time)).contains("had an outage");
        assertThat(copy.lbclient(0, "getprefix " + folder + " --at-rev " + added))
                .doesNotContain("outage");
        assertThat(copy.lbclient(0, revert + "calm --as-of " + time)).contains("nothing to do");
        try (Browser browser = new Browser()) {
            ConsolePage page = new ConsolePage(browser, copy.server().page());
            page.open("browse?prefix=" + folder + "o/&at=" + time);
            page.signIn("root", FollowingServer.PASSWORD);
            page.sees(".copy-outage", "had an outage");
            page.click("Bring this folder back");
            page.click("Undo in etcd");
            page.sees("dialog .refused", added + " (" + folder + "o/added)");
        }
        copy.lbclient(0, revert + "o/ --at-rev " + added);
        assertThat(copy.inEtcd(folder + "o/").replace(folder, "")).isEqualTo("o/added 1 o/keep 1 o/pw rotated");
    }

    @Test
    void undo_countsEveryKey_whileAClientWritesSome() throws Exception {
        fill("/busy/", 30, 100, 1);
        long before = copy.caughtUp();
        copy.etcdctl("del", "--prefix", "/busy/");
        String undo = "undo " + (before + 1) + "-" + copy.caughtUp()
                + " --prefix /busy/ --in-etcd --yes --skip-conflicts -o json";
        AtomicBoolean isDone = new AtomicBoolean();
        FutureTask<Integer> rival = new FutureTask<>(() -> {
            int puts = 0;
            try (EtcdConnection etcd = new EtcdConnection(EtcdUrl.parse(copy.url()), "", Optional.empty(), "")) {
                for (; puts < 1000 && !isDone.get(); puts++) {
                    byte[] name = {-1, (byte) (29 - puts / 100), (byte) (puts % 100)};
                    ByteString key = ByteString.copyFromUtf8("/busy/").concat(ByteString.copyFrom(name));
                    var _ = etcd.call(
                            KVGrpc.getPutMethod(),
                            PutRequest.newBuilder().setKey(key).build());
                }
            }
            return puts;
        });
        Thread.ofPlatform().start(rival);

        String told = copy.lbclientAnyway(undo);
        isDone.set(true);

        assertThat(rival.get()).isPositive();
        assertThat(Pattern.compile("\"keys_(?:created|left)\": ?(\\d+)")
                        .matcher(told)
                        .results()
                        .mapToInt(it -> Integer.parseInt(it.group(1)))
                        .sum())
                .as(told)
                .isEqualTo(3000);
    }

    @Test
    void revert_takesKeysFromABackup_orASnapshotOfEtcd(@TempDir Path directory) throws IOException {
        put("/b/a", "old");
        fill("/b/long", 1, 1, 1_200_000);
        int before = content("/b/");
        copy.caughtUp();
        copy.lbclient(0, "backup --to " + directory.resolve("backup"));
        copy.etcdctl("snapshot", "save", directory.resolve("etcd.db").toString());
        for (String name : List.of("backup", "etcd.db")) {
            copy.etcdctl("del", "--prefix", "/b/");
            put("/b/made", "new");
            String revert = "revert --in-etcd --yes --backup " + directory.resolve(name) + " --prefix /b/";
            copy.lbclient(4, revert + "made");
            copy.lbclient(0, revert);
            assertThat(content("/b/")).isEqualTo(before);
        }
    }

    @Test
    void writerOfAllKeys_mayNotWriteToEtcd(@TempDir Path directory) throws IOException {
        copy.lbclient(0, "role add writer --write all");
        copy.lbclient(
                0,
                "user add ada --roles writer --password-file "
                        + Files.writeString(directory.resolve("password"), FollowingServer.PASSWORD));
        put("/w/a", "kept");
        copy.lbclient(copy.login("ada"), 9, "undo " + copy.lastChange("/w/a") + " --in-etcd --yes", Optional.empty());
        assertThat(copy.inEtcd("/w/")).isEqualTo("/w/a kept");
    }

    @Test
    void console_showsThePlan_andWritesExactlyThat() throws IOException {
        Browser.requireInstalled();
        put("/c/a", "old", "/c/b", "old");
        long before = copy.caughtUp();
        copy.etcdctl("del", "--prefix", "/c/");
        try (Browser browser = new Browser()) {
            ConsolePage page = new ConsolePage(browser, copy.server().page());
            page.open("browse");
            page.signIn("root", FollowingServer.PASSWORD);
            page.sees(".live-copy", "refuses to change them");
            browser.picture("etcd-copy");
            page.click("Undo revisions");
            page.type("input[name=revisions]", Long.toString(copy.lastChange("/c/a")));
            page.sees("dialog button:enabled", "Undo in etcd");
            page.click("Undo in etcd");
            page.sees("dialog button:enabled", "Write 2 keys to etcd");
            // The first digits of a revision are refused while it is typed.
            assertThat(new Inspection(browser).faults()).allMatch(it -> it.contains("/undo?revisions="));
            browser.picture("etcd-plan");
            put("/c/b", "theirs");
            page.click("Write 2 keys to etcd");
            page.sees("dialog .refused", "nothing was done");
            page.sees("dialog label.check", "Skip the keys");
            page.tick("input[name=skip-in-etcd]");
            confirm(page, "/c/a old /c/b theirs");

            page.open("browse?prefix=/c/&revert=1&at=r" + before);
            page.click("Undo in etcd");
            confirm(page, "/c/a old /c/b old");

            put("/c/a", "new");
            page.open("history?key=/c/a&at=r" + before);
            page.click("Undo in etcd");
            confirm(page, "/c/a old /c/b old");
        }
    }

    @Test
    void forgottenPrefix_isLeftOutByLbclientAndTheConsole(@TempDir Path directory) throws IOException {
        try (FollowingServer own = new FollowingServer(directory, "--retention-for=/f/jobs/=1h");
                Browser browser = new Browser()) {
            own.etcdctl("put", "/f/jobs/done", "old");
            own.etcdctl("put", "/f/setting", "old");
            long before = own.caughtUp();
            own.etcdctl("del", "--prefix", "/f/");
            own.etcdctl("put", "/f/jobs/open", "new");
            long deletion = own.lastChange("/f/setting");
            own.restartAfter(
                    data -> {
                        try (Store store = Store.open(data, StoreOptions.defaults())) {
                            store.trimTo(Key.of("/f/jobs/"), store.revision());
                            store.backup(directory.resolve("backup"));
                        }
                    },
                    "--follow-write");
            String expected = "/f/jobs/open new /f/setting old";
            String revert = "revert --prefix /f/ --rev " + before;
            for (String line :
                    List.of("undo " + deletion, revert, revert + " --backup " + directory.resolve("backup"))) {
                own.caughtUp();
                assertThat(own.lbclient(4, line + " --in-etcd --yes")).contains("/f/jobs/", "--skip-forgotten");
                assertThat(own.lbclient(0, line + " --in-etcd --yes --skip-forgotten"))
                        .contains("only in part");
                assertThat(own.inEtcd("/f/")).isEqualTo(expected);
                own.etcdctl("del", "/f/setting");
            }

            ConsolePage page = new ConsolePage(browser, own.server().page());
            page.open("storage");
            page.signIn("root", FollowingServer.PASSWORD);
            page.sees(".horizons", "/f/jobs/");
            browser.picture("horizons");
            page.open("browse?prefix=/f/&at=r" + before);
            page.sees(".left-out", "/f/jobs/");
            page.sees(".folder", "setting");
            browser.picture("left-out");
            page.click("Bring this folder back");
            page.sees("dialog .left-out", "only in part");
            page.click("Undo in etcd");
            page.sees("dialog button:enabled", "Write 1 key to etcd");
            page.click("Write 1 key to etcd");
            page.sees(".receipt", "Written to etcd: 1 key");
            assertThat(own.inEtcd("/f/")).isEqualTo(expected);
            page.open("browse?prefix=/f/&dialog=export&at=r" + before);
            page.sees("dialog", "--skip-forgotten");
            page.open("history?key=/f/jobs/open&at=r" + before);
            page.sees("main", "The store has forgotten this moment");
            page.open("watch?prefix=/f/&at=r" + before);
            page.sees("main", "setting");
            page.open("browse");
            page.click("Undo revisions");
            page.type("input[name=revisions]", Long.toString(deletion));
            page.sees("dialog .left-out", "only in part");
        }
    }

    private void confirm(ConsolePage page, String expected) throws IOException {
        page.sees("dialog button:enabled", "Write 1 key to etcd");
        page.click("Write 1 key to etcd");
        ConsolePage.soon(() -> assertThat(page.texts("dialog")).isEmpty());
        page.sees(".receipt", "Written to etcd: 1 key");
        assertThat(copy.inEtcd("/c/")).isEqualTo(expected);
    }

    @Test
    void protection_refusesOnlyWhatWouldEndTheRecording_untilTheFinish(@TempDir Path directory) throws IOException {
        int port = Ports.reserve(1).getFirst();
        try (FollowingServer own = new FollowingServer(directory, "--follow-prefix=/app/", "--etcd-port=" + port)) {
            long first = own.lastChange("/app/first");
            own.etcdctl("put", "/app/first", "second");
            own.etcdctl("put", "/app/leaked", "secret");
            own.etcdctl("del", "/app/leaked");
            long second = own.lastChange("/app/first");
            Path file = Files.writeString(directory.resolve("keys.properties"), "/app/x=1");
            for (String line : List.of(
                    "set /app/x 1",
                    "incr /app/n",
                    "del /app/first",
                    "del --all",
                    "del --prefix .longboat/",
                    "purge --prefix /",
                    "erase /app/first --rev " + second,
                    "undo " + second,
                    "undo " + second + " --prefix /",
                    "revert --all --at-rev " + first,
                    "import " + file)) {
                assertThat(own.lbclient(9, line)).contains(REFUSAL);
            }
            assertThatThrownBy(() -> own.client()
                            .commit(Transaction.of(Operation.put("mine", "1"), Operation.put("/app/x", "1"))))
                    .hasMessageContaining(REFUSAL);
            for (String verb : List.of("put", "del")) {
                assertThatThrownBy(() ->
                                own.etcdctlAt(port, "--user=root:" + FollowingServer.PASSWORD, verb, "/app/", "x"))
                        .hasMessageContaining("permission denied");
            }
            assertThat(own.lbclient(4, "undo " + second + " --in-etcd")).contains("--follow-write");

            long mine = own.client().put("mine", "1").revision();
            for (String line : List.of(
                    "undo " + mine,
                    "revert mine --at-rev " + mine,
                    "erase /app/first --rev " + first,
                    "purge /app/leaked",
                    "trim --all --keep 1")) {
                own.lbclient(0, line);
            }
            own.caughtUp();
            assertThat(own.lbclient(0, "get /app/first")).isEqualTo("second");

            own.etcdctl(
                    "put",
                    "/app/held",
                    "1",
                    "--lease=" + own.etcdctl("lease", "grant", "3600").split(" ", -1)[1]);
            own.lbclient(0, "import " + own.url() + " --prefix /app/ --finish");
            own.lbclient(0, "set /app/first mine");
            assertThat(own.lbclient(0, "get /app/first")).isEqualTo("mine");
        }
    }

    @Test
    void switchedStore_withoutItsCheckpoint_takesWrites(@TempDir Path directory) throws IOException {
        try (FollowingServer own = new FollowingServer(directory)) {
            own.lbclient(0, "import " + own.url() + " --finish");
            own.lbclient(0, "del .longboat/import/checkpoint");
            own.restart();

            own.lbclient(0, "set /app/first mine");
            assertThat(own.lbclient(0, "get /app/first")).isEqualTo("mine");
        }
    }

    @Test
    void backupOfANarrowerCopy_revertsOnlyItsOwnKeys(@TempDir Path directory) throws IOException {
        try (FollowingServer own = new FollowingServer(directory, "--follow-prefix=/app/")) {
            own.etcdctl("put", "/other", "stays");
            own.caughtUp();
            own.lbclient(0, "backup --to " + directory.resolve("backup"));
            own.etcdctl("del", "--prefix", "/app/");
            await().until(() -> own.client().get("/app/first").isEmpty());
            own.restart("--follow-prefix=/", "--follow-write");
            own.caughtUp();
            String revert = "revert --in-etcd --yes --backup " + directory.resolve("backup") + " --prefix /";

            assertThat(own.lbclient(4, revert)).contains("did not have all of etcd's keys");
            own.lbclient(0, revert + "app/");
            assertThat(own.inEtcd("/")).contains("/app/first first", "/other stays");
        }
    }

    @Test
    void keysBesideTheCopy_areWrittenHere_andCopiedOnesInEtcd(@TempDir Path directory) throws IOException {
        try (FollowingServer own = new FollowingServer(directory, "--follow-write", "--follow-prefix=/app/")) {
            long before = own.caughtUp();
            own.lbclient(0, "set mine 1");
            own.lbclient(3, "undo " + own.lastChange("mine") + " --in-etcd --yes");
            own.lbclient(4, "revert mine --in-etcd --yes --at-rev " + before);
            own.etcdctl("put", "/app/first", "second");
            assertThat(own.lbclient(0, "revert --all --in-etcd --yes --at-rev " + before))
                    .contains("all others are left alone");
            assertThat(own.inEtcd("/app/first") + " " + own.lbclient(0, "get mine"))
                    .isEqualTo("/app/first first 1");

            String undo = "undo " + own.lastChange("/app/first");
            assertThat(own.lbclientAnyway(undo + " --dry-run")).contains("Without --in-etcd");
            assertThat(own.lbclient(9, undo)).contains(REFUSAL);
        }
    }
}

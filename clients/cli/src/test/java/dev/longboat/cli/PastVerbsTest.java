package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.Transaction;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With the command line alone, a user can see the history of a key, go back to an earlier value,
/// and remove old versions (L1, L2). The tests run the program in this process against a real store
/// with the real doors.
@Tag("ci")
final class PastVerbsTest {
    private final ServedStore served;

    PastVerbsTest(@TempDir Path directory) throws IOException {
        served = new ServedStore(
                directory,
                StoreOptions.tiny().toBuilder()
                        .segmentBytes(4 << 20)
                        .frameBytesMax(1 << 20)
                        .build());
    }

    @AfterEach
    void close() throws InterruptedException {
        served.close();
    }

    /// Runs the program, which must succeed, and returns its standard output.
    private String told(String... arguments) {
        assertThat(served.lbclient(arguments)).describedAs(served.err()).isZero();
        return served.out();
    }

    private long set(String key, String value) {
        return Long.parseLong(told("set", key, value).strip());
    }

    @Test
    void history_listsVersionsAndDeletes_newestFirst() {
        long first = set("k", "one");
        long second = set("k", "two");
        told("del", "k");
        assertThat(told("history", "k", "-o", "table").lines())
                .hasSize(4)
                .anyMatch(line -> line.matches("k +" + (second + 1) + " +deleted .*"))
                .last()
                .asString()
                .matches("k +" + first + " +1 +3 +[\\d-]{10} [\\d:.]{12} +one");
        assertThat(told("history", "k", "--limit", "1", "-o", "ndjson")).contains("\"deleted\":true");
        assertThat(told("history", "k")).isEqualTo("k\nk\ttwo\nk\tone\n");
        assertThat(served.lbclient("history", "never")).isEqualTo(3);
    }

    @Test
    void authors_areShown_whereThereAreSome() {
        long first = set("k", "one");
        Operation put = Operation.put("k", "two");
        served.store().commit(Transaction.of(put).by("ada"));
        served.store().commit(Transaction.of(Operation.delete("k")).by("eva"));
        assertThat(told("history", "k", "-o", "table").replaceAll("[\\d-]{10} [\\d:.]{12}", "yyyy-mm-dd hh:mm:ss.mmm"))
                .isEqualTo("""
                        KEY  REVISION  VERSION  BYTES  WRITTEN                  BY   VALUE
                        k    %d         deleted  -      yyyy-mm-dd hh:mm:ss.mmm  eva
                        k    %d         2        3      yyyy-mm-dd hh:mm:ss.mmm  ada  two
                        k    %d         1        3      yyyy-mm-dd hh:mm:ss.mmm       one
                        """.formatted(first + 2, first + 1, first));
        assertThat(told("history", "k", "--by", "ada", "--limit", "1")).isEqualTo("k\ttwo\n");
        assertThat(served.lbclient("history", "k", "--by", "bob")).isEqualTo(3);
        assertThat(told("history", "k", "-o", "ndjson")).contains("\"author\":\"eva\"", "\"author\":\"ada\"");
        assertThat(told("diff", "k", "--at-rev", "" + first, "--with-rev", "" + (first + 1)))
                .contains("--- k  revision " + first + "\n", "+++ k  revision " + (first + 1) + " by ada\n");
        assertThat(told("watch", "k", "--from-rev", "" + first, "--count", "3", "-o", "table"))
                .contains("put      k  one", "put      by ada  k  two", "deleted  by eva  k\n");
    }

    @Test
    void diff_showsTheLinesThatChanged() {
        long first = set("conf", "a\nb\nc\n");
        long second = set("conf", "a\nB\nc\n");
        String changed = "--- conf  revision %d\n+++ conf  revision %d\n@@ -1,3 +1,3 @@\n a\n-b\n+B\n c\n"
                .formatted(first, second);
        assertThat(told("diff", "conf")).isEqualTo(changed);
        set("conf", "other");
        assertThat(told("diff", "conf", "--at-rev", "" + first, "--with-rev", "" + second))
                .isEqualTo(changed);
        assertThat(told("diff", "conf", "--at-rev", "" + first, "--with-rev", "" + first))
                .isEmpty();
        assertThat(told("diff", "conf", "-o", "json")).contains("\"from_revision\":" + second, "-B", "+other");
    }

    @Test
    void diff_ofWhatIsNotThere_andOfBytes_saysSo() {
        long first = set("k", "text");
        assertThat(told("diff", "k"))
                .startsWith("--- k  not there\n+++ k  revision " + first)
                .endsWith("+text\n\\ No newline at end of file\n");
        told("del", "k");
        assertThat(told("diff", "k")).startsWith("--- k  revision " + first + "\n+++ k  not there\n");
        assertThat(served.lbclient("diff", "never")).isEqualTo(3);
        told("set", "b", "\\x00\\xff\\x01", "-e");
        told("set", "b", "\\x00\\xfe", "-e");
        assertThat(told("diff", "b")).endsWith("3 bytes and 2 bytes, which differ from byte 1\n");
    }

    @Test
    void diff_tellsOfLineEnds_asDiffDoes() {
        set("k", "a\nb");
        set("k", "a\nb\n");
        assertThat(told("diff", "k")).endsWith("@@ -1,2 +1,2 @@\n a\n-b\n\\ No newline at end of file\n+b\n");
        set("k", "a\r\nb\r\n");
        assertThat(told("diff", "k")).endsWith("@@ -1,2 +1,2 @@\n-a\n-b\n+a\\r\n+b\\r\n");
        set("new", "x\n");
        assertThat(told("diff", "new")).endsWith("@@ -0,0 +1,1 @@\n+x\n");
        told("del", "new");
        assertThat(told("diff", "new")).endsWith("@@ -1,1 +0,0 @@\n-x\n");
    }

    @Test
    void diff_readsWhatWasThere_asLongAsThatCanBeRead() {
        set("k", "one\n");
        long other = set("other", "x");
        long second = set("k", "two\n");
        told("horizon", "" + other);
        assertThat(told("diff", "k")).endsWith("-one\n+two\n");
        told("horizon", "" + second);
        assertThat(served.lbclient("diff", "k")).isEqualTo(4);
        assertThat(served.err()).contains("has been forgotten");
    }

    /// A folder is deleted by mistake. The user finds out when, looks at what was there, brings it
    /// back, and can even take that back.
    @Test
    void deletedFolder_isFound_broughtBack_andThatIsUndone() {
        long then = 0;
        for (int i = 0; i < 6; i++) {
            then = set("conf/" + i, "x");
        }
        told("del", "conf/0", "conf/1", "conf/2", "conf/3", "conf/4", "conf/5");
        assertThat(told("timeline", "--large", "-o", "csv")).endsWith("," + (then + 1) + ",,conf/,0,6\n");
        assertThat(told("tree", "--depth", "1", "--rev", "" + then)).isEqualTo("0\tconf/\t\t6\t6\ttrue\n");

        assertThat(told("revert", "--prefix", "conf/", "--at-rev", "" + then, "--dry-run")
                        .lines())
                .hasSize(6)
                .allMatch(line -> line.matches("new\tconf/\\d\t\tx"));
        assertThat(told("revert", "--prefix", "conf/", "--at-rev", "" + then))
                .startsWith("revision=" + (then + 2) + "\n")
                .contains("keys_created=6\n");
        assertThat(told("range", "", "", "--count")).isEqualTo("6\n");

        set("conf/0", "y");
        assertThat(told("undo", "" + (then + 2), "--skip-conflicts")).isEqualTo("conf/0\n");
        assertThat(told("range", "", "", "--keys-only")).isEqualTo("conf/0\n");
    }

    @Test
    void revert_givesTheOldValueAgain_andKeepsTheVersionsBetween() {
        long first = set("k", "one");
        set("k", "two");
        assertThat(told("revert", "k", "--at-rev", "" + first, "--dry-run")).isEqualTo("changed\tk\ttwo\tone\n");
        assertThat(told("get", "k")).isEqualTo("two");
        told("revert", "k", "--at-rev", "" + first);
        assertThat(told("get", "k")).isEqualTo("one");
        assertThat(told("history", "k")).isEqualTo("k\tone\nk\ttwo\nk\tone\n");
    }

    @Test
    void revert_toATimeBeforeTheKey_deletesIt_andBringsTheDeletedBack() {
        long before = set("other", "x");
        long first = set("k", "one");
        told("revert", "k", "--at-rev", "" + before);
        assertThat(served.lbclient("get", "k")).isEqualTo(3);
        told("revert", "k", "--at-rev", "" + first);
        assertThat(told("get", "k")).isEqualTo("one");
        long now = Long.parseLong(told("set", "other", "y").strip());
        assertThat(told("revert", "k", "--at-rev", "" + now)).startsWith("to_revision=" + now + "\n");
        assertThat(served.err()).contains("nothing to do");
        assertThat(served.lbclient("revert", "k")).isEqualTo(2);
        assertThat(served.lbclient("revert", "never", "--at-rev", "" + now)).isEqualTo(3);
    }

    /// A colleague puts a new key into the folder while the user looks at the dry run.
    @Test
    void revert_asItsDryRunSays_leavesAFolderAlone_thatHasChangedSince() {
        long then = set("conf/a", "one");
        long seen = set("conf/a", "two");
        told("revert", "--prefix", "conf/", "--at-rev", "" + then, "--dry-run");
        String condition = "--if-unchanged-since";
        assertThat(served.err()).contains("--at-rev " + then + " " + condition + " " + seen);

        set("conf/new", "work");
        assertThat(served.lbclient("revert", "--prefix", "conf/", "--at-rev", "" + then, condition, "" + seen))
                .isEqualTo(5);

        assertThat(served.err()).contains("the key conf/new was changed at revision " + (seen + 1));
        assertThat(told("get", "conf/new")).isEqualTo("work");
        assertThat(told("get", "conf/a")).isEqualTo("two");
    }

    /// A script that undoes the undo finds no revision there, and not that of somebody else.
    @Test
    void undo_ofASpanWithinAPrefix_isShownFirst_andGoesBackAllSteps() {
        set("a/k", "good");
        long first = set("a/k", "bad");
        set("b/k", "stays");
        long last = set("a/k", "worse");
        String span = first + "-" + last;

        assertThat(told("undo", span, "--prefix", "a/", "--dry-run")).isEqualTo("changed\ta/k\tworse\tgood\n");
        assertThat(told("undo", span, "--prefix", "a/")).startsWith("revision=" + (last + 1));

        assertThat(told("range", "", "")).isEqualTo("a/k\tgood\nb/k\tstays\n");
    }

    @Test
    void undo_ofAValueThatWasThereBefore_namesNoRevision() {
        set("k", "same");
        long same = set("k", "same");
        set("other", "work");
        assertThat(told("undo", "" + same)).isEqualTo("keys_changed=0\nkeys_left=0\n");
        assertThat(served.err()).contains("nothing to do");
    }

    /// The key keeps its value, whether the old version was removed by a user or by the retention
    /// policy.
    @Test
    void revertToAVersionThatIsNotKept_isRefused_andNamesTheKey(@TempDir Path data)
            throws IOException, InterruptedException {
        long first = set("k", "one");
        set("k", "two");
        told("trim", "k");
        assertThat(served.lbclient("revert", "k", "--at-rev", "" + first)).isEqualTo(4);
        assertThat(served.err()).contains("the key k had then has been forgotten");
        assertThat(served.lbclient("diff", "k")).isEqualTo(4);
        assertThat(told("get", "k")).isEqualTo("two");

        ServedStore newest = new ServedStore(
                data,
                StoreOptions.tiny().toBuilder().retention(Retention.newest()).build());
        try {
            newest.lbclient("set", "k", "one");
            newest.lbclient("set", "k", "two");
            for (String[] past : new String[][] {
                {"get", "k", "--rev", "2"},
                {"history", "k", "--rev", "2"},
                {"range", "", "", "--rev", "2"},
                {"revert", "k", "--at-rev", "2"},
                {"undo", "3"},
                {"diff", "k"}
            }) {
                assertThat(newest.lbclient(past))
                        .describedAs("%s", List.of(past))
                        .isEqualTo(4);
                assertThat(newest.err()).contains("the key k had then has been forgotten", "(VERSION_FORGOTTEN)");
            }
            assertThat(newest.lbclient("get", "k")).isZero();
            assertThat(newest.out()).isEqualTo("two");
        } finally {
            newest.close();
        }
    }

    @Test
    void trimAndPurge_sayWhatTheyWouldDo_andDoIt() {
        set("a/1", "x");
        set("a/1", "y");
        set("a/2", "z");
        set("b", "z");
        assertThat(told("trim", "--prefix", "a/", "--dry-run")).startsWith("keys_that_would_change=1\n");
        assertThat(told("trim", "--prefix", "a/")).startsWith("keys_changed=1\n");
        assertThat(told("history", "a/1")).isEqualTo("a/1\ty\n");
        assertThat(told("purge", "--prefix", "a/", "--dry-run")).startsWith("keys_that_would_change=2\n");
        assertThat(told("purge", "--prefix", "a/")).startsWith("keys_changed=2\n");
        assertThat(told("range", "", "", "--keys-only")).isEqualTo("b\n");
        assertThat(served.lbclient("history", "a/1")).isEqualTo(3);
        assertThat(served.lbclient("purge")).isEqualTo(2);
    }

    @Test
    void timeBeforeTheHorizon_isRefused_andNothingIsReverted() {
        set("k", "old");
        told("horizon", Long.toString(set("k", "at the horizon")));
        set("k", "new");

        int code = served.lbclient("revert", "k", "--as-of", "2001-02-03");

        assertThat(told("get", "k")).isEqualTo("new");
        assertThat(code).isEqualTo(4);
        assertThat(served.lbclient("get", "k", "--as-of", "2001-02-03")).isEqualTo(4);
        assertThat(served.err()).contains("REVISION_TRIMMED");
    }

    @Test
    void trimWithAZero_isRefused_andForgetsNothing() {
        set("k", "old");
        set("k", "new");

        int code = served.lbclient("trim", "k", "--to-revision", "0");

        assertThat(told("history", "k")).isEqualTo("k\tnew\nk\told\n");
        assertThat(code).isEqualTo(2);
        assertThat(served.lbclient("trim", "k", "--keep", "0")).isEqualTo(2);
    }

    @Test
    void purgeOfAFolderAsOneKey_pointsToThePrefix() {
        set("f/a", "stays");

        assertThat(told("purge", "f/")).startsWith("keys_changed=0\n");
        assertThat(served.err()).contains("--prefix names all keys that begin with it");
    }

    @Test
    void purgeUpToAnEmptyKey_isRefused_andRemovesNothing() {
        set("k", "stays");

        int code = served.lbclient("purge", "--from", "a", "--to", "");

        assertThat(served.lbclient("exists", "k")).isZero();
        assertThat(code).isEqualTo(2);
    }

    @Test
    void purgeThatIsRefusedMidway_saysWhatItHasChanged_andIsTakenUp() {
        for (int i = 0; i < 1_500; i++) {
            served.store().put(Key.of("a/" + i), new byte[1]);
        }
        served.fullAfterSweepBatches(1);
        assertThat(served.lbclient("purge", "--prefix", "a/")).isEqualTo(5);
        assertThat(served.err()).contains("stopped midway: keys changed: 1024, the others were not");
        served.fullAfterSweepBatches(0);
        assertThat(served.lbclient("purge", "--prefix", "a/")).isEqualTo(5);
        assertThat(served.err()).contains("nothing was changed");
        served.fullAfterSweepBatches(9);
        assertThat(told("purge", "--prefix", "a/")).startsWith("keys_changed=476\n");
    }

    @Test
    void horizon_movesOn_andWhatLiesBeforeIsRefused() {
        long first = set("k", "one");
        long second = set("k", "two");
        assertThat(told("horizon", "" + second, "--dry-run")).contains("oldest_revision_would_be=" + second);
        assertThat(told("get", "k", "--at-rev", "" + first)).isEqualTo("one");
        assertThat(told("horizon", "" + second)).startsWith("oldest_revision=" + second);
        assertThat(served.lbclient("get", "k", "--at-rev", "" + first)).isEqualTo(4);
        assertThat(served.err()).contains("" + first, "" + second);
    }

    @Test
    void watch_tellsThePast_inEveryFormat() {
        long first = set("w/1", "one");
        told("del", "w/1");
        String[] formats = {"raw", "csv", "ndjson"};
        String[] said = {
            first + "\tput\tw/1\tone\n" + (first + 1) + "\tdeleted\tw/1\n",
            "event,at_revision,key,",
            "{\"event\":\"put\""
        };
        for (int i = 0; i < formats.length; i++) {
            assertThat(told("watch", "--prefix", "w/", "--from-rev", "1", "--count", "2", "-o", formats[i]))
                    .startsWith(said[i]);
        }
    }

    @Test
    void csv_isReadByOthers() {
        set("plain", "a,b");
        told("set", "quote", "say \"hi\"\nagain");
        told("set", "\\xff", "\\x00\\xff", "-e");
        String expected = """
            key,key_base64,revision,create_revision,version,ordinal,stamp_ms,value_bytes,value,value_base64,escaped
            plain,,R,R,1,1,T,3,"a,b",,
            quote,,R,R,1,1,T,14,"say ""hi""
            again",,
            "",/w==,R,R,1,1,T,2,,AP8=,
            """;
        assertThat(told("range", "", "", "-o", "csv")
                        .replaceAll(",1\\d{12},", ",T,")
                        .replaceAll(",\\d+,\\d+,1,1,", ",R,R,1,1,"))
                .isEqualTo(expected);
        assertThat(told("range", "", "", "--count", "-o", "csv")).isEqualTo("count\n3\n");
    }
}

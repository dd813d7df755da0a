package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.concurrent.ChangeScope;
import dev.longboat.proto.v1.LongboatGrpc;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What one command changes has a message and one number, the log finds it, and one undo takes it
/// back whole.
@Tag("ci")
final class ChangeVerbsTest {
    @AutoClose
    private final BackedUpStore it;

    ChangeVerbsTest(@TempDir Path directory) throws IOException {
        it = new BackedUpStore(directory);
    }

    private List<LogEntry> log() {
        return it.store.log(LogQuery.of(KeyRange.all())).entries();
    }

    private void fill(int keys) {
        IntStream.range(0, keys)
                .mapToObj(i -> Operation.put("f/%06d".formatted(i), "v"))
                .gather(Gatherers.windowFixed(5000))
                .forEach(it.store::putAll);
    }

    private long count() {
        return it.store.count(RangeQuery.prefix("f/"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set,f/a,2",
                "set,f/b,2,--if-absent",
                "set,f/long,-",
                "del,f/a",
                "del,f/a,f/b",
                "del,--prefix,f/",
                "purge,f/a,--keep-history",
                "incr,f/a",
                "ttl,f/a,1h",
                "txn,then set f/a 2",
                "import,-,--format,env,--prefix,f/",
                "import,-,--format,env,--prefix,f/,--replace",
                "undo,3",
                "revert,f/a,--rev,2"
            })
    void everyWrite_carriesItsMessageAndPerson(String line) {
        it.store.put("f/a", "0");
        it.store.put("f/a", "1");

        it.served.piping(("A=" + "x".repeat(2 << 20)).getBytes(StandardCharsets.UTF_8));
        assertThat(it.served.lbclient((line + ",-m,why not,--for,Ada L").split(",")))
                .as(it.served::err)
                .isZero();

        assertThat(log()).extracting(LogEntry::message).containsExactly("why not", "", "");
        assertThat(log().getFirst().onBehalfOf()).isEqualTo("Ada L");
    }

    @Test
    void commandThatStoresNoMessage_refusesOne_andSoDoesOneThatIsTooLong() {
        for (String line : List.of(
                "get a",
                "ttl a",
                "lease revoke 1",
                "queue list q",
                "undo 2 --in-etcd",
                "import etcd://127.0.0.1:1 --follow")) {
            it.run(2, line + " -m why");
        }
        assertThat(it.run(2, "set a 1 -m " + "é".repeat(513))).contains("1024 bytes");
        assertThat(it.store.revision()).isEqualTo(1);
    }

    @Test
    void lineOfAShell_hasItsOwnMessage() {
        it.served.piping("set a 1 -m 'the first'\nset a 2\n".getBytes(StandardCharsets.UTF_8));
        it.run(0, "shell");

        assertThat(log()).extracting(LogEntry::message).containsExactly("", "the first");
    }

    @Test
    void undo_ofATransfer_isWholeOrRefused() {
        it.store.commit(Transaction.of(Operation.put("a", "100"), Operation.put("b", "0")));
        it.store.commit(Transaction.of(Operation.put("a", "70"), Operation.put("b", "30")));
        it.store.commit(Transaction.of(Operation.put("b", "31")).by("eve"));

        for (String option : List.of("", " --dry-run", " -o table")) {
            assertThat(it.run(5, "undo 3" + option)).contains("b at revision 4 by eve", "--skip-conflicts");
        }
        assertThat(it.run(5, "undo 3 -o json"))
                .contains(
                        "\"keys_changed\":0",
                        "\"left_changed\":1",
                        "\"reason\":\"changed\",\"revision\":4,\"author\":\"eve\"");
        assertThat(it.values("")).isEqualTo(Map.of("a", "70", "b", "31"));

        it.run(0, "undo 3 --skip-conflicts");
        assertThat(it.values("")).isEqualTo(Map.of("a", "100", "b", "31"));
        it.run(5, "undo 3 --skip-conflicts");
    }

    @Test
    void undo_thatLeavesALockAndChangesNothing_failsAndSaysWhy() {
        long lease = it.store.grant(Duration.ofHours(1)).id();
        it.run(0, "set lock mine --lease " + lease);
        it.run(0, "del lock");

        assertThat(it.run(5, "undo " + it.store.revision())).contains("a lock or a lease: 1 (lock)");
    }

    @Test
    void commandsOfSeveralRevisions_areOneChangeEach() {
        String file = IntStream.range(0, 10_100).mapToObj(i -> "K" + i + "=v\n").collect(Collectors.joining());
        it.served.piping(file.getBytes(StandardCharsets.UTF_8));
        assertThat(it.run(0, "import - --format env --prefix f/"))
                .contains("change=2\n", "revisions=2-3\n", "lbclient undo 2\n");
        String keys = IntStream.range(0, 300).mapToObj(i -> "f/K" + i).collect(Collectors.joining(" "));
        assertThat(it.run(0, "del " + keys)).contains("lbclient undo 4\n");
        assertThat(it.run(0, "del --prefix f/")).contains("change=7\n", "lbclient undo 7\n");
        assertThat(log()).extracting(LogEntry::change).containsExactly(7L, 4L, 2L);

        it.run(0, "undo 7");
        assertThat(count()).isEqualTo(9800);
        it.run(0, "undo 4");
        assertThat(count()).isEqualTo(10_100);
        it.run(0, "undo 2");
        assertThat(count()).isZero();
    }

    @Test
    void deleteThatStopsHalfway_namesWhatUndoesIt() {
        fill(3000);
        it.served.fullAfterSweepBatches(2);

        assertThat(it.run(5, "del --prefix f/")).contains("stopped midway", "lbclient undo 3\n");

        it.run(0, "undo 3");
        assertThat(count()).isEqualTo(3000);
    }

    @Test
    void largeUndo_saysHowToGoOn_afterAFailureAndAfterALateConflict() {
        fill(65_000);
        long deletion = it.store.revision() + 1;
        it.run(0, "del --prefix f/");
        long first = it.store.revision() + 1;

        it.served.fullAfter(LongboatGrpc.getUndoBatchMethod(), 1);
        assertThat(it.run(5, "undo " + deletion))
                .contains("several revisions", "run it again", "lbclient undo " + first + "\n");

        it.served.fullAfter(LongboatGrpc.getUndoBatchMethod(), Integer.MAX_VALUE);
        it.served.before(
                LongboatGrpc.getUndoBatchMethod(),
                () -> it.served.before(LongboatGrpc.getUndoBatchMethod(), () -> it.store.put("f/064999", "theirs")));
        assertThat(it.run(5, "undo " + deletion))
                .contains("f/064999", "stopped midway", "--skip-conflicts", "lbclient undo " + first + "\n");

        it.run(0, "undo " + deletion + " --skip-conflicts");
        assertThat(count()).isEqualTo(65_000);
        it.run(0, "undo " + first);
        assertThat(it.values("f/")).isEqualTo(Map.of("064999", "theirs"));
    }

    @Test
    void log_goesOnWhereItsPageHasEnded_alsoWithinALongChange() {
        try (ChangeScope _ = it.store.change("long")) {
            it.store.put("f/a", "1");
            for (String person : List.of("ada", "bob", "ada")) {
                it.store.commit(Transaction.of(Operation.put("f/b", "1")).noting(Note.NONE.forPerson(person)));
            }
            it.store.put("f/c", "1");
        }

        assertThat(it.run(0, "history --prefix f/ --limit 2")).startsWith("5\t").endsWith("add --before 4 --rev 6\n");
        assertThat(it.run(0, "history --prefix f/ --before 4 --rev 6 -o ndjson"))
                .hasLineCount(2)
                .contains("\"change\":2,\"last_revision\":6", "\"added\":2");
        assertThat(it.run(0, "history --all --by ada --limit 1"))
                .startsWith("5\t")
                .endsWith("add --before 5 --rev 6\n");
        it.run(3, "history --prefix none/");
    }

    @Test
    void historyOfAKey_hasTheMessageOfEachVersion_alsoInABackup() {
        try (ChangeScope _ = it.store.change("twice")) {
            it.store.put("a", "1");
            it.store.commit(Transaction.of(Operation.put("a", "2")).noting(Note.of("between")));
            it.store.put("a", "3");
        }
        it.run(0, "del a -m gone");
        it.backUp();

        for (String source : List.of("", " --backup BACKUP")) {
            assertThat(it.run(0, "history a -o table" + source))
                    .containsSubsequence("MESSAGE", "gone", "twice", "between", "twice");
            assertThat(it.run(0, "history --all -o table" + source)).containsSubsequence("gone", "between", "twice");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"history a", "history --all"})
    void textOfAUser_staysText_untilItIsErased(String history) {
        it.run(0, "set a 1 -m =1+1\033[2J\nx --for @ada");

        assertThat(it.run(0, history + " -o table")).hasLineCount(2).doesNotContain("\033");
        assertThat(it.run(0, history + " -o csv")).contains("'=1+1", "'@ada");
        assertThat(it.run(0, history + " -o json")).contains("\"message\":\"=1+1\\u001B[2J\\nx\"");

        it.run(0, "erase --message-of 2");
        assertThat(it.run(0, history + " -o json")).doesNotContain("1+1", "ada");
        it.run(3, "erase --message-of 2");
    }

    @Test
    void diff_listsWhatAChangeOrASpanHasDone_inEveryFormat() {
        it.store.commit(Transaction.of(Operation.put("f/a", "1"), Operation.put("f/b", "1")));
        it.store.commit(Transaction.of(Operation.put("f/a", "2"), Operation.delete("f/b"), Operation.put("g", "1")));
        it.store.put(Key.of("f/c"), Value.wrap(new byte[] {-1}));

        assertThat(it.run(0, "diff --change 3")).isEqualTo("changed\tf/a\t1\t2\ndeleted\tf/b\t1\t\nadded\tg\t\t1\n");
        assertThat(it.run(0, "diff --prefix f/ --rev 2 --with-rev 3 --keys-only"))
                .isEqualTo("changed\tf/a\ndeleted\tf/b\n");
        assertThat(it.run(0, "diff --prefix f/ --rev 3 -o json"))
                .isEqualTo("[\n{\"change\":\"added\",\"key\":\"f/c\",\"after_base64\":\"/w==\"}\n]\n");
        assertThat(it.run(0, "diff --prefix f/ --rev 3 --until 0s -o csv"))
                .contains("after_base64", "added,f/c,,,,,/w==");
        assertThat(it.run(0, "diff --all --rev 4 -o json")).isEqualTo("[]\n");
        it.run(2, "diff --prefix f/");
        fill(2500);
        assertThat(it.run(0, "diff --prefix f/ --rev 4 -o json")).hasLineCount(2502);
    }
}

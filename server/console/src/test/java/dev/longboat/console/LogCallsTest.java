package dev.longboat.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.access.DeniedException;
import dev.longboat.access.Grant;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.engine.StoreOptions;
import io.grpc.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An accident is found in the log, and taken back whole.
final class LogCallsTest {
    private final OpenConsole console;
    private final Caller curl;

    LogCallsTest(@TempDir Path directory) {
        console = new OpenConsole(directory, StoreOptions.defaults().withMemoryBytes(32 << 20));
        curl = console.anybody();
    }

    @AfterEach
    void close() {
        console.close();
    }

    private String valueOf(String key) {
        return console.store.get(key).map(it -> it.value().text()).orElse("missing");
    }

    /// Returns a field of every row of every page.
    private List<String> all(String path, String rows, String field, Object... question) {
        List<String> found = new ArrayList<>();
        String from = "";
        do {
            List<Object> asked = new ArrayList<>(List.of(question));
            asked.addAll(List.of("from", from));
            Told page = curl.get(path, asked.toArray());
            page.document().path(rows).forEach(row -> found.add(row.path(field).asString("")));
            from = page.at("/next");
        } while (!from.isEmpty());
        return found;
    }

    @Test
    void everyWrite_carriesItsMessageAndItsPerson() {
        long first = curl.send("PUT", "/value", "key", "a/1", "value", "1", "message", "put", "on_behalf_of", "eva")
                .number("/revision");
        curl.upload("PUT", "/value/raw", "2", "key", "a/2", "message", "raw put");
        curl.send("DELETE", "/value", "key", "a/1", "message", "delete");
        curl.upload("DELETE", "/value/raw", "", "key", "a/2", "message", "raw delete");
        curl.transact("{'message': 'both', 'then': [{'op': 'put', 'key': 'a/3', 'value': '3'},"
                + " {'op': 'get', 'key': 'a/3'}], 'on_behalf_of': 'bob'}");
        curl.upload("POST", "/import", "B=1", "prefix", "a/", "message", "import");
        curl.upload("POST", "/import", "C=1", "prefix", "a/", "replace", true, "message", "replace");
        long reverted = curl.send("POST", "/revert", "prefix", "a/", "at", "r" + first, "message", "revert")
                .number("/change");
        curl.send("POST", "/undo", "change", reverted, "message", "undo");
        curl.send("DELETE", "/folder", "prefix", "a/", "message", "folder");

        assertThat(String.join(",", all("/log", "changes", "message", "prefix", "a/", "limit", 3)))
                .isEqualTo("folder,undo,revert,replace,import,both,raw delete,delete,raw put,put");
        assertThat(all("/log", "changes", "on_behalf_of", "prefix", "a/"))
                .filteredOn(name -> !name.isEmpty())
                .containsExactly("bob", "eva");
        Told log = curl.get("/log", "prefix", "a/");
        assertThat(log.number("/changes/1/undoes")).isEqualTo(reverted);
        assertThat(log.number("/changes/2/reverts_to")).isEqualTo(first);
        assertThat(all("/log", "changes", "message", "at", "r" + first)).containsExactly("put");
    }

    @Test
    void badQuestion_isRefused_andWritesNothing() {
        long before = console.putMany("a/", 1);

        assertThatThrownBy(() -> curl.send("PUT", "/value", "key", "k", "value", "", "message", "é".repeat(513)))
                .hasMessageContaining("at most 1024 bytes");
        assertThatThrownBy(() -> curl.transact("{'message': {}, 'then': []}")).hasMessageContaining("must be a text");
        assertThatThrownBy(() -> curl.send("DELETE", "/folder", "prefix", "")).hasMessageContaining("all=true");
        assertThatThrownBy(() -> curl.get("/log", "from", "x")).hasMessageContaining("the next of the page before");
        assertThatThrownBy(() -> curl.get("/diff", "change", 2, "since", "r1")).hasMessageContaining("either");
        assertThat(console.store.revision()).isEqualTo(before);
    }

    @Test
    void undoOfHalfATransfer_isRefusedWithKeysAndAuthors_unlessConflictsAreSkipped() {
        console.store.commit(Transaction.of(Operation.put("a", "100"), Operation.put("b", "0")));
        long transfer = console.store
                .commit(Transaction.of(Operation.put("a", "70"), Operation.put("b", "30")))
                .revision();
        console.store.commit(Transaction.of(Operation.put("b", "31")).by("eva"));

        Told plan = curl.get("/undo", "revisions", transfer);
        assertThat(plan.number("/conflicts")).isEqualTo(1);
        assertThat(plan.at("/left_alone/keys/0/by")).isEqualTo("eva");
        assertThatThrownBy(() -> curl.send("POST", "/undo", "revision", transfer))
                .satisfies(thrown -> {
                    Failure failure = Failures.ofWrite(thrown);
                    assertThat(failure.code()).isEqualTo(Status.Code.ABORTED);
                    assertThat(failure.message()).containsPattern("b.* was changed by eva");
                });
        assertThat(valueOf("a")).isEqualTo("70");

        Told done = curl.send("POST", "/undo", "change", transfer, "skip_conflicts", true);
        assertThat(List.of(done.at("/keys"), done.at("/left_alone/changed"), valueOf("a"), valueOf("b")))
                .containsExactly("1", "1", "100", "31");
    }

    @Test
    void folderOfSeveralRevisions_isOneChange_whoseReceiptSaysWhatDidNotReturn() {
        console.putMany("f/", 2500);
        console.store.put("f/session", "on", Duration.ofHours(1));
        long lease = curl.send("POST", "/lease", "ttl", "1h").number("/lease");
        long full = curl.send("PUT", "/value", "key", "f/lock", "value", "", "lease", lease)
                .number("/revision");

        Told deleted = curl.send("DELETE", "/folder", "prefix", "f/");

        long change = deleted.number("/change");
        assertThat(deleted.number("/keys")).isEqualTo(2502);
        assertThat(deleted.number("/revision")).isGreaterThan(change);
        assertThat(curl.get("/log", "prefix", "f/").number("/changes/0/deleted"))
                .isEqualTo(2502);
        assertThat(curl.get("/log/last", "prefix", "f/").number("/before")).isEqualTo(full);
        assertThat(all("/diff", "items", "key", "change", change, "limit", 1000))
                .hasSize(2502)
                .doesNotHaveDuplicates();
        assertThat(curl.send("DELETE", "/folder", "prefix", "f/").at("/change")).isEmpty();

        Told back = curl.send("POST", "/undo", "change", change);
        assertThat(back.number("/keys")).isEqualTo(2501);
        assertThat(back.at("/left_alone/keys")).isEqualTo("[{\"key\":\"f/lock\",\"reason\":\"leased\"}]");
        assertThat(console.store.get("f/session").orElseThrow().version().lease())
                .isNotZero();
    }

    @Test
    void diff_listsWhatDiffersBetweenTwoMoments_andItsPagesStayAtOneRevision() {
        long then = console.putMany("d/", 3);
        console.store.commit(
                Transaction.of(Operation.delete("d/0"), Operation.put("d/2", "w"), Operation.put("d/3", "")));

        assertThat(all("/diff", "items", "kind", "prefix", "d/", "since", "r" + then, "limit", 1))
                .containsExactly("deleted", "changed", "created");
        String next = curl.get("/diff", "since", "r" + then, "limit", 1).at("/next");
        console.store.put("d/2", "later");
        Told second = curl.get("/diff", "since", "r" + then, "from", next);
        assertThat(second.at("/items/0/before/value") + second.at("/items/0/after/value"))
                .isEqualTo("vw");
    }

    /// @param batches how many keys each delete takes, from the first keys on
    @ParameterizedTest
    @CsvSource({"128 128 44, 300", "200 300, 300", "200 128 128 44, 300", "100 150 50, 300", "9 1 1 1 1 1, 5"})
    void last_reachesBeforeAllBatchesOfADelete_andNotFurther(String batches, long keys) {
        console.putMany("f/", 500);
        int next = 0;
        for (String batch : batches.split(" ", -1)) {
            int first = next;
            next += Integer.parseInt(batch);
            console.store.commit(Transaction.of(IntStream.range(first, next)
                    .mapToObj(i -> Operation.delete("f/" + i))
                    .toArray(Operation[]::new)));
        }

        Told last = curl.get("/log/last", "prefix", "f/");

        assertThat(last.number("/last/deleted")).isEqualTo(keys);
        assertThat(curl.get("/revert", "prefix", "f/", "at", "r" + last.at("/before"))
                        .number("/created"))
                .isEqualTo(keys);
    }

    @Test
    void userOfOnePrefix_seesAndUndoesOnlyThatPart_andErasesNothing() {
        Caller root = console.root();
        console.access.putRole(
                root.principal(), new Role("dev", List.of(new Grant(Right.WRITE, KeyRange.prefix("a/")))));
        Caller bob = console.user(root.principal(), "bob", "dev");
        root.send("PUT", "/value", "key", "b/1", "value", "1", "message", "secret");
        long both = root.transact("{'message': 'both', 'then': [{'op': 'put', 'key': 'a/1', 'value': '1'},"
                        + " {'op': 'put', 'key': 'b/2', 'value': '1'}]}")
                .number("/revision");

        Told log = bob.get("/log");
        assertThat(log.document().findValuesAsString("message")).containsExactly("both");
        assertThat(log.at("/changes/0/by") + log.at("/changes/0/added")).isEqualTo("root1");
        assertThat(bob.get("/diff", "change", both).document().findValuesAsString("key"))
                .containsOnly("a/1");
        assertThatThrownBy(() -> bob.get("/log", "prefix", "b/")).isInstanceOf(DeniedException.class);
        assertThatThrownBy(() -> bob.send("POST", "/undo", "change", both)).isInstanceOf(DeniedException.class);
        assertThatThrownBy(() -> bob.send("DELETE", "/folder", "all", true)).isInstanceOf(DeniedException.class);
        assertThatThrownBy(() -> bob.send("DELETE", "/log/message", "change", both))
                .isInstanceOf(DeniedException.class);

        long deleted = bob.send("DELETE", "/folder", "prefix", "a/", "on_behalf_of", "root")
                .number("/change");
        assertThat(bob.get("/log").at("/changes/0/by")).isEqualTo("bob");
        assertThat(bob.send("POST", "/undo", "change", deleted).number("/keys")).isEqualTo(1);
    }

    @Test
    void erasedMessage_leavesTheLog_alsoOfSomebodyWhoHasAskedBefore() {
        long change = curl.send("PUT", "/value", "key", "k", "value", "", "message", "oops", "on_behalf_of", "eva")
                .number("/revision");
        String tag = curl.get("/log").header("ETag");

        assertThat(curl.send("DELETE", "/log/message", "change", change).at("/erased"))
                .isEqualTo("true");

        Told log = curl.with("if-none-match", tag).get("/log");
        assertThat(log.status()).isEqualTo(200);
        assertThat(log.at("/changes")).contains("\"change\":" + change).doesNotContain("oops", "eva");
    }

    @Test
    void revisionWithAThousandsComma_isRefused() {
        console.putMany("a/", 1);
        console.store.advanceRevision(2500);

        for (String typed : List.of("2,008", "2,108", "1-2,008")) {
            assertThatThrownBy(() -> curl.send("POST", "/undo", "revisions", typed))
                    .hasMessageContaining("ambiguous");
        }
        assertThat(valueOf("a/0")).isEqualTo("v");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"14.03", "1403", "10.0.0.1", "2026-02-31", "25:99", "6M", "r0", "2999-01-01", "2025-10-26 02:30"
            })
    void momentThatIsAmbiguousOrWrong_isNone(String typed) {
        assertThat(curl.get("/moment/parse", "text", typed, "zone", "Europe/Madrid")
                        .at("/at"))
                .isEmpty();
    }

    @Test
    void moment_isReadInTheUsersZone() {
        Instant before = Instant.parse(parsed("90m"));

        assertThat(Instant.parse(parsed("1.5h"))).isBetween(before, Instant.parse(parsed("90m")));
        assertThat(parsed("2025-07-01 14:03")).isEqualTo("2025-07-01T12:03:00Z");
        assertThat(parsed(" R48210 ")).isEqualTo("r48210");
    }

    private String parsed(String typed) {
        return curl.get("/moment/parse", "text", typed, "zone", "Europe/Madrid").at("/at");
    }
}

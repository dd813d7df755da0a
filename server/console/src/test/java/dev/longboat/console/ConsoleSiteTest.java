package dev.longboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Failures;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.SimClock;
import dev.longboat.web.Turns;
import dev.longboat.web.WebThreads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Uses the API of the console as its page does, on a server without users.
final class ConsoleSiteTest {
    private final OpenConsole console;
    private final Caller page;

    ConsoleSiteTest(@TempDir Path directory) {
        console = new OpenConsole(directory, StoreOptions.defaults().withMemoryBytes(32 << 20));
        page = console.anybody();
    }

    @AfterEach
    void close() {
        console.close();
    }

    /// Fills a folder, changes it, and deletes it.
    ///
    /// @return a moment at which it was whole
    private String deletedFolder() {
        console.store.put("config/checkout/currency", "EUR");
        console.store.put("config/checkout/limit", "250");
        String then = "r" + console.store.revision();
        console.store.put("config/checkout/limit", "300");
        console.store.commit(Transaction.of(new Operation.Delete(KeyRange.prefix("config/checkout/"))));
        return then;
    }

    @Test
    void deletedFolder_comesBackInOneRevision_andThatCanBeUndone() {
        String then = deletedFolder();
        Told past = page.get("/entries", "prefix", "config/checkout/", "at", then);
        assertThat(past.at("/keys")).isEqualTo("2");
        assertThat(past.at("/rows/1/value")).isEqualTo("250");
        assertThat(past.at("/rows/1/since")).isEqualTo("deleted");
        assertThat(page.get("/tree", "at", then, "open", "config/").at("/rows/1/prefix"))
                .isEqualTo("config/checkout/");

        Told plan = page.get("/revert", "prefix", "config/checkout/", "at", then);
        assertThat(plan.at("/created")).isEqualTo("2");
        assertThat(plan.at("/items/1/after/value")).isEqualTo("250");
        Told done = page.send(
                "POST",
                "/revert",
                "prefix",
                "config/checkout/",
                "at",
                then,
                "unchanged_since",
                plan.at("/at_revision"));
        assertThat(done.number("/revision")).isEqualTo(console.store.revision());
        assertThat(page.get("/value", "key", "config/checkout/limit").at("/value"))
                .isEqualTo("250");

        Told undone = page.send("POST", "/undo", "revision", done.at("/revision"));
        assertThat(undone.at("/keys")).isEqualTo("2");
        assertThat(page.get("/entries", "prefix", "config/").at("/keys")).isEqualTo("0");
    }

    /// Tests invariant I5.
    @Test
    void whoeverChangesNothing_isToldNoRevisionThatHeCouldUndo() {
        String then = deletedFolder();
        long reverted =
                page.send("POST", "/revert", "prefix", "config/", "at", then).number("/revision");
        assertThat(page.send("POST", "/revert", "prefix", "config/", "at", then).at(""))
                .contains("\"keys\":0")
                .doesNotContain("revision");
        console.store.put("config/checkout/currency", "NOK");
        console.store.put("config/checkout/limit", "1");
        Told undone = page.send("POST", "/undo", "revision", reverted, "skip_conflicts", true);
        assertThat(undone.at("/revision")).isEmpty();
        assertThat(undone.at("/left_keys"))
                .isEqualTo("[{\"key\":\"config/checkout/currency\"},{\"key\":\"config/checkout/limit\"}]");
        assertThat(page.send("DELETE", "/value", "key", "nowhere").status()).isEqualTo(404);
    }

    @Test
    void revert_doesWhatItsPreviewHasShown_orNothing() {
        String then = deletedFolder();
        Told plan = page.get("/revert", "prefix", "config/", "at", then);
        console.store.put("config/elsewhere", "meanwhile");
        assertThat(refused(() -> page.send(
                        "POST",
                        "/revert",
                        "prefix",
                        "config/",
                        "at",
                        then,
                        "unchanged_since",
                        plan.at("/at_revision"))))
                .isEqualTo("CONFLICT");
        assertThat(page.get("/entries", "prefix", "config/").at("/keys")).isEqualTo("1");
        Told anew = page.get("/revert", "prefix", "config/", "at", then);
        assertThat(anew.at("/deleted")).isEqualTo("1");
        page.send("POST", "/revert", "prefix", "config/", "at", then, "unchanged_since", anew.at("/at_revision"));
        assertThat(page.get("/entries", "prefix", "config/").at("/keys")).isEqualTo("2");
    }

    /// Somebody corrects what a service has written about itself.
    @Test
    void editedKey_staysOnItsLease() {
        Key key = Key.of("services/mail");
        console.store.commit(Transaction.of(new Operation.Put(key, NewValue.of("old".getBytes(UTF_8)), 7, 60_000)));
        Told found = page.get("/value", "key", "services/mail");
        String lease = found.at("/lease");
        page.send("PUT", "/value", "key", "services/mail", "value", "new", "lease", lease);
        assertThat(console.store.get(key).orElseThrow().version().lease()).isEqualTo(7);
    }

    static List<byte[]> strangeBytes() {
        byte[] long60k = new byte[60_000];
        Arrays.fill(long60k, (byte) '/');
        return List.of(
                "with a space, a comma & 100%+".getBytes(UTF_8),
                "nul\0byte".getBytes(UTF_8),
                "<script>alert(1)</script>".getBytes(UTF_8),
                "🦊/clé/\u2028".getBytes(UTF_8),
                "\"\\\n".getBytes(UTF_8),
                new byte[] {(byte) 0xff, 0, (byte) 0xc3},
                long60k);
    }

    /// Tests invariant I2.
    @ParameterizedTest
    @MethodSource("strangeBytes")
    @Tag("ci")
    void everyKeyAndValue_comesBackAsItWas(byte[] bytes) {
        String base64 = Base64.getEncoder().encodeToString(bytes);
        page.send("PUT", "/value", "key_base64", base64, "value_base64", base64);
        assertThat(console.store.get(Key.of(bytes)).orElseThrow().value().bytes())
                .isEqualTo(bytes);
        assertThat(page.get("/value/raw", "key_base64", base64).body()).isEqualTo(bytes);

        Told found = page.get("/value", "key_base64", base64);
        assertThat(bytes(found, "/key")).isEqualTo(bytes);
        assertThat(bytes(found, "/value")).isEqualTo(bytes);
        assertThat(bytes(page.get("/entries"), "/rows/0/key")).isEqualTo(bytes);
    }

    /// Returns a key or a value, in whichever form it is told.
    private static byte[] bytes(Told told, String place) {
        String encoded = told.at(place + "_base64");
        return encoded.isEmpty()
                ? told.at(place).getBytes(UTF_8)
                : Base64.getDecoder().decode(encoded);
    }

    /// Tests invariant I2.
    @Test
    void halfACharacter_isRefusedAndNotReplaced() {
        byte[] body = "{\"key\": \"a\", \"value\": \"\\ud83e\"}".getBytes(UTF_8);
        assertThat(refused(() -> page.send("PUT", "/value", body))).isEqualTo("MESSAGE_MALFORMED");
        assertThat(console.store.get("a")).isEmpty();
    }

    @Test
    void revertWithAnEmptyCondition_isRefused() {
        page.send("PUT", "/value", "key", "a", "value", "1");

        assertThat(refused(() -> page.send("POST", "/revert", "key", "a", "at", "r1", "unchanged_since", "")))
                .isEqualTo("MESSAGE_MALFORMED");
    }

    @Test
    void twoPeopleWhoEditOneKey_theSecondIsTold_andNothingIsLost() {
        String seen = page.send("PUT", "/value", "key", "a", "value", "1", "if_revision", 0)
                .at("/revision");
        page.send("PUT", "/value", "key", "a", "value", "ada's", "if_revision", seen);
        assertThat(refused(() -> page.send("PUT", "/value", "key", "a", "value", "eva's", "if_revision", seen)))
                .isEqualTo("CONFLICT");
        assertThat(refused(() -> page.send("DELETE", "/value", "key", "a", "if_revision", seen)))
                .isEqualTo("CONFLICT");
        assertThat(refused(() -> page.send("PUT", "/value", "key", "a", "value", "new", "if_revision", 0)))
                .isEqualTo("CONFLICT");
        assertThat(page.get("/value", "key", "a").at("/value")).isEqualTo("ada's");
    }

    @Test
    void momentBeforeTheHorizon_isRefusedAsARevision_andAsATime() {
        for (int i = 0; i < 5; i++) {
            console.store.put("a", String.valueOf(i));
        }
        console.store.trimTo(4);
        assertThat(refused(() -> page.get("/entries", "at", "r3"))).isEqualTo("REVISION_TRIMMED");
        assertThat(refused(() -> page.get("/entries", "at", "r99"))).isEqualTo("REVISION_FUTURE");
        assertThat(refused(() -> page.get("/moment", "at", "2001-02-03T04:05:06Z")))
                .isEqualTo("REVISION_TRIMMED");
        assertThat(page.get("/moment").at("/oldest")).isEqualTo("4");
        assertThat(page.get("/moment", "at", "r4", "step", "next", "key", "a").at("/revision"))
                .isEqualTo("5");
    }

    @Test
    void moment_tellsTheSecondInWhichItWasCommitted() {
        long stamp = console.store.put("a", "1").stampMs();
        assertThat(page.get("/moment").number("/stamp_ms")).isEqualTo(stamp - stamp % 1000);
    }

    @Test
    @Tag("ci")
    void presentMoment_isTheNewest_whileOthersWrite() {
        CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 1000; i++) {
                console.store.put("a", "1");
            }
        });
        while (!writing.isDone()) {
            Told now = page.get("/moment");
            assertThat(now.number("/newest")).isEqualTo(now.number("/revision"));
        }
    }

    @Test
    void folderOfManyKeys_isReadPageByPage() {
        List<Operation> puts = new ArrayList<>();
        for (int i = 1000; i < 1450; i++) {
            puts.add(Operation.put("many/" + i, "v"));
        }
        console.store.commit(new Transaction(List.of(), puts, List.of()));
        Told page1 = page.get("/entries", "prefix", "many/");
        Told page2 = page.get("/entries", "prefix", "many/", "from", page1.at("/next"));
        Told page3 = page.get("/entries", "prefix", "many/", "from", page2.at("/next"));
        assertThat(page1.at("/keys")).isEqualTo("450");
        assertThat(List.of(page1.at("/rows/0/key"), page2.at("/rows/0/key"), page3.at("/rows/49/key")))
                .containsExactly("many/1000", "many/1200", "many/1449");
        assertThat(page3.at("/next")).isEmpty();
        assertThat(page.get("/entries", "search", "y/1399").at("/rows/0/key")).isEqualTo("many/1399");
    }

    /// Puts thirty keys of 60,000 bytes, each of which takes six in JSON.
    private void fillWithLongKeys() {
        for (int i = 10; i < 40; i++) {
            console.store.put(i + "\0".repeat(60_000), "v");
        }
    }

    /// Tests invariant I6.
    @Test
    @Tag("ci")
    void answers_stayShort_howeverLongTheKeysAre() {
        String then = "r" + console.store.revision();
        fillWithLongKeys();
        String key = "\0".repeat(60_000);
        for (int i = 0; i < 100; i++) {
            console.store.put(key, "\0".repeat(8000));
        }
        console.store.put("value", "\0".repeat(1 << 20));
        Told history = page.get("/history", "key", key, "limit", 1000);
        assertThat(history.at("/more")).isEqualTo("true");
        Told preview = page.get("/revert", "prefix", "", "at", then);
        assertThat(preview.at("/deleted")).isEqualTo("32");
        for (Told answer : List.of(
                history, preview, page.get("/tree"), page.get("/entries"), page.get("/value", "key", "value"))) {
            assertThat(answer.body()).hasSizeBetween(1, Turns.ANSWER_BYTES_MAX);
        }
    }

    /// A page ends early, and the next one begins where it has ended.
    @Test
    void veryLongKeys_areEachOnOnePage() {
        fillWithLongKeys();
        Told entries = page.get("/entries");
        List<String> seen = new ArrayList<>(beginnings(entries));
        while (!entries.at("/next").isEmpty()) {
            entries = page.get("/entries", "from", entries.at("/next"));
            seen.addAll(beginnings(entries));
        }
        assertThat(seen)
                .isEqualTo(IntStream.range(10, 40).mapToObj(String::valueOf).toList());
    }

    private static List<String> beginnings(Told entries) {
        return entries.document()
                .at("/rows")
                .valueStream()
                .map(row -> row.path("key").asString("").substring(0, 2))
                .toList();
    }

    @Test
    void treeWithVeryManyOpenFolders_isRefused() {
        String folders = "a/,".repeat(FolderCalls.OPEN_MAX);
        assertThat(page.get("/tree", "open", folders.substring(0, folders.length() - 1))
                        .status())
                .isEqualTo(200);
        assertThat(refused(() -> page.get("/tree", "open", folders + "b/"))).isEqualTo("MESSAGE_MALFORMED");
    }

    @Test
    void rowsOfATreeThatAreNotSeen_haveOnlyTheirNames() {
        for (String key : List.of("a/1", "b/1", "b/c/1", "b/c/2", "d/1", "e")) {
            console.store.commit(Transaction.of(Operation.put(key, "v")));
        }
        Told tree = page.get("/tree", "open", "b/", "seen_from", 2, "seen_to", 4);
        assertThat(Told.JSON.readTree(tree.body()).path("rows")).isEqualTo(Told.JSON.readTree("""
                [{"prefix": "a/", "depth": 0},
                 {"prefix": "b/", "depth": 0},
                 {"key": "b/1", "differs": 0, "depth": 1},
                 {"prefix": "b/c/", "keys": 2, "differs": 0, "depth": 1},
                 {"prefix": "d/", "depth": 0},
                 {"key": "e", "depth": 0}]
                """));
        assertThat(refused(() -> page.get("/tree", "seen_from", 2, "seen_to", 1)))
                .isEqualTo("NUMBER_OUT_OF_RANGE");
    }

    @Test
    void countsOfManyKeys_areEstimated_andExactForWhoAsks() {
        for (int version = 0; version < 3; version++) {
            List<Operation> puts = new ArrayList<>();
            for (int i = 1000; i < 2000; i++) {
                puts.add(Operation.put("many/" + i, "v" + version));
            }
            console.store.commit(new Transaction(List.of(), puts, List.of()));
        }
        String then = "r" + (console.store.revision() - 1);
        assertThat(page.get("/tree", "at", then).at("/rows/0/estimated")).isEqualTo("true");
        assertThat(page.get("/entries", "at", then).at("/estimated")).isEqualTo("true");
        assertThat(page.get("/status", "at", then).at("/estimated")).isEqualTo("true");
        Told tree = page.get("/tree", "at", then, "exact", 1);
        Told entries = page.get("/entries", "at", then, "exact", 1);
        Told status = page.get("/status", "at", then, "exact", 1);
        assertThat(List.of(tree.at("/rows/0/keys"), entries.at("/keys"), status.at("/keys")))
                .containsOnly("1000");
        assertThat(List.of(tree.at("/rows/0/estimated"), entries.at("/estimated"), status.at("/estimated")))
                .containsOnly("");
    }

    @Test
    void answerThatIsStillTrue_isNotMadeAgain() {
        console.store.put("a", "1");
        Told first = page.get("/entries");
        Caller again = page.with("if-none-match", "W/" + first.header("ETag"));
        assertThat(again.get("/entries").status()).isEqualTo(304);
        console.store.put("a", "2");
        assertThat(again.get("/entries").at("/rows/0/value")).isEqualTo("2");
    }

    @Test
    void horizonOfAPrefix_outdatesAnswers_andIsNamedForAKeyThatItHasDropped() {
        console.store.configureTrimming(console.store.trimSettings().withDropsDeletedKeys(true));
        console.store.configureRetentionRules(List.of(RetentionRule.of("s/", Duration.ofHours(1))));
        console.store.put("s/a", "1");
        console.store.delete("s/a");
        console.store.put("b", "1");
        Caller again = page.with("if-none-match", page.get("/moment").header("ETag"));

        console.store.trimTo(Key.of("s/"), 4);

        assertThat(again.get("/moment").status()).isEqualTo(200);
        assertThat(page.get("/history", "key", "s/a").document().toString()).contains("before revision 4");
    }

    @Test
    void valueOfSomeMegabytes_isLeftOut_andCanBeDownloaded() {
        console.store.put(Key.of("large"), new byte[3 << 20]);
        Told found = page.get("/value", "key", "large");
        assertThat(found.at("/value_omitted")).isEqualTo("true");
        assertThat(found.at("/value_bytes")).isEqualTo("3145728");
        assertThat(page.get("/value/raw", "key", "large").body()).hasSize(3 << 20);
    }

    @Test
    void downloadAtAnEarlierMoment_hasTheValueOfThatMoment() {
        String then = "r" + console.store.put("limit", "250").revision();
        console.store.put("limit", "300");
        assertThat(page.get("/value/raw", "key", "limit", "at", then).body()).isEqualTo("250".getBytes(UTF_8));
    }

    @Test
    void questionThatMakesNoSense_isRefusedWithAReason() {
        assertThat(refused(() -> page.get("/entries", "at", "yesterday"))).isEqualTo("MESSAGE_MALFORMED");
        assertThat(refused(() -> page.get("/entries", "at", "r0"))).isEqualTo("MESSAGE_MALFORMED");
        assertThat(refused(() -> page.get("/entries", "from", "?"))).isEqualTo("MESSAGE_MALFORMED");
        assertThat(refused(() -> page.get("/tree", "open", "a%/"))).isEqualTo("MESSAGE_MALFORMED");
        assertThat(refused(() -> page.get("/value"))).isEqualTo("MESSAGE_MALFORMED");
        assertThat(refused(() -> page.get("/value", "key", ""))).isEqualTo("KEY_EMPTY");
        assertThat(refused(() -> page.get("/timeline", "to_ms", 1, "parts", 0))).isEqualTo("NUMBER_OUT_OF_RANGE");
        assertThat(refused(() -> page.send("POST", "/revert", "at", "r1"))).isEqualTo("MESSAGE_MALFORMED");
        for (String body : List.of("[]", "{", "{\"key\": {}}", "[".repeat(100_000))) {
            assertThat(refused(() -> page.send("PUT", "/value", body.getBytes(UTF_8))))
                    .isEqualTo("MESSAGE_MALFORMED");
        }
        assertThat(page.get("/nowhere").at("/reason")).isEqualTo("NOT_FOUND");
    }

    /// Tests invariant I6. What comes behind is not JSON, but nobody reads so far.
    @Test
    void questionWithADocumentInIt_isRefusedWhereThatBegins() {
        byte[] body = ("{\"name\": [" + "{}, ".repeat(1000) + "and so on").getBytes(UTF_8);
        assertThatThrownBy(() -> page.send("POST", "/session", body)).hasMessageStartingWith("the field name must be");
        String fields = IntStream.range(0, 30).mapToObj(i -> "\"" + i + "\": 1").collect(Collectors.joining(", "));
        assertThatThrownBy(() -> page.send("POST", "/session", ("{" + fields + "}").getBytes(UTF_8)))
                .hasMessageContaining("more than 20 fields");
    }

    /// Returns the reason for which the module `web` refuses a call.
    private static String refused(ThrowingCallable call) {
        return Failures.ofRead(catchThrowable(call)).reason().name();
    }

    /// Whoever may only read can keep the threads for previews and exact counts busy.
    @Test
    void revertAndUndo_waitForNobodyWhoOnlyLooks() {
        Executor busy = _ -> {
            throw new AssertionError("this would wait");
        };
        WebThreads threads = new WebThreads(Runnable::run, busy, busy, Runnable::run);
        Caller hurried = new Caller(console, page.connectionBudget(), page.headers(), threads);
        console.store.put("a", "1");
        long revision = hurried.send("POST", "/revert", "key", "a", "at", "r1").number("/revision");
        assertThat(hurried.send("POST", "/undo", "revision", revision).number("/keys"))
                .isOne();
    }

    /// While a machine sleeps, the time that its server has run stands still.
    @Test
    void changeAfterTheMachineHasSlept_hasItsTime_andIsCounted(@TempDir Path directory) {
        try (OpenConsole woken = new OpenConsole(directory, StoreOptions.tiny(), new SimClock(1000))) {
            long stamp = woken.store.put("a", "1").stampMs();
            assertThat(woken.anybody().get("/moment").number("/stamp_ms")).isEqualTo(stamp - stamp % 1000);
            assertThat(woken.anybody().get("/status").number("/changes")).isOne();
        }
    }
}

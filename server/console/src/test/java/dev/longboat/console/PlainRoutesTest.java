package dev.longboat.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Value;
import dev.longboat.calls.RefusedException;
import dev.longboat.engine.StoreOptions;
import dev.longboat.formats.Pair;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The routes for programs: raw values, leases, transactions, and the search of values.
final class PlainRoutesTest {
    private final OpenConsole console;
    private final Caller curl;

    PlainRoutesTest(@TempDir Path directory) {
        console = new OpenConsole(directory, StoreOptions.tiny());
        curl = console.anybody();
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void readInAGapOfALiveCopy_saysSoInAHeader() {
        long before = console.store.put("k", "old").revision();
        long within =
                console.store.put(".longboat/import/gap/1", "open since=5000").revision();
        console.store.put("k", "new");
        long after =
                console.store.put(".longboat/import/gap/1", "closed since=5000").revision();

        for (Told read : List.of(
                curl.get("/value/raw", "key", "k", "at", "r" + within),
                curl.get("/value/raw", "key", "missing", "at", "r" + within),
                curl.get("/export", "at", "r" + within))) {
            assertThat(read.header("Longboat-Gap")).startsWith("1970-01-01T00:00:05Z/");
        }
        for (String at : List.of("r" + before, "r" + after)) {
            assertThat(curl.get("/value/raw", "key", "k", "at", at).headers()).doesNotContainKey("Longboat-Gap");
        }
    }

    @Test
    void rawValue_comesBackByteForByte_andIs404OnceDeleted() {
        byte[] value = {0, (byte) 0xff, '{', '\n'};
        long revision = Told.of(curl.ask("PUT", "/value/raw", Map.of("key", "k"), value))
                .number("/revision");
        Told read = curl.get("/value/raw", "key", "k");
        assertThat(read.body()).isEqualTo(value);
        assertThat(read.header("Longboat-Revision")).isEqualTo(String.valueOf(revision));

        curl.upload("DELETE", "/value/raw", "", "key", "k", "if_revision", revision);

        assertThat(curl.get("/value/raw", "key", "k").status()).isEqualTo(404);
        assertThat(curl.get("/value", "key", "k").at("/deleted")).isEqualTo("true");
        assertThat(console.resources.statistics().sets().sum()).isOne();
        assertThat(console.resources.statistics().deletes().sum()).isOne();
    }

    @Test
    void rawWrite_thatWouldDoSomethingElseThanMeant_isRefused() {
        long revision = curl.upload("PUT", "/value/raw", "1", "key", "k").number("/revision");
        Map.of(
                        "it has revision", new Object[] {"key", "k", "if_revision", 0},
                        "with a unit", new Object[] {"key", "k", "ttl", 30},
                        "such as 30s", new Object[] {"key", "k", "ttl", ""},
                        "lease is empty", new Object[] {"key", "k", "lease", ""},
                        "not both", new Object[] {"key", "k", "ttl", "1h", "lease", 7},
                        "no field value", new Object[] {"key", "k", "value", "2"})
                .forEach((message, query) -> assertThatThrownBy(() -> curl.upload("PUT", "/value/raw", "2", query))
                        .hasMessageContaining(message));
        assertThatThrownBy(() -> curl.upload("DELETE", "/value/raw", "{\"if_revision\": 1}", "key", "k"))
                .hasMessageContaining("not in a body");
        assertThat(console.store.revision()).isEqualTo(revision);
    }

    @Test
    void ttl_grantsALease_thatIsRenewedSharedAndRevoked() {
        long lease = curl.upload("PUT", "/value/raw", "1", "key", "a", "ttl", "1h30m")
                .number("/lease");
        curl.send("PUT", "/value", "key", "b", "value", "2", "lease", lease);

        assertThat(curl.send("POST", "/lease/renew", "lease", lease).number("/ttl_ms"))
                .isEqualTo(5_400_000);
        assertThat(curl.send("DELETE", "/lease", "lease", lease).number("/keys"))
                .isEqualTo(2);

        assertThat(console.store.get("a")).isEmpty();
        assertThatThrownBy(() -> curl.send("POST", "/lease/renew", "lease", lease))
                .hasMessageContaining("there is no lease");
    }

    /// Tests invariant I5.
    @Test
    void transaction_takesOneSide_andNamesOnlyItsOwnRevision() {
        console.putMany("old/", 3);
        console.store.put("stock", "5");
        String sale = """
                {'if': [{'key': 'stock', 'value': '5'}, {'key': 'order', 'exists': false},
                        {'key': 'stock', 'version': 0, 'is': 'greater'}],
                 'then': [{'op': 'put', 'key': 'stock', 'value': '4'}, {'op': 'delete', 'prefix': 'old/'}],
                 'else': [{'op': 'get', 'key': 'stock'}, {'op': 'get', 'key': 'order'}]}""";

        Told first = curl.transact(sale);
        Told second = curl.transact(sale);

        assertThat(first.number("/revision")).isEqualTo(console.store.revision());
        assertThat(first.at("/results")).isEqualTo("[{\"version\":2},{\"deleted\":3}]");
        assertThat(second.at("/succeeded")).isEqualTo("false");
        assertThat(second.at("/revision")).isEmpty();
        assertThat(second.at("/results/0/value")).isEqualTo("4");
        assertThat(second.at("/results/1/found")).isEqualTo("false");
        assertThat(curl.connectionBudget().bytesHeld()).isZero();
    }

    @Test
    void badTransaction_namesItsFault_andChangesNothing() {
        String put = "{'op': 'put', 'key': 'a', 'value': '1'}";
        long before = console.store.revision();
        Map.of(
                        "{'iff': [], 'then': [PUT]}",
                        "not iff",
                        "{'if': [{'key': 'a', 'exists': true}], 'if': [], 'then': [PUT]}",
                        "each once",
                        "{'if': {'key': 'a'}, 'then': [PUT]}",
                        "if must be a list of objects",
                        "{'if': [{'key': 'a'}], 'then': [PUT]}",
                        "if[0]: a condition has one of",
                        "{'if': [{'key': 'a', 'revision': 0, 'version': 0}]}",
                        "a condition has one of",
                        "{'then': [PUT, {'op': 'delete'}]}",
                        "then[1]: name a key or a prefix",
                        "{'then': [{'op': 'get', 'key': 'a', 'at': 'r1'}]}",
                        "a get has no field at",
                        "{'then': [{'op': 'set', 'key': 'a'}]}",
                        "op must be",
                        "{'then': [PUT",
                        "not JSON",
                        "{'then': [" + "PUT,".repeat(128) + "PUT]}",
                        "at most 128")
                .forEach((body, message) -> assertThatThrownBy(() -> curl.transact(body.replace("PUT", put)))
                        .hasMessageContaining(message));
        assertThat(console.store.revision()).isEqualTo(before);
    }

    @Test
    void twoConditionsInOneObject_areRefused() {
        String body = """
                {'if': [{'key': 'a', 'exists': true, 'key': 'b', 'exists': false}],
                 'then': [{'op': 'put', 'key': 'c', 'value': '1'}]}""";

        assertThatThrownBy(() -> curl.transact(body)).hasMessageContaining("key comes twice");
        assertThat(console.store.get("c")).isEmpty();
    }

    /// Tests invariant I6.
    @Test
    void transaction_leavesOutValuesThatDoNotFit_andKeepsAResultForEachGet() {
        console.store.put(Key.of("zeros"), new byte[600_000]);
        console.store.put(Key.of("text"), "x".repeat(1000).getBytes(UTF_8));

        Told told = curl.transact("{'then': [{'op': 'get', 'key': 'zeros'}, {'op': 'get', 'key': 'text'}]}");

        assertThat(told.at("/results/0/value_omitted")).isEqualTo("true");
        assertThat(told.at("/results/1/value")).hasSize(1000);
    }

    @Test
    void wrongMethod_is405_andNamesTheRightOnes() {
        Told told = curl.send("POST", "/value", "key", "k");

        assertThat(told.status()).isEqualTo(405);
        assertThat(told.header("Allow")).isEqualTo("DELETE, GET, HEAD, PUT");
        assertThat(curl.send("POST", "/values").status()).isEqualTo(404);
    }

    @Test
    void search_ignoresCaseAndReadsValues_onlyWhenAskedTo() {
        console.store.put("currency", "eur");
        console.store.put("note", "Währung: Currency");
        String then = "r" + console.store.revision();

        assertThat(curl.get("/entries", "search", "CURRENCY").document().path("rows"))
                .isEmpty();
        assertThat(curl.get("/entries", "search", "CURRENCY", "ignore_case", 1)
                        .document()
                        .path("rows"))
                .hasSize(1);
        console.store.put("note", "other");
        for (int differs = 0; differs <= 1; differs++) {
            Told found = curl.get(
                    "/entries", "search", "WÄHR", "ignore_case", 1, "in_values", 1, "at", then, "differs", differs);
            assertThat(found.document().findValuesAsString("key")).containsExactly("note");
        }
    }

    @Test
    void gapOfACopyWithABinaryPrefix_isShown() {
        Key gap = Key.of(".longboat/import/gap/1:\u00ff".getBytes(ISO_8859_1));
        console.store.put(gap, Value.of("open since=5000"));
        console.store.put(gap, Value.of("closed since=5000"));

        assertThat(curl.get("/moment").number("/gaps/0/from_ms")).isEqualTo(5000);
    }

    /// Returns the answer to the undo of revision 3, or its refusal.
    private String kubeUndo(String field, String text) {
        byte[] json = "{\"burst\":3,\"%s\":\"%s\"}".formatted(field, text).getBytes(ISO_8859_1);
        try {
            return curl.send("POST", "/kube/undo", json).document().toString();
        } catch (RefusedException e) {
            return "refused: " + e.failure().reason();
        }
    }

    @Test
    void halfACharacterInAQuestionAboutKubernetes_isAnsweredLikeAQuestionMark() {
        console.store.put("/registry/pods/a/b", "{}");
        console.store.delete("/registry/pods/a/b");

        for (String field : List.of("etcd_prefix", "namespace")) {
            assertThat(kubeUndo(field, "\\ud83d")).isEqualTo(kubeUndo(field, "?"));
        }
    }

    @Test
    void exportOfATooLongValueWithABinaryKey_isRefused() {
        Key key = Key.of(new byte[] {(byte) 0xff});
        KeyVersion version = new KeyVersion(key, 2, 0, 2, 1, 1, 0, 0, "", Pair.VALUE_BYTES_MAX + 1L);

        assertThatThrownBy(() -> ExportSize.checkLength(version))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("the value of \\xff is longer");
    }

    @Test
    void conditionOnExistenceInAHeader_isObeyed() {
        Caller creating = curl.with("if-none-match", "*");
        Caller replacing = curl.with("if-match", "*");

        assertThat(replacing.upload("PUT", "/value/raw", "0", "key", "k").status())
                .isEqualTo(412);
        assertThat(creating.upload("PUT", "/value/raw", "1", "key", "k").status())
                .isEqualTo(200);
        assertThat(creating.upload("PUT", "/value/raw", "2", "key", "k").status())
                .isEqualTo(412);
        assertThat(creating.send("PUT", "/value", "key", "k", "value", "2").status())
                .isEqualTo(412);
        assertThat(creating.send("DELETE", "/value", "key", "k").status()).isEqualTo(412);
        assertThat(curl.get("/value", "key", "k").at("/value")).isEqualTo("1");
        assertThat(replacing.send("DELETE", "/value", "key", "k").status()).isEqualTo(200);
    }

    @Test
    void headerThatWouldBeIgnored_isRefused() {
        long revision = console.store.put("k", "1").revision();
        Map.of(
                        "if-match", "\"2\"",
                        "if-none-match", "\"2\"",
                        "if-unmodified-since", "Thu, 01 Jan 1970 00:00:00 GMT",
                        "if-range", "\"2\"",
                        "content-range", "bytes 1-1/2",
                        "content-encoding", "gzip")
                .forEach((name, value) -> assertThatThrownBy(
                                () -> curl.with(name, value).upload("PUT", "/value/raw", "2", "key", "k"))
                        .hasMessageContaining("cannot obey the header " + name));
        assertThatThrownBy(() -> curl.with("if-none-match", "*").upload("POST", "/import", "k=2"))
                .hasMessageContaining("cannot obey");
        assertThatThrownBy(() -> curl.with("if-match", "\"1\"").get("/value/raw", "key", "k"))
                .hasMessageContaining("cannot obey");
        assertThat(console.store.revision()).isEqualTo(revision);
    }
}

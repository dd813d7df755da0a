package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Programs get exact bytes and whole values, or an error, and spreadsheets get no formulas.
final class ExactOutputTest {
    private final ServedStore served;
    private final Store store;
    private final Path file;

    ExactOutputTest(@TempDir Path directory) throws IOException {
        file = directory.resolve("file");
        served = new ServedStore(
                directory.resolve("data"), StoreOptions.defaults().withMemoryBytes(64 << 20));
        store = served.store();
    }

    @AfterEach
    void close() throws Exception {
        served.close();
    }

    /// Runs a command line whose words are separated by `|`, and returns its standard output.
    private String run(int exitCode, String line) {
        assertThat(served.lbclient(line.replace("FILE", file.toString()).split("\\|", -1)))
                .describedAs("%s: %s", line, served.err())
                .isEqualTo(exitCode);
        return served.out();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"get|k", "getprefix|k", "history|k", "watch|k|--from-rev|1|--count|1", "txn|then get k", "export"
            })
    void csv_hasNoFormula(String line) {
        store.put("k", "=1+1");

        List<String> lines = run(0, line + "|-o|csv").lines().toList();

        assertThat(lines.getFirst()).endsWith(",escaped");
        assertThat(lines.getLast()).contains(",'=1+1,").endsWith(",yes");
    }

    @Test
    void csvOfTheAuditTrail_hasNoFormula() throws IOException {
        Files.writeString(file, "a long enough password");
        Map<String, String> env = Map.of("HOME", file.resolveSibling("home").toString());
        run(0, "user|add|root|--roles|root|--password-file|FILE");
        assertThat(served.lbclient(env, "login", "=1+1", "--password-file", file.toString()))
                .isPositive();
        assertThat(served.lbclient(env, "login", "root", "--password-file", file.toString()))
                .isZero();

        assertThat(served.lbclient(env, "audit", "-o", "csv")).isZero();

        assertThat(served.out()).contains("'=1+1").doesNotContain(",=1+1");
    }

    @Test
    void csvOfAList_isImportedAsItWas() throws IOException {
        List<String> values = List.of("=1+1", "'=1", "'a", " @x", "-5", "a\r\nb", "C:\\dir", "a;b", "");
        IntStream.range(0, values.size()).forEach(i -> store.put("@" + i, values.get(i)));
        Files.writeString(file, run(0, "getprefix|@|-o|csv"));

        run(0, "import|FILE|--format|csv|--prefix|copy/");

        assertThat(store.prefix("copy/").stream().toList())
                .map(pair -> pair.value().text())
                .isEqualTo(values);
    }

    @Test
    void csvOfATransaction_hasBytesInBase64() {
        store.put(Key.of("k"), new byte[] {(byte) 0xff});

        assertThat(run(0, "txn|then get k|-o|csv"))
                .isEqualTo("step,did,key,revision,version,value,value_base64\n1,got,k,2,1,,/w==\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r"})
    void keyWithALineBreak_endsARawList_unlessZeroBytesEndTheRows(String lineBreak) {
        store.put("tmp/a", "1");
        store.put("tmp/x" + lineBreak + "important", "2");

        assertThat(run(4, "keys|tmp/")).isEqualTo("tmp/a\n");
        assertThat(served.err()).contains("--null");
        assertThat(run(4, "watch|--prefix|tmp/|--from-rev|1|--count|2")).isEqualTo("2\tput\ttmp/a\t1\n");
        assertThat(run(0, "keys|tmp/|--null")).isEqualTo("tmp/a\0tmp/x" + lineBreak + "important\0");
    }

    @Test
    void cellThatWouldSplitARawRow_isRefused() {
        store.put("tab/a\tb", "1");
        store.put("lines", "1\nforged\t2");
        store.put("fine", "a\tb");

        for (String line : List.of("getprefix|tab/", "getprefix|lines", "history|lines", "txn|then get lines")) {
            assertThat(run(4, line)).isEmpty();
        }
        assertThat(run(0, "keys|tab/")).isEqualTo("tab/a\tb\n");
        assertThat(run(0, "getprefix|fine")).isEqualTo("fine\ta\tb\n");
        assertThat(run(0, "get|lines")).isEqualTo("1\nforged\t2");
    }

    @Test
    void history_hasDeletesInRawRows_andTimesInATable() {
        store.put("k", "1");
        store.delete("k");

        assertThat(run(0, "history|k")).isEqualTo("k\nk\t1\n");
        assertThat(run(0, "history|k|-o|table"))
                .contains("WRITTEN")
                .containsPattern("\\d\\d:\\d\\d:\\d\\d\\.\\d{3} +1\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raw", "csv", "json", "ndjson"})
    void longValue_isWholeInAWatchAndAHistory(String format) {
        String value = "x".repeat(5 << 20);
        store.put("k", value);

        for (String line : List.of("history|k", "watch|k|--from-rev|1|--count|1")) {
            assertThat(run(0, line + "|-o|" + format).contains(value)).as(line).isTrue();
        }
    }

    @Test
    void longValueThatIsGoneBeforeItIsFetched_endsTheWatchWithoutARow() {
        store.put("k", "x".repeat(2 << 20));
        served.beforeDownload(() -> store.commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of("k"))))));

        assertThat(served.lbclient("watch", "k", "--from-rev", "1", "--count", "1", "-o", "json"))
                .isPositive();

        assertThat(served.out()).isEmpty();
    }

    @Test
    void previousValue_isNotAskedOfAFormatThatLacksIt() {
        store.put("k", "1");

        run(2, "watch|k|--from-rev|1|--count|1|--previous|-o|csv");
    }

    @Test
    void commandOfAWatch_getsTheExactKey_orIsNotRun() throws IOException {
        String watch = "watch|--prefix|C:|--count|1|--from-rev|%d%s|--|sh|-c|printf %%s \"$LONGBOAT_KEY\" >FILE";
        long text = store.put("C:\\dir\nx", "1").revision();
        long binary = store.put(Key.of(new byte[] {'C', ':', (byte) 0xff}), new byte[1])
                .revision();

        run(0, watch.formatted(text, ""));
        assertThat(file).content().isEqualTo("C:\\dir\nx");
        run(4, watch.formatted(binary, ""));
        assertThat(file).content().isEqualTo("C:\\dir\nx");
        run(0, watch.formatted(binary, "|--escapes"));
        assertThat(file).content().isEqualTo("C:\\xff");
    }

    @ParameterizedTest
    @ValueSource(strings = {"env", "yaml", "json-tree", "properties"})
    void entriesOfFolders_areLeftOutOfAConfiguration_withAWarning(String format) {
        store.put("cfg/port", "eighty");
        String without = run(0, "export|cfg/|-o|" + format);
        store.put("cfg/", "");
        store.put("cfg/inner/", "");

        assertThat(run(0, "export|cfg/|-o|" + format)).isEqualTo(without);
        assertThat(served.err()).contains("entries of folders that were left out: 2");
    }
}

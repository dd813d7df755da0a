package dev.longboat.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.formats.Pair;
import dev.longboat.proto.v1.LongboatGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `lbclient import` stores all of a file or nothing, and reads what `export` writes.
final class ImportFileTest {
    private final Path directory;
    private final ServedStore served;
    private final Store store;

    ImportFileTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.served = new ServedStore(
                directory.resolve("store"), StoreOptions.defaults().withMemoryBytes(128 << 20));
        this.store = served.store();
    }

    @AfterEach
    void close() throws InterruptedException {
        served.close();
    }

    private int importing(String text, String... options) {
        return served.piping(text.getBytes(UTF_8))
                .lbclient(Stream.concat(Stream.of("import", "-"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static String lines(int count) {
        return IntStream.range(0, count).mapToObj(i -> "K" + i + "=" + i + "\n").collect(Collectors.joining());
    }

    private String value(String key) {
        return store.get(key).orElseThrow().value().text();
    }

    private Duration remaining(String key) {
        return store.lease(store.get(key).orElseThrow().version().lease())
                .orElseThrow()
                .remaining();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ndjson", "json", "csv"})
    void expiry_travelsWithTheValue(String format) {
        store.put("s/code", "ada", Duration.ofHours(1));
        store.put("s/plain", "stays");
        store.put("u/code", "ada");
        served.lbclient("export", "s/", "--strip-prefix", "-o", format);
        String file = served.out();

        assertThat(importing(file, "--prefix", "t/")).isZero();
        assertThat(importing(file, "--prefix", "u/", "--replace")).isZero();
        assertThat(importing(file, "--prefix", "v/", "--without-ttl")).isZero();

        assertThat(List.of(remaining("t/code"), remaining("u/code")))
                .allSatisfy(left -> assertThat(left).isBetween(Duration.ofMinutes(50), Duration.ofHours(1)));
        assertThat(List.of("t/plain", "v/code"))
                .allMatch(key -> store.get(key).orElseThrow().version().lease() == 0);
    }

    @Test
    void keyWhoseTimeIsUp_isNotImported() {
        long then = store.put("s/code", "ada", Duration.ofHours(1)).revision();
        store.delete("s/code");
        served.lbclient("export", "--rev", Long.toString(then));

        assertThat(importing(served.out() + "{\"key\":\"old\",\"value\":\"\",\"expires_ms\":1700000000000}\n"))
                .isZero();

        assertThat(served.err()).contains("keys that have expired were left out: 2");
        assertThat(store.statistics().keys()).isZero();
    }

    @Test
    void whatWouldLoseAnExpiry_isRefused_unlessThatIsAskedFor() {
        store.put("s/CODE", "ada", Duration.ofHours(1));
        assertThat(served.lbclient("export", "s/", "-o", "env")).isEqualTo(4);
        assertThat(served.out()).isEmpty();
        assertThat(served.err()).contains("--without-ttl");
        assertThat(served.lbclient("export", "s/", "-o", "env", "--without-ttl"))
                .isZero();

        served.lbclient("getprefix", "s/", "-o", "ndjson");
        assertThat(importing(served.out(), "--prefix", "t/")).isEqualTo(2);
        assertThat(served.err()).contains("has a lease", "--without-ttl");
        assertThat(importing("key,value,expires_ms\na,1,1.8E+12\n")).isEqualTo(2);
        assertThat(store.statistics().keys()).isOne();
    }

    @Test
    @Tag("ci")
    void serverWithLittleMemory_getsSmallerBatches() throws Exception {
        String text = lines(12_000).replace("\n", "v".repeat(400) + "\n");
        ServedStore small = new ServedStore(directory.resolve("small"), StoreOptions.defaults(), 8 << 20);
        try {
            assertThat(small.piping(text.getBytes(UTF_8)).lbclient("import", "-", "--format", "env"))
                    .describedAs(small.err())
                    .isZero();
            assertThat(small.store().statistics().keys()).isEqualTo(12_000);
            assertThat(small.store().revision())
                    .describedAs("more than the two full batches")
                    .isGreaterThan(3);
        } finally {
            small.close();
        }
    }

    @Test
    void file_isOneRevision_whichUndoTakesBack() throws IOException {
        store.put("app/K1", "before");
        Path file = Files.writeString(directory.resolve("app.env"), lines(500));

        assertThat(served.lbclient("import", file.toString(), "--prefix", "app/"))
                .describedAs(served.err())
                .isZero();

        assertThat(served.out()).contains("format=env", "keys_copied=500", "revision=3");
        assertThat(served.err()).contains("lbclient undo 3");
        assertThat(value("app/K1")).isEqualTo("1");
        assertThat(served.lbclient("undo", "3")).isZero();
        assertThat(value("app/K1")).isEqualTo("before");
        assertThat(store.statistics().keys()).isEqualTo(1);
    }

    @Test
    @Tag("ci")
    void largeFile_showsProgress_andIsTakenBackAsItSays() {
        served.afterTransaction(() -> store.put("other", "stays"));

        assertThat(importing(lines(10_002))).describedAs(served.err()).isZero();

        assertThat(served.err()).contains("10000 of 10002 keys", "lbclient undo 2\n");
        assertThat(served.out()).contains("revisions=2,4");
        assertThat(served.lbclient("undo", "2")).describedAs(served.err()).isZero();
        assertThat(served.out()).contains("keys_changed=10002");
        assertThat(store.statistics().keys()).isEqualTo(1);
        assertThat(served.lbclient("undo", "3-1")).isEqualTo(2);
    }

    @Test
    void badLine_atTheEndOfALargeFile_storesNothing() {
        assertThat(importing(lines(10_002) + "oops\n")).isEqualTo(2);
        assertThat(served.err()).isEqualTo("lbclient: stdin:10003: expected NAME=VALUE; nothing was changed\n");
        assertThat(importing(lines(10_002) + "K7=again\n", "--lang", "es")).isEqualTo(2);
        assertThat(served.err()).contains("stdin:10003: la clave «K7» también está en la línea 8");
        assertThat(store.statistics().keys()).isZero();
    }

    @Test
    @Tag("ci")
    void importThatStops_saysWhatItHasStored() {
        served.fullAfter(LongboatGrpc.getTransactMethod(), 1);

        assertThat(importing(lines(10_002))).isEqualTo(5);

        assertThat(served.err()).contains("stopped after 10000 of 10002 keys", "lbclient undo 2\n");
    }

    @Test
    @Tag("ci")
    void interrupt_whileABatchIsCommitted_namesThatBatchToo() {
        served.afterTransaction(Thread.currentThread()::interrupt);

        int code = importing(lines(10_002));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(code).isEqualTo(6);
        assertThat(served.err()).contains("after 10000 of 10002 keys: it was interrupted", "lbclient undo 2\n");
        assertThat(store.statistics().keys()).isEqualTo(10_000);
    }

    @Test
    @Tag("ci")
    void batchesThatAreSentAhead_areOneChange_andAreCountedAfterAFailure() {
        served.fullAfter(LongboatGrpc.getTransactMethod(), 3);

        assertThat(importing(lines(40_002))).isEqualTo(5);

        assertThat(served.err()).contains("stopped after " + store.statistics().keys() + " of 40002 keys");
        assertThat(store.statistics().keys()).isGreaterThan(10_000);
        assertThat(served.lbclient("undo", "2")).describedAs(served.err()).isZero();
        assertThat(store.statistics().keys()).isZero();
    }

    @Test
    void dryRun_listsAndChangesNothing() {
        assertThat(importing("{\"key\": 1, \"value\": 1.10}", "--format", "json-tree", "--dry-run", "-o", "json"))
                .isZero();

        assertThat(served.out()).contains("\"keys_to_copy\":2", "{\"key\":\"value\",\"value\":\"1.10\"}");
        assertThat(store.statistics().keys()).isZero();
    }

    @Test
    void directory_givesAKeyForEachFile_butHiddenOnes() throws IOException {
        Path files = directory.resolve("files");
        Path inner = Files.createDirectories(files.resolve("a"));
        Files.writeString(inner.resolve("b.txt"), "\ufeffhi\r\n");
        Files.writeString(files.resolve(".hidden"), "no");

        assertThat(served.lbclient("import", files.toString(), "--prefix", "/etc/"))
                .isZero();

        assertThat(value("/etc/a/b.txt")).isEqualTo("\ufeffhi\r\n");
        assertThat(served.err()).contains("skipped: 1");
        Files.createSymbolicLink(inner.resolve("up"), files);
        assertThat(served.lbclient("import", files.toString())).isEqualTo(2);
        assertThat(store.statistics().keys()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"export", "getprefix"})
    @Tag("ci")
    void whatIsWritten_isReadBackByteForByte(String verb) {
        served.lbclient("set", "--escapes", "a/\\xff\\x00", "\\xfe\\x1b");
        store.put("a/sum", "=1+1");
        store.put("a/lines", " one\r\n\"two\",\u0000 ");
        store.put("a/empty", "");
        long then = store.revision();
        served.lbclient("export", "a/");
        String expected = served.out();
        store.put("a/sum", "changed");

        for (String format : List.of("ndjson", "json", "csv")) {
            assertThat(served.lbclient(verb, "a/", "--rev", "" + then, "-o", format))
                    .isZero();
            String written = served.out();
            served.lbclient("del", "--prefix", "a/");
            assertThat(store.statistics().keys()).describedAs(served.err()).isZero();
            assertThat(importing(written)).describedAs(served.err()).isZero();
            served.lbclient("export");
            assertThat(served.out()).isEqualTo(expected).hasLineCount(4);
        }
    }

    @Test
    @Tag("ci")
    void export_saysWhatItLeavesOut() {
        served.lbclient("set", "session", "ada", "--ttl", "1h");
        store.put("longest", "x".repeat(Pair.VALUE_BYTES_MAX));
        store.put("too long", "x".repeat(Pair.VALUE_BYTES_MAX + 1));

        assertThat(served.lbclient("export")).isEqualTo(4);

        assertThat(served.err()).contains("'too long' is left out");
        assertThat(importing(served.out(), "--prefix", "copy/"))
                .describedAs(served.err())
                .isZero();
        assertThat(value("copy/longest").length()).isEqualTo(Pair.VALUE_BYTES_MAX);
        assertThat(store.get("copy/session").orElseThrow().version().lease()).isNotZero();
    }
}

package dev.longboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.access.DeniedException;
import dev.longboat.access.Grant;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.web.Answer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Files go into a folder at one revision or not at all, and come out of it as they were.
final class ImportExportTest {
    private final OpenConsole console;
    private final Caller curl;

    ImportExportTest(@TempDir Path directory) {
        console = new OpenConsole(
                directory,
                StoreOptions.builder().memoryBytes(32 << 20).ballastBytes(0).build());
        curl = console.anybody();
    }

    @AfterEach
    void close() {
        console.close();
    }

    private static String lines(int count) {
        return IntStream.range(0, count).mapToObj(i -> "K" + i + "=v\n").collect(Collectors.joining());
    }

    @Test
    void import_doesWhatItsPreviewSays_andIsUndone() {
        console.store.put("app/same", "1");
        console.store.put("app/zip", "old");
        String file = "same: 1\ndb:\n  port: 007\nzip: no\n";

        Told plan = curl.upload("POST", "/import/preview", file, "prefix", "app/", "name", "app.yaml");
        assertThat(plan.document().findValuesAsString("kind")).containsExactly("changed", "created", "unchanged");
        assertThat(plan.at("/items/0/now/value")).isEqualTo("old");
        assertThat(plan.number("/at_revision")).isEqualTo(console.store.revision());

        Told done = curl.upload("POST", "/import", file, "prefix", "app/", "unchanged_since", plan.at("/at_revision"));
        assertThat(curl.get("/value", "key", "app/db/port").at("/value")).isEqualTo("007");

        curl.send("POST", "/undo", "revision", done.number("/revision"));
        assertThat(curl.get("/value", "key", "app/zip").at("/value")).isEqualTo("old");
        assertThat(console.store.get("app/db/port")).isEmpty();
    }

    @Test
    void expiry_travelsWithTheValue_orTheExportIsRefused() {
        console.store.put("s/CODE", "ada", Duration.ofHours(1));
        for (String format : new String[] {"ndjson", "csv"}) {
            String file = new String(
                    curl.get("/export", "prefix", "s/", "strip_prefix", true, "format", format)
                            .body(),
                    UTF_8);
            curl.upload(
                    "POST", "/import", file, "prefix", format + "/", "replace", String.valueOf(format.equals("csv")));

            long lease =
                    console.store.get(format + "/CODE").orElseThrow().version().lease();
            assertThat(console.store.lease(lease).orElseThrow().remaining())
                    .isBetween(Duration.ofMinutes(50), Duration.ofHours(1));
        }
        assertThatThrownBy(() -> curl.get("/export/preview", "prefix", "s/", "format", "env"))
                .hasMessageContaining("without_ttl=true");
    }

    @Test
    void export_hasTheDeadlineThatAKeyHasAtAnotherSite() {
        var _ = SiteStore.begin(console.store, "bergen");
        Optional<Operation.Grant> lease = Optional.of(new Operation.Grant(7, 60_000));
        Update put = new Update(Key.of("code"), Update.Kind.PUT, new Rank(1, 1, "oslo", 1), "(oslo)", lease, 4711);
        console.store.commit(Transaction.of(new Operation.Merge(put, NewValue.of(new byte[] {'7'}), 0))
                .by(SiteStore.authorOf(put, "oslo")));

        assertThat(curl.get("/export").body()).asString(UTF_8).contains("\"expires_ms\":4711");
        assertThat(curl.get("/export", "format", "csv").body()).asString(UTF_8).contains(",4711");
    }

    @Test
    void import_thatCannotBeWhole_storesNothing() {
        long seen = console.store.revision();
        console.store.put("B", "theirs");
        Map.of(
                        "A=1\nnonsense\n",
                        "line 2: expected NAME=VALUE",
                        "A=1\nA=2\n",
                        "line 2: the key 'A' is in line 1 too",
                        "A=1\nB=2\n",
                        "written meanwhile",
                        "just words",
                        "the parameter format",
                        lines(10_001),
                        "at most 10000 keys",
                        "A=" + "x".repeat(ImportFile.BYTES_MAX),
                        "4 MiB")
                .forEach((file, message) -> assertThatThrownBy(
                                () -> curl.upload("POST", "/import", file, "unchanged_since", seen))
                        .hasMessageContaining(message));

        assertThat(console.store.revision()).isEqualTo(seen + 1);
    }

    @Test
    void replace_deletesWhatItsPreviewShows_andNothingThatCameLater() {
        curl.upload("POST", "/import", "allow: [a, b]", "prefix", "app/");
        String file = "allow: [a]";
        assertThat(curl.upload("POST", "/import/preview", file, "prefix", "app/")
                        .at("/left_over/0/key"))
                .isEqualTo("app/allow/1");
        Told plan = curl.upload("POST", "/import/preview", file, "prefix", "app/", "replace", true);
        assertThat(plan.document().findValuesAsString("kind")).containsExactly("deleted", "unchanged");
        long seen = plan.number("/at_revision");
        console.store.put("app/later", "1");

        assertThatThrownBy(() -> curl.upload(
                        "POST", "/import", file, "prefix", "app/", "replace", true, "unchanged_since", seen))
                .hasMessageContaining("meanwhile");
        assertThatThrownBy(() -> curl.upload("POST", "/import", file, "prefix", "app", "replace", true))
                .hasMessageContaining("yes=true");
        assertThatThrownBy(() -> curl.upload("POST", "/import", "", "prefix", "app/", "replace", true))
                .hasMessageContaining("yes=true");
        assertThatThrownBy(() -> curl.upload("POST", "/import", lines(9998), "prefix", "app/", "replace", true))
                .hasMessageContaining("deletes included");
        Told done = curl.upload("POST", "/import", file, "prefix", "app/", "replace", true);

        assertThat(done.number("/revision")).isEqualTo(seen + 2);
        assertThat(done.number("/deleted")).isEqualTo(2);
        assertThat(console.store.statistics().keys()).isOne();
    }

    @Test
    void replace_withADoubledPrefix_isRefusedOnlyIfItDeletesAKeyOfTheFile() {
        Runnable replacing = () -> curl.upload("POST", "/import", "app: {port: 80}", "prefix", "app/", "replace", true);
        replacing.run();
        replacing.run();
        assertThat(console.store.get("app/app/port")).isPresent();

        console.store.put("app/port", "1");
        assertThatThrownBy(replacing::run).hasMessageContaining("twice");
        assertThat(console.store.get("app/port")).isPresent();
    }

    @Test
    void configuration_isExportedWithoutItsFolder_orRefusedBeforeItBegins() {
        curl.upload("POST", "/import", "A: 0\n---\nA: 1\nA: a b", "prefix", "app/", "document", 2, "last_wins", true);
        assertThat(curl.get("/export", "prefix", "app/", "format", "env").body())
                .asString(UTF_8)
                .isEqualTo("A='a b'\n");
        assertThat(curl.get("/export", "prefix", "app/", "strip_prefix", true).body())
                .asString(UTF_8)
                .contains("\"key\":\"A\"");
        console.store.put("app/A/b", "2");
        for (String path : List.of("/export", "/export/preview")) {
            assertThatThrownBy(() -> curl.get(path, "prefix", "app/", "format", "yaml"))
                    .hasMessageContaining("'A' has a value and keys below it");
        }
        assertThat(curl.connectionBudget().bytesHeld()).isZero();
    }

    @Test
    void repeatedNames_becomeAList_andATypedExportHasNumbers() {
        curl.upload("POST", "/import", "port=80\nport=443", "format", "ini", "lists", true);
        assertThat(curl.get("/export/preview", "format", "yaml").number("/quoted_literals"))
                .isEqualTo(2);
        assertThat(curl.get("/export", "format", "yaml", "typed", true).body())
                .asString(UTF_8)
                .isEqualTo("---\nport:\n  - 80\n  - 443\n");
    }

    @Test
    void everyKey_isChangedOnlyWithAll() {
        long revision = console.store.put("a", "1").revision();
        for (ThrowingCallable call : List.<ThrowingCallable>of(
                () -> curl.transact("{'then': [{'op': 'delete', 'prefix': ''}]}"),
                () -> curl.transact("{'else': [{'op': 'delete', 'prefix_base64': ''}]}"),
                () -> curl.transact("{'then': [{'op': 'delete', 'prefix': 'a', 'all': true}]}"),
                () -> curl.send("POST", "/revert", "prefix", "", "at", "r1"),
                () -> curl.send("POST", "/undo", "prefix", "", "revision", revision),
                () -> curl.send("POST", "/etcd/revert", "prefix", "", "at", "r1", "plan", "any"),
                () -> curl.upload("POST", "/import", "B=1", "prefix", "", "replace", true, "yes", true))) {
            assertThatThrownBy(call).hasMessageContaining("every key");
        }
        assertThat(console.store.revision()).isEqualTo(revision);

        assertThat(curl.transact("{'then': [{'op': 'delete', 'all': true}]}").number("/results/0/deleted"))
                .isOne();
        assertThat(curl.send("POST", "/revert", "all", true, "at", "r" + revision)
                        .number("/created"))
                .isOne();
        assertThat(curl.upload("POST", "/import", "B=1", "replace", true, "all", true)
                        .number("/deleted"))
                .isOne();
    }

    @Test
    void entriesOfFolders_areLeftOutOfAConfiguration_andCounted() {
        console.store.put("cfg/", "");
        console.store.put("cfg/inner/", "");
        console.store.put("cfg/port", "80");

        Told file = curl.get("/export", "prefix", "cfg/", "format", "yaml");

        assertThat(file.body()).asString().isEqualTo("---\nport: \"80\"\n");
        assertThat(file.header("Longboat-Folder-Entries")).isEqualTo("2");
        assertThat(curl.get("/export/preview", "prefix", "cfg/", "format", "env")
                        .number("/folder_entries"))
                .isEqualTo(2);
    }

    @Test
    void form_isRefused_andNotStoredWithItsBoundaries() {
        Caller form = curl.with("content-type", "multipart/form-data; boundary=b");
        String body = "--b\r\n\r\na=1\r\n--b--\r\n";

        assertThatThrownBy(() -> form.upload("POST", "/import", body, "format", "properties"))
                .hasMessageContaining("--data-binary");
        assertThatThrownBy(() -> form.upload("PUT", "/value/raw", body, "key", "a"))
                .hasMessageContaining("--data-binary");
        assertThat(console.store.statistics().keys()).isZero();
    }

    @Test
    void largestImport_isOneRevision_andItsExportComesInParts() {
        long seen = console.store.revision();

        Told done = curl.upload("POST", "/import", lines(10_000), "unchanged_since", seen);

        assertThat(done.number("/revision")).isEqualTo(seen + 1);
        Told export = Told.of(download(curl), () -> console.store.put("later", "not in the export"));
        assertThat(new String(export.body(), UTF_8).lines()).hasSize(10_000);
        assertThat(console.store.revision()).isGreaterThan(seen + 2);
        assertThat(curl.connectionBudget().bytesHeld()).isZero();
    }

    private static Answer.Download download(Caller caller) {
        return (Answer.Download) caller.ask("GET", "/export", Map.of(), new byte[0]);
    }

    /// Tests invariant I2.
    @Test
    void exportOfThePast_isImportedByteForByte() {
        Key odd = Key.of(new byte[] {'f', '/', (byte) 0xff});
        console.store.put(odd, new byte[] {0, (byte) 0xfe});
        console.store.put("f/sum", "=1+1");
        console.store.put("other", "1");
        String then = "r" + console.store.revision();
        for (String format : List.of("ndjson", "json", "csv")) {
            curl.transact("{'then': [{'op': 'delete', 'prefix': 'f/'}]}");

            byte[] file = curl.get("/export", "prefix", "f/", "at", then, "format", format)
                    .body();

            assertThat(Told.of(curl.ask("POST", "/import", Map.of(), file)).number("/keys"))
                    .isEqualTo(2);
            assertThat(console.store.get(odd).orElseThrow().value().bytes()).containsExactly(0, 0xfe);
            assertThat(curl.get("/value", "key", "f/sum").at("/value")).isEqualTo("=1+1");
        }
    }

    @Test
    void export_ofAValueThatCanNeverFit_isRefusedForGood_beforeItBegins() {
        console.store.put(Key.of("long"), new byte[4 << 20]);

        for (String path : List.of("/export", "/export/preview")) {
            assertThatThrownBy(() -> curl.get(path)).hasMessageContaining("longer than 3276800 bytes");
        }
    }

    /// Tests invariant I1.
    @Test
    @Tag("ci")
    void rights_holdForEveryKey_andForAsLongAsAnExportLasts() {
        Caller root = console.root();
        console.access.putRole(
                root.principal(), new Role("app", List.of(new Grant(Right.WRITE, KeyRange.prefix("app/")))));
        Caller ada = console.user(root.principal(), "ada", "app");
        String file = "app:\n  a: 1\nsecret: 2\n";
        List<Runnable> forbidden = List.of(
                () -> ada.upload("POST", "/import", file),
                () -> ada.upload("POST", "/import/preview", file),
                () -> ada.upload("PUT", "/value/raw", "", "key", "secret"),
                () -> ada.transact("{'if': [{'key': 'secret', 'value': '2'}]}"),
                () -> ada.transact("{'else': [{'op': 'get', 'key': 'secret'}]}"),
                () -> ada.get("/export"),
                () -> ada.get("/export/preview"));
        forbidden.forEach(call -> assertThatThrownBy(call::run)
                .satisfiesAnyOf(
                        thrown -> assertThat(thrown).isInstanceOf(DeniedException.class),
                        thrown -> assertThat(thrown).hasCauseInstanceOf(DeniedException.class)));

        ada.upload("POST", "/import", lines(5000), "prefix", "app/");

        assertThat(ada.get("/value", "key", "app/K1").at("/by")).isEqualTo("ada");
        assertThatThrownBy(() -> Told.of(download(root), () -> root.send("DELETE", "/session")))
                .isInstanceOf(CancellationException.class);
    }
}

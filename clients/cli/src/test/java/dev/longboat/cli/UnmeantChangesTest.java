package dev.longboat.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A variable that is not set, a failed line or a call without effect changes no other keys.
final class UnmeantChangesTest {
    private final ServedStore served;
    private final Store store;
    private final Path file;

    UnmeantChangesTest(@TempDir Path directory) throws IOException {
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
            strings = {
                "purge|--prefix|",
                "purge|--from|",
                "purge|--from||--to|z",
                "purge|--keep-history|--prefix|",
                "trim|--prefix|",
                "trim|--from|",
                "del|--prefix|",
                "txn|then delprefix ''",
                "txn|if a absent|then get a|else delprefix ''",
                "revert|--prefix||--rev|1",
                "revert|--from||--rev|1|--yes",
                "undo|3|--prefix|",
                "import|FILE|--format|env|--prefix||--replace|--yes",
                "import|FILE|--format|env|--replace|--yes"
            })
    void emptySelector_isRefused_withOrWithoutATerminal(String line) throws IOException {
        Files.writeString(file, "B=1\n");
        store.put("a", "1");
        long revision = store.put("a", "2").revision();

        run(2, line);
        assertThat(served.err()).containsAnyOf("--all", "leave it out");
        served.typing("yes\n");
        run(2, line);

        assertThat(store.revision()).isEqualTo(revision);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "purge|--all",
                "purge|--to|z",
                "del|--all",
                "txn|--all|then delprefix ''",
                "revert|--all|--rev|1",
                "undo|2",
                "import|FILE|--format|env|--replace|--all"
            })
    void everyKey_isChangedWhenThatIsSaid(String line) throws IOException {
        Files.writeString(file, "B=1\n");
        store.put("a", "1");

        run(0, line);

        assertThat(store.get("a")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"set new --file /missing", "get missing", "sett new 1", "set new O'Brien'"})
    void script_endsAtItsFirstFailure_unlessItKeepsGoing(String failing) {
        byte[] script = ("set old 1\n" + failing + "\npurge old\n").getBytes(UTF_8);

        int code = served.piping(script).lbclient("shell");
        assertThat(code).isPositive();
        assertThat(served.err()).contains("the script ends at stdin:2");
        assertThat(store.get("old")).isPresent();

        assertThat(served.piping(script).lbclient("shell", "--keep-going")).isEqualTo(code);
        assertThat(store.get("old")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "del|--prefix|none/",
                "del|--prefix|a|--dry-run",
                "purge|none",
                "trim|a",
                "txn|then del none",
                "txn|if a absent|then set a 2|else del none"
            })
    void callThatChangesNothing_printsNoRevisionToUndo(String line) {
        store.put("a", "1");

        assertThat(run(0, line + "|-o|json")).startsWith("{").doesNotContain("revision");
    }

    @Test
    void deleteInBatches_printsAllRevisionsToUndo() {
        store.putAll(IntStream.range(0, 1500)
                .mapToObj(i -> Operation.put("k/" + i, "v"))
                .toList());

        assertThat(run(0, "del|--prefix|k/").lines()).contains("revisions=3-4");

        run(0, "undo|3-4");
        assertThat(store.count(RangeQuery.prefix("k/"))).isEqualTo(1500);
    }
}

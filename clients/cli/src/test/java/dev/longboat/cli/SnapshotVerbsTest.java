package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.cli.source.etcd.MadeSnapshot;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The verbs read, import and revert from a snapshot file of etcd.
@Tag("ci")
final class SnapshotVerbsTest {
    private final MadeSnapshot made = new MadeSnapshot()
            .grant(7, 120)
            .put("shop/z", "first")
            .put("shop/a", "second")
            .put("lock", "mine", 7)
            .put("shop/z", "changed")
            .put("shop/gone", "soon")
            .delete("shop/gone");

    @AutoClose
    private final ServedStore served;

    private final Path file;

    SnapshotVerbsTest(@TempDir Path directory) throws IOException {
        served = new ServedStore(directory.resolve("data"), StoreOptions.tiny());
        file = Files.write(directory.resolve("snapshot.db"), made.snapshot());
    }

    /// Runs a command with the file as its last word, and returns its output or its error.
    private String run(int code, String command) {
        String[] words = Stream.concat(Stream.of(command.split(" ")), Stream.of(file.toString()))
                .toArray(String[]::new);
        assertThat(served.lbclient(words)).as(served.err()).isEqualTo(code);
        return code == 0 ? served.out() : served.err();
    }

    @Test
    void reads_showTheKeysAndTheirPast() {
        assertThat(run(0, "getprefix shop/ --backup")).isEqualTo("shop/a\tsecond\nshop/z\tchanged\n");
        assertThat(run(0, "get shop/gone --rev 6 --backup")).startsWith("soon");
        assertThat(run(0, "history shop/z --backup")).containsSubsequence("changed", "first");
        assertThat(run(0, "export shop/ --backup")).hasLineCount(2);
        assertThat(run(4, "get shop/a --rev 8 --backup")).contains("future");
        assertThat(run(2, "get shop/a --as-of 1h --backup")).contains("times");
    }

    @Test
    void import_copiesKeysAndLeases_andCanBeRepeated() {
        assertThat(run(0, "import")).contains("keys_copied=3", "leases=1");
        assertThat(run(0, "import")).contains("keys_copied=0", "keys_present=3");

        assertThat(served.store().get("shop/z").orElseThrow().value().text()).isEqualTo("changed");
        assertThat(served.store().get("lock").orElseThrow().version().lease()).isEqualTo(7);
        assertThat(served.store().lease(7).orElseThrow().lease().ttl()).hasSeconds(120);
    }

    @Test
    void storeInUse_isNotReplacedUnasked_andGetsAFolderByRevert() {
        long revision = served.store().put("own", "kept").revision();

        assertThat(run(4, "import")).contains("'own'");
        assertThat(run(2, "import --replace")).contains("--all");
        assertThat(run(3, "import --prefix shpo/")).contains("no key");
        assertThat(served.store().revision()).isEqualTo(revision);

        run(0, "revert --prefix shop/ --yes --backup");
        assertThat(served.lbclient("getprefix", "")).isZero();
        assertThat(served.out()).isEqualTo("own\tkept\nshop/a\tsecond\nshop/z\tchanged\n");
    }

    @Test
    void cutFile_isRefused_andAMissingChecksumIsNamed() throws IOException {
        Files.write(file, Arrays.copyOf(made.snapshot(), 2000));
        assertThat(run(11, "import")).contains(file.toString(), "cut off");
        assertThat(run(11, "get lock --backup")).contains("cut off");

        Files.write(file, made.database());
        assertThat(run(0, "get lock --backup")).startsWith("mine");
        assertThat(served.err()).contains("no checksum");
    }
}

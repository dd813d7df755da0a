package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A command or a file gets the whole value that was meant, or nothing. The tests run the program
/// against a real store, which changes just before a value is fetched.
@Tag("ci")
final class LongValueVerbsTest {
    private static final Key KEY = Key.of("k");
    private static final String LONG = "x".repeat((1 << 20) + 1);

    private final ServedStore served;
    private final Path file;

    LongValueVerbsTest(@TempDir Path directory) throws IOException {
        file = Files.createDirectory(directory.resolve("out")).resolve("file");
        served = new ServedStore(
                directory.resolve("data"), StoreOptions.defaults().withMemoryBytes(8 << 20));
    }

    @AfterEach
    void close() throws Exception {
        served.close();
    }

    private void put(String value) {
        served.store().put(KEY, value.getBytes(StandardCharsets.UTF_8));
    }

    /// Runs a command for the change at a revision. The command copies its input to the file.
    private int watch(long revision) {
        return served.lbclient(
                "watch", "k", "--from-rev", "" + revision, "--count", "1", "--", "sh", "-c", "cat >" + file);
    }

    private void beforeDownload(Operation operation) {
        served.beforeDownload(() -> served.store().commit(Transaction.of(operation)));
    }

    @Test
    void commandOfAWatch_getsALongValue() {
        put(LONG);
        put("newer");

        assertThat(watch(2)).isZero();

        assertThat(file).hasContent(LONG);
    }

    @Test
    void commandOfAWatch_isNotRun_whenItsValueWasPurged() {
        put(LONG);
        beforeDownload(new Operation.Purge(KeyRange.only(KEY)));

        assertThat(watch(2)).isEqualTo(4);

        assertThat(file).doesNotExist();
    }

    @Test
    void commandOfAWatch_getsNoOlderValue_whenItsOwnWasErased() {
        put("older");
        put(LONG);
        beforeDownload(new Operation.Erase(KEY, 3));

        int code = watch(3);

        assertThat(file).doesNotExist();
        assertThat(code).isEqualTo(4);
    }

    @Test
    void commandOfAWatch_isNotRun_whenItsValueCannotBeFetched() {
        put(LONG);
        put("newer");
        served.beforeDownload(() -> served.store().trimTo(3));

        assertThat(watch(2)).isEqualTo(4);

        assertThat(served.err()).contains("not run for revision 2");
        assertThat(file).doesNotExist();
    }

    @Test
    void download_leavesTheFileOfAnotherDownloadAlone() throws IOException {
        put("mine");
        Path other = Files.writeString(file.resolveSibling("file.part"), "of another one");

        assertThat(served.lbclient("get", "k", "--out", file.toString())).isZero();

        assertThat(file).hasContent("mine");
        assertThat(other).hasContent("of another one");
        assertThat(file.resolveSibling("").toFile().list()).containsExactlyInAnyOrder("file", "file.part");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(Files.getPosixFilePermissions(other));
    }

    @Test
    void download_isSynced_beforeItGetsItsName() throws IOException {
        put("value");
        try (Syncs syncs = new Syncs()) {
            assertThat(served.lbclient("get", "k", "--out", file.toString())).isZero();

            assertThat(syncs.in(file.resolveSibling(""))).containsExactly("lbclient-.part");
        }
    }

    @Test
    void download_keepsThePermissionsOfItsFile_andALinkToIt() throws IOException {
        put("secret");
        Files.setPosixFilePermissions(Files.createFile(file), PosixFilePermissions.fromString("r--r-----"));
        Path link = Files.createSymbolicLink(file.resolveSibling("link"), file);

        assertThat(served.lbclient("get", "k", "--out", link.toString())).isZero();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(link)))
                .isEqualTo("r--r-----");
        assertThat(link).isSymbolicLink();
        assertThat(file).hasContent("secret");
    }

    @Test
    void valueThatAPreviewLeavesOut_isNamed() {
        put(LONG);
        put("newer");

        assertThat(served.lbclient("revert", "k", "--at-rev", "2", "--dry-run")).isZero();

        assertThat(served.err()).contains("a value of k is left out");
    }

    @Test
    void valueThatATransactionLeavesOut_isNotShownAsEmpty() {
        put(LONG.repeat(9));

        assertThat(served.lbclient("txn", "then get k")).isZero();

        assertThat(served.out()).isEqualTo("1\tleft out\tk\t2\t1\t\n");
    }
}

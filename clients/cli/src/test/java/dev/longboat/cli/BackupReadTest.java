package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Verbs read a backup as they read the server when it was taken.
@Tag("ci")
final class BackupReadTest {
    @AutoClose
    private final BackedUpStore it;

    BackupReadTest(@TempDir Path directory) throws IOException {
        it = new BackedUpStore(directory);
        it.store.put("shop/a", "first");
        it.store.put("shop/gone", "once");
        it.store.put("shop/a", "compressed ".repeat(100));
        it.store.delete("shop/gone");
        it.run(0, "set shop/lock held --ttl 1h");
    }

    /// Tests invariant L9.
    @Test
    void everyRead_printsWhatTheServerPrinted_andLeavesTheBackupAsItWas() throws IOException {
        it.store.put("film", "frame ".repeat(900_000));
        Map<String, String> printed = new HashMap<>();
        for (String line : List.of(
                "get film",
                "get shop/a --rev 2",
                "get shop/a shop/lock shop/no -o json",
                "get --prefix shop/ --rev 3",
                "getprefix shop/ --long -o table",
                "getprefix shop/ --reverse --limit 1 -o json",
                "keys --count",
                "tree -o table",
                "tree --limit 1 -o table",
                "tree sh --rev 3 -o json",
                "range g t -o csv",
                "history shop/gone -o table",
                "history shop/a --limit 1 -o json",
                "export shop/")) {
            it.run(0, line);
            printed.put(line, it.served.out());
        }
        it.backUp();
        Map<Path, FileTime> before = files();
        it.run(0, "purge --all");
        printed.forEach((line, out) -> {
            it.run(0, line + " --backup BACKUP --context unknown");
            assertThat(withoutExpiry(it.served.out())).as(line).isNotEmpty().isEqualTo(withoutExpiry(out));
        });
        assertThat(files()).isEqualTo(before);
    }

    /// An export works an expiry out from the time that is left, so two differ by milliseconds.
    private static String withoutExpiry(String out) {
        return out.replaceAll("(\"expires_ms\":)\\d+", "$1TIME");
    }

    @Test
    void stoppedStore_isReadWithItsPast_andLeftAsItWas() throws IOException {
        try (Store store = Store.open(it.place, StoreOptions.tiny())) {
            store.put("a", "first");
            for (int i = 0; i < 50; i++) {
                store.put("many/" + i, "long ".repeat(100));
            }
            store.put("a", "second", Duration.ofHours(1));
            assertThat(it.run(10, "get a --backup BACKUP")).contains("is open; stop its program");
        }
        Map<Path, FileTime> before = files();
        assertThat(it.run(0, "get a --backup BACKUP")).contains("second", "stopped store", "revision 53");
        assertThat(it.run(0, "get a --rev 2 --backup BACKUP")).startsWith("first");
        assertThat(it.run(0, "get many/0 --backup BACKUP")).startsWith("long ".repeat(100));
        assertThat(it.run(0, "keys --count --backup BACKUP")).startsWith("51");
        assertThat(files()).isEqualTo(before);
    }

    private Map<Path, FileTime> files() throws IOException {
        Map<Path, FileTime> times = new HashMap<>();
        try (Stream<Path> files = Files.walk(it.place)) {
            for (Path file : files.toList()) {
                times.put(file, Files.getLastModifiedTime(file));
            }
        }
        return times;
    }

    @Test
    void momentBeforeAPurge_comesFromTheEarlierEncryptedBackup() throws IOException {
        String key = " --backup-key-file BACKUP.key";
        it.run(0, "backup-key BACKUP.key");
        it.run(0, "backup --incremental --to BACKUP" + key);
        Instant moment = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
        await().until(() -> Instant.now().isAfter(moment.plusMillis(10)));
        it.run(0, "purge shop/a");
        it.store.delete("shop/lock");
        Map<Path, byte[]> first = new HashMap<>();
        for (Path file : files().keySet().stream().filter(Files::isRegularFile).toList()) {
            first.put(file, Files.readAllBytes(file));
        }
        it.run(0, "backup --incremental --to BACKUP" + key);
        // Unlike a schedule, a manual backup has pruned the one before it.
        for (Map.Entry<Path, byte[]> file : first.entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }

        Map<Path, FileTime> before = files();
        it.run(3, "get shop/a --backup BACKUP" + key);
        assertThat(it.run(0, "get shop/a --backup BACKUP --as-of " + moment + key))
                .contains("compressed", "backups/0000000001");
        assertThat(it.run(0, "get shop/lock --backup BACKUP --as-of " + moment + key))
                .contains("held")
                .doesNotContain("backups/0000000001");
        assertThat(it.run(0, "revert --prefix shop/ --yes --backup BACKUP --rev 4" + key))
                .contains("backups/0000000001");
        assertThat(it.values("shop/")).containsOnlyKeys("a", "gone");
        assertThat(it.run(10, "get shop/a --backup BACKUP --as-of 2999-01-01" + key))
                .contains("leave out --as-of", "in place of --as-of");
        assertThat(it.run(10, "get shop/a --backup BACKUP")).contains("--backup-key-file");
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void wrongInput_isNamed() throws IOException {
        assertThat(it.run(10, "get shop/a --backup BACKUP")).contains("does not exist");
        Files.write(Path.of(it.place + ".tgz"), new byte[] {0x1f, (byte) 0x8b, 8});
        assertThat(it.run(10, "get shop/a --backup BACKUP.tgz")).contains("unpack");
        it.backUp();
        assertThat(it.run(4, "get shop/a --backup BACKUP --rev 99")).contains("in the future");
        assertThat(it.run(2, "get shop/a --backup=")).contains("PLACE");
        assertThat(it.run(2, "get shop/a --backup-key-file BACKUP.key")).contains("--backup only");
        assertThat(it.served.lbclient(Map.of("TMPDIR", it.scratch + "/none"), "keys", "--backup", it.place.toString()))
                .isEqualTo(10);
        assertThat(it.served.err()).contains("TMPDIR");

        Path segment = files().keySet().stream()
                .filter(file -> file.toString().contains(".seg"))
                .findAny()
                .orElseThrow();
        Files.write(segment, new byte[4], StandardOpenOption.WRITE);
        assertThat(it.run(11, "get shop/a --backup BACKUP")).contains("damaged");
    }
}

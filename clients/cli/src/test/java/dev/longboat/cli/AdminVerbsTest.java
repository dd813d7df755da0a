package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Retention;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With the command line alone, an operator can back up a running server, restore it, and find
/// damage (L1, L2). The tests run the program in this process against a real store with the real
/// doors.
@Tag("ci")
final class AdminVerbsTest {
    /// The tests write so little that nothing is merged, so every file stays where it is.
    private static final StoreOptions OPTIONS = StoreOptions.defaults().withMemoryBytes(32 << 20);

    private final Path directory;
    private final ServedStore served;
    private final Store store;

    AdminVerbsTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.served = new ServedStore(directory.resolve("data"), OPTIONS);
        this.store = served.store();
        for (int i = 0; i < 300; i++) {
            store.put(Key.of("key" + i), new byte[i * 7]);
        }
    }

    @AfterEach
    void close() throws InterruptedException {
        served.close();
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    @Test
    void backup_isMade_broughtUpToDate_verifiedAndRestored() {
        assertThat(served.lbclient("backup", "--to", path("backup")))
                .describedAs(served.err())
                .isZero();
        assertThat(served.out()).contains("revision=" + store.revision()).contains("sent_bytes=");
        assertThat(served.lbclient("backup", "--to", path("backup"))).isEqualTo(2);
        assertThat(served.err()).contains("--incremental");
        store.put(Key.of("later"), new byte[10]);
        assertThat(served.lbclient("backup", "--to", path("backup"), "--incremental"))
                .isZero();
        assertThat(served.out()).contains("revision=" + store.revision());
        assertThat(served.lbclient("verify", "--backup", path("backup"))).isZero();
        assertThat(served.out()).contains("verdict=sound");
        assertThat(served.lbclient(
                        "restore", "--from", path("backup"), "--data", path("back"), "--revision-bump", "500"))
                .describedAs(served.err())
                .isZero();
        assertThat(served.out()).contains("revision=" + (store.revision() + 500));
        assertThat(served.lbclient("verify", "--data", path("back")))
                .describedAs(served.err())
                .isZero();
        assertThat(served.out()).contains("verdict=sound");
        try (Store back = Store.open(directory.resolve("back"), StoreOptions.tiny())) {
            assertThat(back.revision()).isEqualTo(store.revision() + 500);
            assertThat(back.get(Key.of("later")).orElseThrow().value().bytes()).hasSize(10);
            assertThat(back.statistics().keys()).isEqualTo(301);
        }
    }

    @Test
    void storeRestoredFromAnOlderBackup_doesNotReplaceANewerOne() throws IOException, InterruptedException {
        assertThat(served.lbclient("backup", "--to", path("older"))).isZero();
        store.put(Key.of("later"), new byte[10]);
        Files.createDirectories(directory.resolve("repository/backups"));
        assertThat(served.lbclient("restore", "--from", path("older"), "--data", path("back")))
                .isZero();
        ServedStore restored = new ServedStore(directory.resolve("back"), OPTIONS);
        try {
            for (String newer : List.of(path("plain"), path("repository"))) {
                assertThat(served.lbclient("backup", "--to", newer)).isZero();
                assertThat(restored.lbclient("backup", "--to", newer, "--incremental"))
                        .isEqualTo(10);
                assertThat(restored.err()).contains("lacks its changes");
                assertThat(served.lbclient("verify", "--backup", newer)).isZero();
                assertThat(served.out()).contains("revision=" + store.revision());
            }
            // The first replaces its source, the second its own backup.
            assertThat(restored.lbclient("backup", "--to", path("older"), "--incremental"))
                    .isZero();
            assertThat(restored.lbclient("backup", "--to", path("older"), "--incremental"))
                    .isZero();
        } finally {
            restored.close();
        }
    }

    @Test
    void rolledBackStore_doesNotReplaceABackupWhoseRevisionItHasPassed() throws IOException, InterruptedException {
        Path old = directory.resolve("old");
        store.checkpoint(old);
        Files.write(old.resolve("IDENTITY"), Files.readAllBytes(directory.resolve("data/IDENTITY")));
        try (Store other = Store.open(old, OPTIONS)) {
            other.put("other", "1");
            other.trimTo(other.put("other", "2").revision());
        }
        store.put("order", "7");
        Files.createDirectories(directory.resolve("repository/backups"));
        ServedStore rolledBack = new ServedStore(old, OPTIONS);
        try {
            for (String place : List.of(path("plain"), path("repository"))) {
                assertThat(served.lbclient("backup", "--to", place)).isZero();
                assertThat(rolledBack.lbclient("backup", "--to", place, "--incremental"))
                        .isEqualTo(10);
                assertThat(rolledBack.err()).contains("lacks its changes");
                assertThat(served.lbclient("backup", "--to", place, "--incremental"))
                        .isZero();
            }
        } finally {
            rolledBack.close();
        }
    }

    @Test
    void whatCannotBeDone_isSaidInOneLine_andChangesNothing() throws IOException {
        assertThat(served.lbclient("restore", "--from", path("nothing"), "--data", path("back")))
                .isEqualTo(10);
        assertThat(served.err()).contains("nothing", "does not exist").hasLineCount(1);
        Files.createDirectory(directory.resolve("nobackup"));
        assertThat(served.lbclient("restore", "--from", path("nobackup"), "--data", path("back")))
                .isEqualTo(10);
        assertThat(served.err()).contains("no backup").hasLineCount(1);
        assertThat(served.lbclient("backup", "--to", path("data"))).isEqualTo(10);
        assertThat(served.err()).contains("belongs to no backup");
        assertThat(served.lbclient("verify", "--data", path("data"))).isEqualTo(10);
        assertThat(served.err()).contains("LOCK");
        assertThat(served.lbclient("verify")).isEqualTo(2);
        assertThat(served.lbclient("backup")).isEqualTo(2);
        assertThat(served.lbclient("restore", "--from", path("a"), "--data", path("b"), "--revision-bump", "-1"))
                .isEqualTo(2);
        assertThat(directory.resolve("back")).doesNotExist();
    }

    @Test
    void encryptedBackup_needsItsKey_isListed_andIsDeletedOnlyWithYes() {
        String key = "--backup-key-file=" + path("key");
        assertThat(served.lbclient("backup-key", path("key"))).isZero();
        assertThat(served.lbclient("backup", "--to", path("kept"), key)).isZero();
        assertThat(served.lbclient("backup-key", path("key"), "--rotate")).isZero();
        assertThat(served.err()).contains("renew every copy");
        assertThat(served.lbclient("backup", "--to", path("kept"), "--incremental", key))
                .isZero();
        assertThat(served.lbclient("backup", "--to", path("kept"), "--incremental"))
                .isEqualTo(10);
        assertThat(served.err()).contains("is encrypted");

        assertThat(served.lbclient("backups", path("kept"), key, "--delete-line", "manual"))
                .isEqualTo(2);
        assertThat(served.lbclient("backups", path("kept"), key, "--delete-before", "3", "--yes"))
                .isEqualTo(2);
        assertThat(served.lbclient("backups", path("kept"), key)).isZero();
        assertThat(served.out()).contains("backups/0000000002", "lbclient", String.valueOf(store.revision()));
        assertThat(served.lbclient("restore", "--from", path("kept"), "--data", path("back"), key))
                .isZero();

        assertThat(served.lbclient("backups", path("kept"), key, "--delete-line", "manual", "--yes"))
                .isZero();
        assertThat(directory.resolve("kept/pieces")).isEmptyDirectory();
    }

    /// It takes until the owner renews its lease.
    @Test
    @Tag("ci")
    void lineOfARunningOwner_isListedWithItsAddress_andIsDeletedOnlyAfterItsStop() {
        BackupPlan plan = BackupPlan.to(directory.resolve("kept"));
        ScheduledBackups.init(plan);
        String line;
        try (Store owner = Store.open(directory.resolve("owner"), StoreOptions.tiny())) {
            owner.put("k", "v");
            ScheduledBackups backups = ScheduledBackups.start(owner, plan);
            while (backups.age().isEmpty()) {
                LockSupport.parkNanos(20_000_000);
            }
            assertThat(served.lbclient("backups", path("kept"))).isZero();
            assertThat(served.out()).contains(":" + path("owner"));
            line = served.out().replaceAll("(?s).*(server-[0-9a-f]+).*", "$1");

            assertThat(served.lbclient("backups", path("kept"), "--delete-line", line, "--yes"))
                    .isEqualTo(4);

            assertThat(served.err()).contains(path("owner") + " writes this line; stop it first");
            assertThat(directory.resolve("kept/backups")).isNotEmptyDirectory();
        }
        assertThat(served.lbclient("backups", path("kept"), "--delete-line", line, "--yes"))
                .isZero();
        assertThat(served.out()).doesNotContain(path("owner"));
    }

    @Test
    void repository_isWritten_verified_andRestored_alsoAsOfAMoment() throws IOException {
        Files.createDirectories(directory.resolve("kept/backups"));
        assertThat(served.lbclient("backup", "--to", path("kept"))).isZero();
        assertThat(served.lbclient("backup", "--to", path("kept"))).isEqualTo(2);
        assertThat(served.lbclient("backup", "--to", path("kept"), "--incremental"))
                .isZero();

        assertThat(served.lbclient("verify", "--backup", path("kept"))).isZero();
        assertThat(served.out()).contains("verdict=sound", "kept/backups/0000000002");
        assertThat(served.lbclient("verify", "--backup", path("kept/backups/0000000001")))
                .isEqualTo(10);
        assertThat(served.err()).contains("has no backup 1");
        assertThat(served.lbclient("restore", "--from", path("kept"), "--data", path("back"), "--as-of", "2999-01-01"))
                .isEqualTo(10);
        assertThat(served.err()).contains("knows nothing of");
        assertThat(served.lbclient("restore", "--from", path("kept"), "--data", path("back")))
                .isZero();
    }

    @Test
    void bucketThatIsNamedWrongly_isAMistakeOfTheCommandLine() {
        assertThat(served.lbclient("backup", "--to", "s3://")).isEqualTo(2);
        assertThat(served.err()).contains("s3://bucket/prefix");
        assertThat(served.lbclient("verify", "--backup", "s3://bucket", "--s3-endpoint", "127.0.0.1:1"))
                .isEqualTo(2);
        assertThat(served.err()).contains("is not a URL");
    }

    @Test
    void damagedBackup_isRefused() throws IOException {
        served.lbclient("backup", "--to", path("backup"));
        Path segment;
        try (Stream<Path> files = Files.list(directory.resolve("backup/files"))) {
            segment = files.filter(file -> file.getFileName().toString().startsWith("journal-"))
                    .findFirst()
                    .orElseThrow();
        }
        flip(segment, 100);
        assertThat(served.lbclient("verify", "--backup", path("backup"))).isEqualTo(11);
        assertThat(served.lbclient("restore", "--from", path("backup"), "--data", path("back")))
                .isEqualTo(11);
        assertThat(served.err()).contains(segment.getFileName().toString());
        assertThat(directory.resolve("back")).doesNotExist();
    }

    /// The damage stays in every backup that has the damaged file, also when the file is not sent
    /// again, and until the store no longer needs it.
    @Test
    void backupOfADamagedStore_isMade_andTellsOfTheDamage() throws IOException {
        store.put(Key.of("long"), "long".repeat(1 << 19).getBytes(StandardCharsets.ISO_8859_1));
        Path segment = directory.resolve("data/journal/00000001.seg");
        flip(segment, Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf("longlong"));

        assertThat(served.lbclient("backup", "--to", path("backup"))).isEqualTo(11);
        assertThat(served.out()).contains("revision=").contains("damage=journal/00000001.seg from byte ");
        assertThat(served.err()).contains("the backup is made, but the store is damaged");
        assertThat(served.lbclient("verify", "--backup", path("backup"))).isEqualTo(11);
        assertThat(served.out()).contains("verdict=damaged").contains("damage=journal/00000001.seg");
        assertThat(served.lbclient("backup", "--to", path("backup"), "--incremental"))
                .isEqualTo(11);
        assertThat(served.lbclient("restore", "--from", path("backup"), "--data", path("back")))
                .describedAs(served.err())
                .isEqualTo(11);
        assertThat(served.out()).contains("revision=", "damage=journal/00000001.seg");
        assertThat(served.err()).contains("no other backup", "lbserver recover --data " + path("back"));
    }

    @Test
    void stat_showsTheSettingsThatTheStoreKeeps() {
        store.configure(store.settings()
                .withRetention(new Retention.Age(Duration.ofHours(36)))
                .withLeasesMax(7));
        assertThat(served.lbclient("stat")).isZero();
        assertThat(served.out()).contains("retention=36h", "leases_max=7", "compression=none");
        store.configure(store.settings().withRetention(new Retention.Versions(3)));
        assertThat(served.lbclient("stat", "-o", "json")).isZero();
        assertThat(served.out()).contains("\"retention\":\"newest-3\"", "\"leases_max\":7");
    }

    /// The damaged value is too long for a cache, so its only copy is in the file.
    @Test
    void scrub_findsDamage_andSaysSoByItsExitCode() throws IOException, InterruptedException {
        store.put(Key.of("long"), "long".repeat(1 << 19).getBytes(StandardCharsets.ISO_8859_1));
        assertThat(served.lbclient("scrub", "start", "--rate", "1000000000")).isZero();
        awaitPasses(1);
        assertThat(served.lbclient("scrub")).isZero();
        assertThat(served.out()).contains("state=idle").contains("passes=1").contains("findings=0");
        assertThat(served.lbclient("scrub", "-o", "json")).isZero();
        assertThat(served.out()).contains("\"damage\":[]");
        Path segment = directory.resolve("data/journal/00000001.seg");
        flip(segment, Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf("longlong"));
        assertThat(served.lbclient("scrub", "start")).isIn(0, 11);
        awaitPasses(2);
        assertThat(served.lbclient("scrub", "-o", "json")).isEqualTo(11);
        assertThat(served.out()).contains("\"damage\":[\"journal/00000001.seg");
        assertThat(served.lbclient("stat")).isZero();
        assertThat(served.out()).contains("scrub_passes=2").contains("scrub_findings=1");
        assertThat(served.lbclient("scrub", "pause")).isEqualTo(11);

        flip(segment, Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf("longlong") - 4);
        assertThat(served.lbclient("scrub", "start")).isIn(0, 11);
        awaitPasses(3);
        assertThat(served.lbclient("scrub")).isZero();
        assertThat(served.out()).contains("findings=0").contains("healed=1");
        assertThat(served.lbclient("stat")).isZero();
        assertThat(served.out()).contains("scrub_findings=0").contains("scrub_healed=1");
    }

    private void awaitPasses(long count) throws InterruptedException {
        while (store.core().scrub().status().passes() < count) {
            Thread.sleep(5); // The scrub runs on another thread; the loop waits for its passes.
        }
    }

    private static void flip(Path file, int offset) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(new byte[] {(byte) (bytes[offset] ^ 1)}), offset);
        }
    }

    @Test
    void ping_needsNoRights(@TempDir Path secrets) throws IOException {
        Path password = Files.writeString(secrets.resolve("password"), "secret words");
        assertThat(served.lbclient("user", "add", "root", "--roles=root", "--password-file=" + password))
                .isZero();
        assertThat(served.lbclient("stat")).isEqualTo(9);
        assertThat(served.lbclient("ping")).isZero();
        assertThat(served.out()).contains("ready=true").doesNotContain("takes_writes");
    }
}

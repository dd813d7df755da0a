package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.backup.Restored;
import dev.longboat.backup.internal.BackupDirectory;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.manifest.Manifest;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import dev.longboat.upgrade.Upgrade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/// Tests what a restore asks for before it begins, and what it leaves in the journal.
final class StoreRestoreTest {
    private static final StoreOptions OPTIONS =
            StoreOptions.tiny().toBuilder().ballastBytes(0).build();

    private final SimClock clock = new SimClock();
    private final SimDisk backup = new SimDisk();
    private final SimDisk target = new SimDisk();

    @Test
    void slowRestore_ofAStoreWithALongLease_leavesNoEntryToReplay() throws IOException {
        try (Store store = Store.open(new StorePorts(new SimDisk(), clock, new SimRandomness(1), false), OPTIONS)) {
            store.grant(Duration.ofHours(1));
            try (BackupDirectory directory = BackupDirectory.open(backup, clock);
                    BackupSource source = new BackupSource(store.core().image(), directory.held())) {
                directory.acceptAll(source);
            }
        }
        target.onEveryCall(_ -> clock.advance(Duration.ofMillis(100)));

        Restored restored = StoreRestore.restore(
                FinishedBackup.on(backup),
                new StorePorts(target, clock, new SimRandomness(2), false),
                "data",
                1000,
                OPTIONS);

        Subtree data = new Subtree(target, "data");
        long flushed;
        try (Manifest manifest = Manifest.open(data, restored.store())) {
            flushed = manifest.state().applied().index();
        }
        try (Store store = Store.open(new StorePorts(data, new SimClock(), new SimRandomness(3), false), OPTIONS)) {
            assertThat(store.parts.state().index()).isEqualTo(flushed);
        }
    }

    @Test
    void restore_leavesMergesToTheServer() throws IOException {
        try (Store store = Store.open(new StorePorts(new SimDisk(), clock, new SimRandomness(1), false), OPTIONS)) {
            store.parts.background().postponeMerges();
            for (int i = 0; i < 300; i++) {
                store.commit(Transaction.of(Operation.put("key" + i % 30, "value")));
            }
            try (BackupDirectory directory = BackupDirectory.open(backup, clock);
                    BackupSource source = new BackupSource(store.core().image(), directory.held())) {
                directory.acceptAll(source);
            }
        }
        FinishedBackup finished = FinishedBackup.on(backup);

        StoreRestore.restore(finished, new StorePorts(target, clock, new SimRandomness(2), false), "data", 1, OPTIONS);

        assertThat(finished.catalogue().files())
                .filteredOn(file -> file.name().startsWith("tables/"))
                .hasSizeGreaterThan(8)
                .allSatisfy(
                        file -> assertThat(target.exists("data/" + file.name())).isTrue());
    }

    @Test
    void backupOfTheOlderFormat_needsSpaceForItsCopyAndForTheUpgrade() throws IOException {
        FinishedBackup older = olderBackup();
        long bytes = older.catalogue().bytes();

        target.capacityBytes(2 * bytes + 8192);
        assertThatThrownBy(() -> StoreRestore.checkRoom(target, older))
                .isInstanceOf(DiskFullException.class)
                .hasMessageContaining("older format");

        target.capacityBytes(bytes + Upgrade.bytesNeeded(bytes));
        StoreRestore.checkRoom(target, older);
    }

    private FinishedBackup olderBackup() throws IOException {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.exists(root.resolve("mvnw"))) {
            root = root.resolve("..").normalize();
        }
        try (ZipInputStream zip = new ZipInputStream(
                Files.newInputStream(root.resolve("testing/testdata/releases/748e4b7/backup-full.zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    backup.atRest().put(entry.getName().replaceFirst("backup/", ""), zip.readAllBytes());
                }
            }
        }
        return FinishedBackup.on(backup);
    }
}

package dev.longboat.engine.internal.inspect;

import dev.longboat.api.StoreFormatException;
import dev.longboat.api.internal.StoreReport;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.NodeLayout;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.ReadingDisk;
import dev.longboat.engine.internal.check.NodeExamination;
import dev.longboat.engine.internal.check.StoreExamination;
import dev.longboat.upgrade.Upgrade;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Reads every file of a store that is not open and checks it against its checksums: the identity,
/// the manifest, every frame of every segment, every table, and the value behind every pointer. It
/// changes nothing. The directory may also be that of a stopped node of a cluster.
///
/// ```java
/// StoreReport report = StoreVerifier.verify(Path.of("data"), System.out::println);
/// report.findings().forEach(System.out::println);
/// ```
///
/// Confined to the thread that calls it.
public final class StoreVerifier {
    private StoreVerifier() {}

    /// Verifies the store in a directory.
    ///
    /// @param progress receives a line for each file that was read
    /// @throws dev.longboat.api.StoreLockedException when the store is open
    /// @throws StoreFormatException when the directory holds no store
    /// @throws dev.longboat.api.StoreFailedException when the directory cannot be read
    public static StoreReport verify(Path directory, Consumer<String> progress) {
        Disk disk = LinuxDisk.at(directory);
        try (Closeable _ = lock(disk)) {
            return verify(disk, progress);
        } catch (NoSuchFileException e) {
            throw new StoreFormatException(directory + ": there is no such directory", e);
        } catch (IOException e) {
            throw Failures.ofOpen(e);
        }
    }

    /// Whether a backup has the format of an earlier release. A restore upgrades the store that it
    /// makes, and leaves the backup as it is.
    ///
    /// @throws dev.longboat.api.CorruptionException when its manifest is missing or damaged
    public static boolean isOlderFormat(FinishedBackup backup) {
        return Upgrade.isNeeded(backup.manifest());
    }

    /// Whether the store in a directory has the format of an earlier release, so that opening it
    /// upgrades it. This is false if there is no store, or if its manifest cannot be read.
    public static boolean isOlderFormat(Path directory) {
        try {
            return Upgrade.isNeeded(LinuxDisk.at(directory));
        } catch (IOException _) {
            return false; // Opening the store reports what is wrong.
        }
    }

    /// Keeps the store from being opened meanwhile, and writes nothing. If there is no lock file,
    /// none is created: the store was never open in this place.
    public static Closeable lock(Disk disk) throws IOException {
        return disk.exists(DataDirectory.LOCK) ? disk.lockToRead(DataDirectory.LOCK) : () -> {};
    }

    /// Verifies the store in the root of any disk.
    public static StoreReport verify(Disk disk, Consumer<String> progress) throws IOException {
        AtomicLong bytes = new AtomicLong();
        Disk reading = new ReadingDisk(disk, bytes::addAndGet);
        StoreReport report = NodeLayout.isOn(disk)
                ? NodeExamination.run(reading, progress)
                : new StoreExamination(reading, progress).run();
        return new StoreReport(
                report.findings(),
                report.segments(),
                report.tables(),
                report.rows(),
                report.values(),
                bytes.get(),
                report.revision());
    }
}

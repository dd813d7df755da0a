package dev.longboat.cli.source;

import dev.longboat.api.BackupException;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.LockedException;
import dev.longboat.disk.NodeLayout;
import dev.longboat.disk.Randomness;
import dev.longboat.disk.Subtree;
import dev.longboat.disk.WriteMode;
import dev.longboat.engine.StoreRecovery;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.upgrade.Upgrade;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Reads the data directory of a stopped store or node as a backup. An opening writes, so it is a
/// copy that is opened. Immutable; holds no state.
public final class StoreDirectory {
    private static final List<String> FOLDERS = List.of("journal", "tables", "manifest");
    private static final String COPY = "store";
    private static final int BUFFER_BYTES = 1 << 20;

    private StoreDirectory() {}

    public static boolean isAt(Path path) {
        return Files.exists(path.resolve(DataDirectory.IDENTITY)) || isOfANode(path);
    }

    public static boolean isOfANode(Path path) {
        return Files.exists(path.resolve(NodeLayout.NODE));
    }

    /// Copies the store, which cannot be opened meanwhile. That of a node is what `lbserver
    /// recover` would make of it.
    ///
    /// @param scratch on whose file system the copy lies
    public static StoreBackup open(Path path, Path scratch) {
        ScratchDisk disk = new ScratchDisk(scratch, _ -> {});
        try {
            StoreBackup.requireDirectory(scratch);
            Disk source = LinuxDisk.at(path);
            Path root = isOfANode(path) ? path.resolve(NodeLayout.storeOn(source)) : path;
            Clock clock = new StoreBackup.StoppedClock(lastWriteMillis(root), 0);
            if (isOfANode(path)) {
                StoreRecovery.recover(source, new StorePorts(disk, clock, Randomness.system(), false), COPY, _ -> {});
            } else {
                try (Closeable _ =
                        source.exists(DataDirectory.LOCK) ? source.lockToRead(DataDirectory.LOCK) : () -> {}) {
                    copy(path, source, disk);
                }
            }
            return new StoreBackup(
                    disk,
                    StoreBackup.openCopy(new Subtree(disk, COPY), clock),
                    Instant.ofEpochMilli(clock.wallMillis()));
        } catch (LockedException e) {
            disk.close();
            throw new BackupException(
                    "the store in " + path + " is open; stop its program, or read from its server or a backup", e);
        } catch (IOException e) {
            disk.close();
            throw FinishedBackup.failure(e);
        } catch (RuntimeException e) {
            disk.close();
            throw e;
        }
    }

    /// The clock of the copy stands there, so that no history ages which the store still has.
    private static long lastWriteMillis(Path root) throws IOException {
        return files(LinuxDisk.at(root)).stream()
                .mapToLong(name -> root.resolve(name).toFile().lastModified())
                .max()
                .orElseThrow();
    }

    private static List<String> files(Disk source) throws IOException {
        List<String> files = new ArrayList<>(List.of(DataDirectory.IDENTITY));
        if (source.exists(DataDirectory.END)) {
            files.add(DataDirectory.END);
        }
        for (String folder : FOLDERS) {
            if (source.exists(folder)) {
                source.list(folder).forEach(name -> files.add(folder + "/" + name));
            }
        }
        return files;
    }

    private static void copy(Path path, Disk source, ScratchDisk disk) throws IOException {
        List<String> files = files(source);
        long bytes = files.stream()
                .mapToLong(name -> path.resolve(name).toFile().length())
                .sum();
        StoreBackup.requireSpace(disk, bytes + (StoreVerifier.isOlderFormat(path) ? Upgrade.bytesNeeded(bytes) : 0));
        disk.createDirectory(COPY);
        FOLDERS.forEach(folder -> disk.createDirectory(COPY + "/" + folder));
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        for (String name : files) {
            try (DiskFile from = source.openToRead(name);
                    DiskFile to = disk.create(COPY + "/" + name, WriteMode.BUFFERED)) {
                for (long at = 0; from.read(buffer.clear(), at) > 0; at += buffer.limit()) {
                    to.writeFully(buffer.flip(), at);
                }
            }
        }
    }
}

package dev.longboat.upgrade;

import dev.longboat.api.internal.StoreReport;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.Randomness;
import dev.longboat.journal.JournalOptions;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestFile;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.TableOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AtomicMoveNotSupportedException;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/// Converts a store of the older format to the present one, in its own directory. The caller holds
/// the lock of that directory. Immutable; holds no state.
///
/// 1. Read the manifest and the footers of the tables, and replay the journal. This finds the
///    damage that would have refused a start, and shows how much is live.
/// 2. Delete the files that the manifest does not list. Refuse unless 110 % of the live bytes and
///    64 KiB are free.
/// 3. In `.upgrading/` of the data directory, copy each table, row by row, and each value into new
///    segments. The rows of the journal's end become the newest tables. Every checksum is compared,
///    and every new file is synced and read back. Each copy must have the number of rows and the
///    range of revisions that the old manifest lists. A damaged value aborts the upgrade, with two
///    exceptions. If a removal covers its version, the row gets an empty value. If it was replaced
///    at or below the horizon, the row becomes a delete.
/// 4. Move the new segments and tables beside the old ones, and sync both directories. They have
///    ids that the old store never used.
/// 5. Move the new manifest, which has the next number, into `manifest/`, and sync that. **This
///    rename is the switch.**
/// 6. Delete `.upgrading/`. The store then opens, and deletes the old files like any that its
///    manifest does not list.
public final class Upgrade {
    /// The directory in a data directory that exists while an upgrade is under way.
    public static final String STAGING_DIRECTORY = ".upgrading";

    /// Headers, footers and the manifest fit into this many bytes besides [#SPARE_PERCENT].
    private static final long SPARE_BYTES = 64 << 10;

    /// New tables have more in their indexes, and values need frames.
    private static final long SPARE_PERCENT = 10;

    /// How the new files are written.
    ///
    /// @param progress receives a line at the beginning, every few seconds, and at the end
    public record Options(
            JournalOptions journal,
            TableOptions tables,
            Clock clock,
            Randomness randomness,
            Consumer<String> progress) {}

    private Upgrade() {}

    /// Whether the store in the root of a disk has the older format.
    public static boolean isNeeded(Disk disk) throws IOException {
        return OldStore.manifestOn(disk).isPresent();
    }

    /// Whether the store that has this manifest has the older format.
    public static boolean isNeeded(ByteBuffer manifest) {
        return OldManifest.of(manifest).isPresent();
    }

    /// Returns how much free space the upgrade of a store with this many live bytes needs.
    public static long bytesNeeded(long liveBytes) {
        return liveBytes + liveBytes * SPARE_PERCENT / 100 + SPARE_BYTES;
    }

    /// Reads everything that an upgrade would read, and changes nothing.
    ///
    /// @param progress receives a line for each part that was read
    /// @return the figures of the store, without findings
    /// @throws DamagedFileException at the first damage
    /// @throws java.util.NoSuchElementException when the store needs no upgrade
    public static StoreReport inspect(Disk disk, UUID store, Consumer<String> progress) throws IOException {
        return OldStore.on(disk, store).orElseThrow().inspect(progress);
    }

    /// Upgrades the store in the root of a disk if it has the older format, or finishes an upgrade
    /// that was interrupted. The old files are left for the opening of the store to delete.
    ///
    /// @return whether the store had the older format
    /// @throws DamagedFileException when the old store is damaged; it is as it was (UP3)
    /// @throws DiskFullException when there is no room for the new files; it is as it was (UP3)
    public static boolean runIfNeeded(Disk disk, UUID store, Options options) throws IOException {
        StagingDirectory staging = new StagingDirectory(disk);
        Optional<OldStore> old = OldStore.on(disk, store);
        if (old.isPresent()) {
            run(old.get(), staging, options);
        } else if (staging.exists()) {
            // The name of the new manifest must be durable before any old file is deleted.
            try (Manifest manifest = Manifest.open(disk, store)) {
                manifest.renew();
            }
            staging.delete();
        }
        return old.isPresent();
    }

    private static void run(OldStore old, StagingDirectory staging, Options options) throws IOException {
        long liveBytes = old.liveBytes();
        deleteLeftovers(old, staging);
        checkRoom(old.disk(), liveBytes);
        options.progress()
                .accept("the store has an older format and is upgraded now, once: " + Progress.shown(liveBytes)
                        + " to write");
        ManifestState state =
                write(old, staging, options, new Progress(liveBytes, options.clock(), options.progress()));
        long number = old.manifest().number() + 1;
        try {
            staging.commit(ManifestFile.nameOf(number), ManifestFile.whole(old.id(), number, state));
        } catch (AtomicMoveNotSupportedException e) {
            deleteLeftovers(old, staging);
            throw new IOException(
                    old.disk() + " has an older format. Its upgrade needs journal, tables and manifest on"
                            + " the file system of the data directory. The store is unchanged: copy them there for one start,"
                            + " or restore a backup",
                    e);
        }
        staging.delete();
        options.progress()
                .accept("the store is upgraded, at revision " + state.applied().revision());
    }

    private static void deleteLeftovers(OldStore old, StagingDirectory staging) throws IOException {
        for (String leftover : old.leftovers()) {
            old.disk().delete(leftover);
        }
        staging.delete();
    }

    private static void checkRoom(Disk disk, long liveBytes) throws IOException {
        long needed = bytesNeeded(liveBytes);
        long usable = disk.usableBytes();
        if (usable < needed) {
            throw new DiskFullException(disk + " has an older format. Its upgrade needs " + Progress.shown(needed)
                    + " for a while, and " + Progress.shown(usable)
                    + " are free. The store is unchanged: free some space,"
                    + " or move it to a larger disk");
        }
    }

    /// Writes the new files, or deletes them again if that fails.
    private static ManifestState write(OldStore old, StagingDirectory staging, Options options, Progress progress)
            throws IOException {
        try (StoreWriter writer = new StoreWriter(old, staging.create(), options, progress)) {
            return writer.write();
        } catch (IOException e) {
            try {
                staging.delete();
            } catch (IOException another) {
                e.addSuppressed(another);
            }
            throw e;
        }
    }
}

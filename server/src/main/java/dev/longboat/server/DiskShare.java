package dev.longboat.server;

import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Chooses the sizes of a store's files by the size of its disk, so that deleting makes room again
/// on a full disk: the live values of a segment, a memtable and a table fit into the room that the
/// ballast holds. On disks of 4 GiB and more, all sizes but that of tables are the usual ones.
/// Immutable; holds no state.
final class DiskShare {
    private static final long MIB = 1L << 20;
    private static final long BLOCK_BYTES = 4096;
    private static final long BALLAST_BYTES_MAX = 64 * MIB;

    /// The smallest segment holds the largest transaction and what surrounds it.
    private static final long SEGMENT_BYTES_MIN = 9 * MIB;

    /// A merge of two tables must fit into the ballast, after a flush and the removals before it.
    private static final long TABLE_BYTES_MAX = BALLAST_BYTES_MAX / 4;

    private DiskShare() {}

    /// Returns the size of the disk in bytes, or the quota if that is less.
    ///
    /// @param data the data directory, which need not exist yet
    /// @param quotaBytes 0 for none
    static long bytes(Path data, long quotaBytes) {
        Path existing = data.toAbsolutePath();
        while (existing.getParent() != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        long bytes = Long.MAX_VALUE;
        try {
            bytes = Files.getFileStore(existing).getTotalSpace();
        } catch (IOException _) {
            // The size is unknown, so it sets no limit.
        }
        return quotaBytes == 0 ? bytes : Math.min(bytes, quotaBytes);
    }

    /// Returns the size of the ballast: a sixteenth of the disk, up to an eighth of a small one,
    /// and 64 MiB at most.
    static long ballastBytes(long diskBytes) {
        long share = Math.max(diskBytes / 16, Math.min(diskBytes / 8, 16 * MIB));
        return Math.min(BALLAST_BYTES_MAX, share) & -BLOCK_BYTES;
    }

    /// Returns store options that suit a disk of this size. They do not set the ballast.
    static StoreOptions.Builder options(long diskBytes) {
        StoreOptions usual = StoreOptions.defaults();
        long segmentBytes = Math.max(SEGMENT_BYTES_MIN, diskBytes / 16) & -BLOCK_BYTES;
        long piece = Math.max(MIB, diskBytes / 64);
        long zeroAheadBytes = Math.max(MIB / 4, diskBytes / 256) & -BLOCK_BYTES;
        return usual.toBuilder()
                .segmentBytes((int) Math.min(usual.segmentBytes(), segmentBytes))
                .tableBytesMax(Math.min(TABLE_BYTES_MAX, piece))
                .replayBytesMax(Math.min(usual.replayBytesMax(), piece))
                .zeroAheadBytes((int) Math.min(usual.zeroAheadBytes(), zeroAheadBytes));
    }
}

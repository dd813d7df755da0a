package dev.longboat.server.node;

import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Chooses the sizes of a store's files by the size of its disk, so that deleting makes room again
/// on a full disk. The ballast must hold the last two flushes, and then the live values of a
/// segment and a merge of two tables. So on disks from 288 MiB it is as large as two segments, or
/// as eight tables. Immutable; holds no state.
final class DiskShare {
    private static final long MIB = 1L << 20;
    private static final long BLOCK_BYTES = 4096;
    private static final long BALLAST_BYTES_MAX = 128 * MIB;

    /// The smallest segment holds the largest transaction and what surrounds it.
    private static final long SEGMENT_BYTES_MIN = 9 * MIB;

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
    /// and 128 MiB at most.
    static long ballastBytes(long diskBytes) {
        long share = Math.max(diskBytes / 16, Math.min(diskBytes / 8, 16 * MIB));
        return Math.min(BALLAST_BYTES_MAX, share) & -BLOCK_BYTES;
    }

    /// Returns store options that suit a disk of this size. They do not set the ballast.
    static StoreOptions.Builder options(long diskBytes) {
        StoreOptions usual = StoreOptions.defaults();
        long ballastBytes = ballastBytes(diskBytes);
        return usual.toBuilder()
                .segmentBytes((int) (Math.max(SEGMENT_BYTES_MIN, ballastBytes / 2) & -BLOCK_BYTES))
                .tableBytesMax(Math.max(MIB, ballastBytes / 8))
                .replayBytesMax(Math.clamp(diskBytes / 64, MIB, usual.replayBytesMax()));
    }
}

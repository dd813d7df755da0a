package dev.longboat.console;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.RefusedException;
import dev.longboat.formats.Pair;
import dev.longboat.proto.v1.ErrorReason;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;

/// What an export would have. It is known before the first byte is sent, because after that a
/// refusal could not be told any more. Immutable.
///
/// @param leased how many of the keys have a lease
/// @param longestBytes the length of the longest value
record ExportSize(long revision, long keys, long valueBytes, long leased, long longestBytes) {
    /// The memory that a byte of a value takes on its way: as it is, as text, and in the buffer.
    private static final int HEAP_SHARE = 6;

    /// The memory of the buffers, which an export holds however short its values are.
    private static final int BUFFER_BYTES = 256 << 10;

    /// Looks at every key, and at no value. May block on disk.
    ///
    /// @throws RefusedException when a value is too long for an export
    static ExportSize of(GuardedSnapshot snapshot, List<KeyRange> parts, Predicate<KeyVersion> isLeasedElsewhere) {
        long keys = 0;
        long valueBytes = 0;
        long leased = 0;
        long longestBytes = 0;
        try (KeyCursor cursor = new PartsCursor(parts, snapshot::keys)) {
            while (cursor.next()) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new CancellationException("nobody waits for the export any more");
                }
                KeyVersion version = cursor.current().version();
                checkLength(version);
                keys++;
                valueBytes += version.valueBytes();
                leased += version.lease() != 0 || isLeasedElsewhere.test(version) ? 1 : 0;
                longestBytes = Math.max(longestBytes, version.valueBytes());
            }
        }
        return new ExportSize(snapshot.revision(), keys, valueBytes, leased, longestBytes);
    }

    static void checkLength(KeyVersion version) {
        if (version.valueBytes() > Pair.VALUE_BYTES_MAX) {
            throw new RefusedException(
                    ErrorReason.VALUE_TOO_LARGE,
                    "the value of " + version.key() + " is longer than " + Pair.VALUE_BYTES_MAX
                            + " bytes, which no export takes; lbclient export leaves it out",
                    "bytes_max",
                    Pair.VALUE_BYTES_MAX);
        }
    }

    /// Refuses an export for whose longest value the server never has room.
    void checkCanFit(ConnectionBudget budget) {
        if (longestBytes > budget.fittingBytesMax() / HEAP_SHARE) {
            throw new RefusedException(
                    budget.refusal(ErrorReason.VALUE_TOO_LARGE, "a value of the folder", longestBytes, HEAP_SHARE));
        }
    }

    /// Takes the memory that the export needs for its longest value, and returns how much that is.
    ///
    /// @throws RefusedException when the connection has no room
    long reserve(ConnectionBudget budget) {
        checkCanFit(budget);
        long bytes = BUFFER_BYTES + HEAP_SHARE * longestBytes;
        if (!budget.tryTakeOnTop(bytes)) {
            throw new RefusedException(budget.refusal());
        }
        return bytes;
    }
}

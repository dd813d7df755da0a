package dev.longboat.engine;

import dev.longboat.engine.Memtable.Row;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The newest rows of the keys that a [Memtable] has taken last. Watches and sites read each row
/// soon after it was written, and find it here without a search. A key may be missing, but its row
/// is never outdated.
///
/// Safe for concurrent use: one thread adds, any thread reads. A reader sees at least the rows up
/// to the revision at which it began.
final class LatestRows {
    /// A power of two.
    private static final int SLOTS = 1 << 13;

    private final @Nullable Row[] slots = new Row[SLOTS];

    /// @param row newer than all others of its key
    void add(Row row) {
        slots[slot(row.key())] = row;
    }

    /// Returns the newest row of a key; null if it is not here.
    @Nullable
    Row of(byte[] storedKey) {
        Row row = slots[slot(storedKey)];
        return row != null && Arrays.equals(row.key(), storedKey) ? row : null;
    }

    private static int slot(byte[] storedKey) {
        return Arrays.hashCode(storedKey) & (SLOTS - 1);
    }
}

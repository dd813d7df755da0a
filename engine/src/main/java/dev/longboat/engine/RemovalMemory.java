package dev.longboat.engine;

import dev.longboat.api.Key;
import dev.longboat.rows.Change;
import dev.longboat.rows.RowSource;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/// Remembers for a reader that goes forward which of the next revisions have been removed, for keys
/// with many removals. Each change would otherwise cost a step for every later removal of its key.
/// Confined to one thread at a time.
final class RemovalMemory {
    private static final int REVISIONS = 1 << 16;
    private static final int KEYS_MAX = 1024;

    /// A key is not remembered if its walk takes fewer steps.
    private static final int STEPS_MIN = 16;

    private final Map<Key, Known> known = new HashMap<>();

    /// The revision for which the first bit stands.
    private long first;

    /// @param through the revision up to which the removals of the key have been read
    private record Known(BitSet removed, long through) {}

    /// Whether a removal has taken away the change of a key at a revision.
    ///
    /// @param revision not below that of any earlier call
    /// @param began the store's revision when the read began
    boolean covers(RowSource set, byte[] storedKey, long revision, long began) throws IOException {
        if (revision - first >= REVISIONS) {
            known.clear();
            first = revision;
        }
        Key key = Key.ofStored(storedKey);
        Known before = known.getOrDefault(key, new Known(new BitSet(), 0));
        BitSet removed = before.removed();
        long last = Math.max(revision, before.through());
        int steps = last < began ? walk(set, storedKey, revision, last, began, removed) : 0;
        if (known.containsKey(key) || (steps >= STEPS_MIN && known.size() < KEYS_MAX)) {
            known.put(key, new Known(removed, began));
        }
        return removed.get(bit(revision));
    }

    /// Notes what the removals after `last` have taken from `revision` on, and counts the steps.
    private int walk(RowSource set, byte[] storedKey, long revision, long last, long began, BitSet removed)
            throws IOException {
        int steps = 0;
        long end = last;
        try (RowCursor rows = set.cursor(Interest.changedFrom(last))) {
            rows.seek(storedKey, began);
            for (; rows.valid() && rows.revision() > end && Arrays.equals(rows.key(), storedKey); steps++) {
                Change newer = VersionReader.changeAt(rows);
                if (newer instanceof Change.Removal removal) {
                    removed.set(bit(Math.min(removal.from(), removal.to() + 1)), bit(removal.to() + 1));
                    end = removal.from() <= revision ? Math.max(end, removal.to()) : end;
                    rows.next();
                } else { // Only removals matter, and each row names the one before it.
                    rows.seek(storedKey, Math.clamp(newer.at().openRemoval(), end, rows.revision() - 1));
                }
            }
        }
        return steps;
    }

    private int bit(long revision) {
        return Math.clamp(revision - first, 0, REVISIONS);
    }
}

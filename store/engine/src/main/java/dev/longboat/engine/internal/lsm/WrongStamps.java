package dev.longboat.engine.internal.lsm;

import dev.longboat.rows.Change;
import dev.longboat.rows.Effect;
import dev.longboat.rows.Moment;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/// Says that the commit time was found ahead of the clock. Once real time has passed the wrong
/// stamps, only this record tells them from right ones. It is a row of the store's own keyspace,
/// and takes no revision:
///
/// ```
/// key       keyspace 0 · 'w' · revision u64 · millis u64 · index of the entry u64; big-endian
/// payload   a put's without a value, whose version is 1, or 0 if it withdraws the record
/// ```
///
/// Immutable.
///
/// @param revision the newest one at that moment
/// @param millis what the clock said then. No commit up to that revision was made later
public record WrongStamps(long revision, long millis) {
    private static final byte KIND = 'w';
    private static final int REVISION_OFFSET = 2;
    private static final int KEY_BYTES = REVISION_OFFSET + 3 * Long.BYTES;

    /// Returns the effect that stores or withdraws this record.
    ///
    /// @param index that of the entry with the effect
    public Effect effect(boolean holds, long index, Moment at) {
        return new Effect(key(index), Change.Put.own(at, 0, holds ? 1 : 0, 0), 0);
    }

    /// Returns the latest time at which the records allow a revision to have been made.
    public static long latestMillisOf(long revision, TableSet set) throws IOException {
        Set<WrongStamps> holding = new HashSet<>();
        try (RowCursor rows = set.cursor()) {
            rows.seek(new WrongStamps(revision, 0).key(0), Long.MAX_VALUE);
            for (; rows.valid() && StoredKeys.isOwn(rows.key(), KIND, KEY_BYTES); rows.next()) {
                ByteBuffer key = ByteBuffer.wrap(rows.key()).position(REVISION_OFFSET);
                WrongStamps found = new WrongStamps(key.getLong(), key.getLong());
                if (VersionReader.changeAt(rows) instanceof Change.Put put && put.version() == 1) {
                    holding.add(found);
                } else {
                    holding.remove(found);
                }
            }
        }
        return holding.stream().mapToLong(WrongStamps::millis).min().orElse(Long.MAX_VALUE);
    }

    private byte[] key(long index) {
        return StoredKeys.own(KIND, revision, KEY_BYTES)
                .putLong(millis)
                .putLong(index)
                .array();
    }
}

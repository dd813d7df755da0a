package dev.longboat.rows;

import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/// The rows that say when leases end, in the store's own keyspace. The deadline of an
/// [expiring][LeaseRows.Kind#EXPIRING] lease is in milliseconds of the store's *real time*, which
/// counts its stops too. That of any other long lease is in its *uptime*: the time for which it has
/// been running, over all its starts and leaders.
///
/// ```
/// key      keyspace 0 · 'd' · lease u64 · index of the entry u64, inverted; both big-endian
/// payload  a put's, its `lease` the deadline, its value empty
/// ```
///
/// The rows of lease 0 hold the uptime itself, and a [Reading] as their create revision and
/// version. These rows take no revision, so the index tells them apart. The first one of each lease
/// is the newest, and alone counts. Immutable; holds no state.
public final class DeadlineRows {
    /// Stands in place of a lease in the rows that hold the uptime.
    public static final long UPTIME = 0;

    private static final byte DEADLINE = 'd';
    private static final int LEASE_OFFSET = 2;
    private static final int KEY_BYTES = LEASE_OFFSET + 2 * Long.BYTES;

    /// The store's real time, and what the wall clock showed at that moment. Immutable.
    public record Reading(long realMillis, long wallMillis) {
        /// Stands in the rows of earlier releases.
        public static final Reading NONE = new Reading(0, 0);

        /// Returns the reading in a row of the uptime.
        public static Reading of(Change row) {
            return row instanceof Change.Put put ? new Reading(put.createRevision(), put.version()) : NONE;
        }
    }

    private DeadlineRows() {}

    /// Returns the place before the first of these rows among the stored keys.
    public static byte[] first() {
        return new byte[] {StoredKeys.SYSTEM, DEADLINE};
    }

    /// Returns the effect that stores the deadline of a lease.
    ///
    /// @param index that of the entry with the effect
    public static Effect deadline(long lease, long millis, long index, Moment at) {
        return effect(lease, index, Change.Put.own(at, 0, 0, millis));
    }

    private static Effect effect(long lease, long index, Change.Put row) {
        return new Effect(
                StoredKeys.own(DEADLINE, lease, KEY_BYTES).putLong(~index).array(), row, 0);
    }

    /// Returns the effect that stores the uptime.
    ///
    /// @param index that of the entry with the effect
    public static Effect uptime(long millis, Reading time, long index, Moment at) {
        return effect(UPTIME, index, Change.Put.own(at, time.realMillis(), time.wallMillis(), millis));
    }

    /// Returns the deadline of an expiring lease by the wall clock; 0 if the rows lack it.
    public static long wallMillis(RowSource set, long lease) throws IOException {
        try (RowCursor rows = set.cursor()) {
            Reading time = newest(rows, UPTIME).map(Reading::of).orElse(Reading.NONE);
            return newest(rows, lease)
                    .filter(_ -> !time.equals(Reading.NONE))
                    .map(row -> Math.max(1, time.wallMillis() + millis(row) - time.realMillis()))
                    .orElse(0L);
        }
    }

    private static Optional<Change> newest(RowCursor rows, long lease) throws IOException {
        rows.seek(StoredKeys.own(DEADLINE, lease, KEY_BYTES).array(), Long.MAX_VALUE);
        return rows.valid() && isKey(rows.key()) && lease(rows.key()) == lease
                ? Optional.of(VersionReader.changeAt(rows))
                : Optional.empty();
    }

    public static boolean isKey(byte[] storedKey) {
        return StoredKeys.isOwn(storedKey, DEADLINE, KEY_BYTES);
    }

    /// Returns the id of the lease, or [#UPTIME], from the stored key of a row.
    public static long lease(byte[] storedKey) {
        return ByteBuffer.wrap(storedKey).getLong(LEASE_OFFSET);
    }

    /// Returns the index of the entry from the stored key of a row.
    public static long index(byte[] storedKey) {
        return ~ByteBuffer.wrap(storedKey).getLong(LEASE_OFFSET + Long.BYTES);
    }

    /// Returns the time that a row holds.
    ///
    /// @throws IllegalArgumentException when the row is no put
    public static long millis(Change row) {
        if (row instanceof Change.Put put) {
            return put.lease();
        }
        throw new IllegalArgumentException("a deadline without a time");
    }
}

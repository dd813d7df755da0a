package dev.longboat.engine.internal.lsm;

import dev.longboat.api.KeyRange;
import dev.longboat.api.internal.LargeChange;
import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Reach;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/// Remembers each transaction that changed at least [LargeChange#KEYS_MIN] keys of programs, by a
/// row in the store's own keyspace:
///
/// ```
/// key       keyspace 0 · 'm' · revision u64, big-endian
/// payload   a put's, by the author of the transaction, with its commit time:
///             version  how many keys got a value
///             lease    how many keys were deleted
///             value    the bytes with which all these keys begin, 200 at most
/// ```
///
/// Merges leave out the rows up to the horizon. A store that keeps only a limited number of
/// versions of each key should not grow with the number of writes, so in such a store large changes
/// are known for a day. Reads follow the same rules (E8).
///
/// Immutable; holds no state.
public final class LargeChanges {
    private static final byte KIND = 'm';
    private static final int PREFIX_BYTES_MAX = 200;

    private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

    private LargeChanges() {}

    /// Adds the row of a transaction.
    ///
    /// @param prefix the bytes with which all of its keys begin
    static void add(Memtable memtable, Moment at, long puts, long deletes, byte[] prefix) {
        byte[] value = prefix.length > PREFIX_BYTES_MAX ? Arrays.copyOf(prefix, PREFIX_BYTES_MAX) : prefix;
        memtable.add(key(at.revision()), new Change.Put(at, 0, puts, deletes, new Stored.Inline(value)));
    }

    /// Returns the large change that a row describes.
    ///
    /// @param author the name of its author
    /// @throws IllegalArgumentException when the row has no prefix
    public static LargeChange of(Change row, String author) {
        if (row instanceof Change.Put put && put.value() instanceof Stored.Inline(byte[] prefix)) {
            Moment at = put.at();
            return new LargeChange(
                    at.revision(), at.stamp(), author, KeyRange.prefix(prefix), put.version(), put.lease());
        }
        throw new IllegalArgumentException("the row of a large change has no prefix");
    }

    /// Whether a merge keeps a row.
    ///
    /// @param lastCommitTime the store's last commit time, in milliseconds
    public static boolean isKept(Change row, Reach reach, long lastCommitTime) {
        return isAboveHorizon(of(row, ""), reach)
                && (!reach.limitsVersions() || row.at().stamp() >= knownFrom(lastCommitTime));
    }

    /// Whether a change lies above the store's horizon, and that of a prefix with all of its keys.
    public static boolean isAboveHorizon(LargeChange change, Reach reach) {
        return change.revision() > reach.of(change.keys().storedFrom()).horizon();
    }

    /// Returns from when on large changes are known in a store that keeps only a limited number of
    /// versions. It is less than a day ago, so the [TimeIndex] knows it to the second.
    public static long knownFrom(long lastCommitTime) {
        return lastCommitTime - DAY_MILLIS + 1;
    }

    public static boolean isKey(byte[] storedKey) {
        return StoredKeys.isOwn(storedKey, KIND, StoredKeys.NUMBERED_BYTES);
    }

    /// Returns the key of the row of a revision.
    public static byte[] key(long revision) {
        return StoredKeys.own(KIND, revision);
    }
}

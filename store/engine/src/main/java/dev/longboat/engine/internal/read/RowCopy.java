package dev.longboat.engine.internal.read;

import dev.longboat.rows.Change;
import dev.longboat.rows.RowCodec;
import dev.longboat.rows.Stored;
import dev.longboat.table.RowCursor;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Copies of rows that go through an [ExternalSort] with their keys. Without them each event needs
/// a lookup, which is a random read of the disk once the tables are larger than the cache.
/// Immutable; holds no state.
///
/// ```
/// copy   ordinal u64 · stamp u64 · payload of the row
/// ```
final class RowCopy {
    /// Stands for a row that must be looked up.
    static final byte[] NONE = {};

    private RowCopy() {}

    /// Copies the row at a cursor, unless it points into the journal, where values move.
    ///
    /// @param change the change in that row
    static byte[] of(RowCursor row, Change change) {
        if (change instanceof Change.Put put && !(Stored.bytesOf(put.value()) instanceof Stored.Inline)) {
            return NONE;
        }
        ByteBuffer payload = row.payload().duplicate();
        return ByteBuffer.allocate(2 * Long.BYTES + payload.remaining())
                .putLong(row.ordinal())
                .putLong(row.stamp())
                .put(payload)
                .array();
    }

    /// Returns the change in a copy that is not [#NONE].
    static Change decode(long revision, byte[] copy) {
        ByteBuffer bytes = ByteBuffer.wrap(copy);
        long ordinal = bytes.getLong();
        long stamp = bytes.getLong();
        return RowCodec.decode(revision, ordinal, stamp, bytes.slice().order(ByteOrder.LITTLE_ENDIAN));
    }
}

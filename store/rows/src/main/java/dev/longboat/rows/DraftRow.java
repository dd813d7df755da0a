package dev.longboat.rows;

import dev.longboat.table.Varint;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// What a [Draft] does to one key. Only the entry that commits the draft knows its revision and
/// time, so both are left open here. Immutable, and so are its array and its buffer.
///
/// ```
/// length · stored key · keys + 1 · ordinal · stamp · value revision · length · payload   (varints)
/// ```
///
/// @param keysDelta how the number of keys that exist changes: -1, 0 or 1
/// @param stamp the least stamp that the change may have
/// @param valueRevision the revision of the older version of the key whose value comes back; 0 when
///     the key is deleted, or a new value is in the row. With the key, this names the value on
///     every node
/// @param payload the payload of the row, see [RowCodec], with the value where it is on this node.
///     Its create revision is 0 when the change itself creates the key
public record DraftRow(
        byte[] storedKey, int keysDelta, long ordinal, long stamp, long valueRevision, ByteBuffer payload) {
    private static final int HEAD_BYTES_MAX = 6 * Varint.BYTES_MAX;

    /// Returns the row of a change.
    ///
    /// @param change its revision is not looked at, and its stamp is the least one
    public static DraftRow of(byte[] storedKey, int keysDelta, long valueRevision, Change change) {
        Moment at = change.at();
        return new DraftRow(
                storedKey,
                keysDelta,
                at.ordinal(),
                at.stamp(),
                valueRevision,
                ByteBuffer.wrap(RowCodec.encode(change)));
    }

    /// The most bytes that [#encode] writes.
    public int bytesMax() {
        return HEAD_BYTES_MAX + storedKey.length + payload.remaining();
    }

    public void encode(ByteBuffer target) {
        Varint.put(target, storedKey.length);
        target.put(storedKey);
        Varint.put(target, keysDelta + 1L);
        Varint.put(target, ordinal);
        Varint.put(target, stamp);
        Varint.put(target, valueRevision);
        Varint.put(target, payload.remaining());
        target.put(payload.duplicate());
    }

    /// Decodes the next row of a chunk.
    ///
    /// @throws BufferUnderflowException when it is cut off
    static DraftRow decode(ByteBuffer source) {
        byte[] storedKey = new byte[slice(source).remaining()];
        source.get(source.position() - storedKey.length, storedKey);
        return new DraftRow(
                storedKey,
                Math.toIntExact(Varint.take(source)) - 1,
                Varint.take(source),
                Varint.take(source),
                Varint.take(source),
                slice(source));
    }

    private static ByteBuffer slice(ByteBuffer source) {
        long length = Varint.take(source);
        if (length < 0 || length > source.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer slice = source.slice(source.position(), (int) length).order(ByteOrder.LITTLE_ENDIAN);
        source.position(source.position() + (int) length);
        return slice;
    }

    /// Returns the effect that the row has when an entry commits it.
    ///
    /// @param revision the revision of the transaction
    /// @param commitTime that of the entry
    Effect effect(long revision, long commitTime) {
        Change change = RowCodec.decode(revision, ordinal, Math.max(stamp, commitTime), payload);
        return new Effect(
                storedKey,
                change instanceof Change.Put put && put.createRevision() == 0
                        ? new Change.Put(put.at(), revision, put.version(), put.lease(), put.value())
                        : change,
                keysDelta);
    }
}

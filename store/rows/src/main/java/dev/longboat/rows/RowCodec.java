package dev.longboat.rows;

import dev.longboat.journal.Pointer;
import dev.longboat.table.RowDecoder;
import dev.longboat.table.Varint;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/// Encodes and decodes the payload of a row. This is a [Change] without its key, revision, ordinal
/// and stamp, which have columns of their own.
///
/// ```
/// kind u8 · subRevision · previousRevision · removalRevision          (varints)
///   + 16         no removal is left behind it
///   + 32         the number of the author follows here
///   put      1   createRevision · version · lease · where u8
///                  inline 0     length · bytes
///                  framed 1     pointer (20 bytes)
///                  scattered 2  length · pointer (20 bytes)
///                  compressed 3 by u8 · length · bytes in the row: length · bytes
///                  compressed 4 by u8 · length · bytes in one piece: pointer (20 bytes)
///                  scattered 5  as 2, some pieces compressed; see [ExtentMap]
///   delete   2
///   removal  3   from · to
/// ```
///
/// Memtables and tables hold the same bytes. Immutable; holds no state.
public final class RowCodec {
    /// Reads changes from their rows, like [#decode(long, long, long, ByteBuffer)].
    public static final RowDecoder<Change> DECODER = RowCodec::decode;

    public static final int PUT = 1;
    static final int DELETE = 2;
    static final int REMOVAL = 3;

    /// Added to the kind of a row when its [Moment] is settled: no removal is left among the older
    /// rows of the key.
    private static final int SETTLED = 16;

    /// Added to the kind of a row when its [Moment] has an author, whose number then follows the
    /// removal revision.
    private static final int AUTHORED = 32;

    static final int INLINE = 0;
    static final int FRAMED = 1;
    static final int SCATTERED = 2;
    public static final int COMPRESSED_INLINE = 3;
    static final int COMPRESSED_FRAMED = 4;
    static final int COMPRESSED_SCATTERED = 5;

    private static final int FIXED_BYTES_MAX = 3 + 10 * Varint.BYTES_MAX + Pointer.ENCODED_BYTES;
    private static final int FIXED_BYTES_USUAL = 16;

    private RowCodec() {}

    /// Returns the most bytes that the payload of a change takes.
    public static int bytesMax(Change change) {
        return change instanceof Change.Put put && Stored.bytesOf(put.value()) instanceof Stored.Inline(byte[] bytes)
                ? FIXED_BYTES_MAX + bytes.length
                : FIXED_BYTES_MAX;
    }

    /// Returns about how many bytes the payload of a change takes.
    public static int bytesAbout(Change change) {
        return bytesMax(change) - FIXED_BYTES_MAX + FIXED_BYTES_USUAL;
    }

    public static byte[] encode(Change change) {
        byte[] target = new byte[bytesMax(change)];
        return Arrays.copyOf(target, encode(change, target, 0));
    }

    /// Writes the payload of a change at an offset, behind which [#bytesMax] bytes must be free.
    ///
    /// @return the offset after it
    public static int encode(Change change, byte[] target, int offset) {
        int at = begin(change, target, offset);
        if (change instanceof Change.Put put) {
            at = Varint.put(target, at, put.createRevision());
            at = Varint.put(target, at, put.version());
            return encode(put.value(), target, Varint.put(target, at, put.lease()));
        }
        return change instanceof Change.Removal removal
                ? Varint.put(target, Varint.put(target, at, removal.from()), removal.to())
                : at;
    }

    /// Reads a change from its row.
    ///
    /// @throws IllegalArgumentException when the bytes are not a valid payload
    public static Change decode(long revision, long ordinal, long stamp, ByteBuffer payload) {
        byte[] bytes = new byte[payload.remaining()];
        payload.get(payload.position(), bytes);
        return decode(revision, ordinal, stamp, bytes, 0, bytes.length);
    }

    private static Change decode(long revision, long ordinal, long stamp, byte[] bytes, int from, int to) {
        ByteReader source = new ByteReader(bytes, from, to);
        try {
            int kind = source.get();
            Moment at = new Moment(
                    revision,
                    Math.toIntExact(source.varint()),
                    ordinal,
                    stamp,
                    source.varint(),
                    source.varint(),
                    (kind & AUTHORED) == 0 ? 0 : source.varint(),
                    (kind & SETTLED) != 0);
            return switch (kind & ~(SETTLED | AUTHORED)) {
                case PUT -> new Change.Put(at, source.varint(), source.varint(), source.varint(), decodeStored(source));
                case DELETE -> new Change.Delete(at);
                case REMOVAL -> new Change.Removal(at, source.varint(), source.varint());
                default -> throw new IllegalArgumentException("a row of unknown kind " + kind);
            };
        } catch (BufferUnderflowException | ArithmeticException e) {
            throw new IllegalArgumentException("a row payload of " + (to - from) + " bytes is cut off", e);
        }
    }

    static int kindOf(Change change) {
        return change instanceof Change.Put ? PUT : change instanceof Change.Delete ? DELETE : REMOVAL;
    }

    private static int begin(Change change, byte[] target, int offset) {
        Moment moment = change.at();
        int kind = kindOf(change);
        target[offset] = (byte) (kind | (moment.settled() ? SETTLED : 0) | (moment.author() == 0 ? 0 : AUTHORED));
        int at = Varint.put(target, offset + 1, moment.subRevision());
        at = Varint.put(target, at, moment.previousRevision());
        at = Varint.put(target, at, moment.removalRevision());
        return moment.author() == 0 ? at : Varint.put(target, at, moment.author());
    }

    private static int encode(Stored value, byte[] target, int offset) {
        int at = offset + 1;
        Stored place = value;
        if (value instanceof Stored.Compressed compressed) {
            place = compressed.bytes();
            target[at] = (byte) compressed.compression();
            at = Varint.put(target, at + 1, compressed.length());
        }
        boolean isCompressed = at > offset + 1;
        if (place instanceof Stored.Inline(byte[] bytes)) {
            target[offset] = (byte) (isCompressed ? COMPRESSED_INLINE : INLINE);
            at = Varint.put(target, at, bytes.length);
            System.arraycopy(bytes, 0, target, at, bytes.length);
            return at + bytes.length;
        }
        if (place instanceof Stored.Framed framed) {
            target[offset] = (byte) (isCompressed ? COMPRESSED_FRAMED : FRAMED);
            return encode(framed.pointer(), target, at);
        }
        if (value instanceof Stored.Scattered scattered) {
            target[offset] = (byte) (scattered.compressed() ? COMPRESSED_SCATTERED : SCATTERED);
            return encode(scattered.map(), target, Varint.put(target, at, scattered.length()));
        }
        throw new IllegalStateException(value + " is in no row");
    }

    private static int encode(Pointer pointer, byte[] target, int at) {
        pointer.encode(ByteBuffer.wrap(target, at, Pointer.ENCODED_BYTES).order(ByteOrder.LITTLE_ENDIAN));
        return at + Pointer.ENCODED_BYTES;
    }

    private static Stored decodeStored(ByteReader source) {
        int where = source.get();
        return switch (where) {
            case INLINE -> inline(source);
            case FRAMED -> new Stored.Framed(pointer(source));
            case SCATTERED, COMPRESSED_SCATTERED ->
                new Stored.Scattered(source.varint(), pointer(source), where == COMPRESSED_SCATTERED);
            case COMPRESSED_INLINE ->
                new Stored.Compressed(Byte.toUnsignedInt(source.get()), source.varint(), inline(source));
            case COMPRESSED_FRAMED ->
                new Stored.Compressed(
                        Byte.toUnsignedInt(source.get()), source.varint(), new Stored.Framed(pointer(source)));
            default -> throw new IllegalArgumentException("a value in unknown place " + where);
        };
    }

    private static Pointer pointer(ByteReader source) {
        return Pointer.decode(
                ByteBuffer.wrap(source.bytes(Pointer.ENCODED_BYTES)).order(ByteOrder.LITTLE_ENDIAN));
    }

    private static Stored.Inline inline(ByteReader source) {
        return new Stored.Inline(source.bytes(source.varint()));
    }
}

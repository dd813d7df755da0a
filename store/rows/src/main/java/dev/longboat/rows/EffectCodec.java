package dev.longboat.rows;

import dev.longboat.table.Varint;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// Encodes and decodes one effect of an entry, as [EntryCodec] draws it. The numbers of an effect
/// pass through an array, because each access to a buffer in native memory takes long to compile.
/// Immutable; holds no state.
final class EffectCodec {
    /// The most bytes that an effect takes besides its key and its value.
    static final int FIXED_BYTES_MAX = 4 + 11 * Varint.BYTES_MAX;

    private static final int BYTES = RowCodec.INLINE;
    private static final int UPLOADED = RowCodec.SCATTERED;
    private static final int COMPRESSED_BYTES = RowCodec.COMPRESSED_INLINE;

    private EffectCodec() {}

    /// Returns the most bytes that an effect takes, in its entry and in the frames before it.
    static long bytesMax(Effect effect) {
        long valueBytes = effect.change() instanceof Change.Put put
                ? switch (put.value()) {
                    case Stored.Inline value -> value.length();
                    case Stored.Uploaded value -> UploadMaps.bytes(value);
                    case Stored.Compressed value -> value.bytes().length();
                    case Stored.Framed _, Stored.Scattered _ -> throw written(put.value());
                }
                : 0;
        return (long) FIXED_BYTES_MAX + effect.storedKey().length + valueBytes;
    }

    static void encode(ByteBuffer target, Effect effect) {
        byte[] storedKey = effect.storedKey();
        Change change = effect.change();
        Moment moment = change.at();
        byte[] head = new byte[FIXED_BYTES_MAX + storedKey.length];
        head[0] = (byte) RowCodec.kindOf(change);
        head[1] = storedKey[0];
        int at = Varint.put(head, 2, storedKey.length - 1);
        System.arraycopy(storedKey, 1, head, at, storedKey.length - 1);
        at = Varint.put(head, at + storedKey.length - 1, effect.keysDelta() + 1L);
        at = Varint.put(head, at, moment.ordinal());
        at = Varint.put(head, at, moment.stamp());
        at = Varint.put(head, at, moment.previousRevision());
        at = Varint.put(head, at, moment.removalRevision());
        if (change instanceof Change.Put put) {
            at = Varint.put(head, at, put.createRevision());
            at = Varint.put(head, at, put.version());
            encode(target, head, Varint.put(head, at, put.lease()), put.value());
            return;
        } else if (change instanceof Change.Removal removal) {
            at = Varint.put(head, Varint.put(head, at, removal.from()), removal.to());
        }
        target.put(head, 0, at);
    }

    /// Completes the head of a put, and writes it with its value.
    private static void encode(ByteBuffer target, byte[] head, int where, Stored value) {
        if (value instanceof Stored.Uploaded uploaded) {
            head[where] = UPLOADED;
            target.put(head, 0, Varint.put(head, where + 1, uploaded.length())).putLong(uploaded.upload());
            return;
        }
        int at = where + 1;
        Stored place = value;
        head[where] = BYTES;
        if (value instanceof Stored.Compressed compressed) {
            head[where] = COMPRESSED_BYTES;
            head[at] = (byte) compressed.compression();
            at = Varint.put(head, at + 1, compressed.length());
            place = compressed.bytes();
        }
        if (!(place instanceof Stored.Inline(byte[] bytes))) {
            throw written(value);
        }
        target.put(head, 0, Varint.put(head, at, bytes.length)).put(bytes);
    }

    private static IllegalStateException written(Stored value) {
        return new IllegalStateException(value + " has been written before its entry");
    }

    /// Reads the effect at the position of a buffer, and moves the position behind it.
    ///
    /// @param source a duplicate of the payload
    /// @param payload the payload of the entry, of which the value becomes a slice
    static Effect decode(
            ByteBuffer source,
            ByteBuffer payload,
            long revision,
            int subRevision,
            long author,
            EntryCodec.Places places) {
        int kind = source.get();
        byte keyspace = source.get();
        byte[] storedKey = new byte[1 + available(source, Varint.take(source))];
        storedKey[0] = keyspace;
        source.get(storedKey, 1, storedKey.length - 1);
        byte[] ahead = new byte[Math.min(FIXED_BYTES_MAX, source.remaining())];
        source.get(source.position(), ahead);
        ByteReader numbers = new ByteReader(ahead, 0, ahead.length);
        int keysDelta = Math.toIntExact(numbers.varint()) - 1;
        long ordinal = numbers.varint();
        long stamp = numbers.varint();
        Moment at =
                new Moment(revision, subRevision, ordinal, stamp, numbers.varint(), numbers.varint(), author, false);
        Change change = switch (kind) {
            case RowCodec.PUT ->
                new Change.Put(
                        at,
                        numbers.varint(),
                        numbers.varint(),
                        numbers.varint(),
                        stored(numbers, source, payload, keyspace == StoredKeys.SYSTEM ? null : places));
            case RowCodec.DELETE -> new Change.Delete(at);
            case RowCodec.REMOVAL -> new Change.Removal(at, numbers.varint(), numbers.varint());
            default -> throw new IllegalArgumentException("an effect of unknown kind " + kind);
        };
        if (kind != RowCodec.PUT) {
            source.position(source.position() + numbers.position());
        }
        return new Effect(storedKey, change, keysDelta);
    }

    /// Reads the last numbers of a put, and moves the source behind them and behind the value.
    ///
    /// @param places null for the store's own rows, whose values always lie in them
    private static Stored stored(
            ByteReader numbers, ByteBuffer source, ByteBuffer payload, EntryCodec.@Nullable Places places) {
        int where = numbers.get();
        if (where != BYTES && (places == null || (where != COMPRESSED_BYTES && where != UPLOADED))) {
            throw new IllegalArgumentException("a value in unknown place " + where);
        }
        int compression = where == COMPRESSED_BYTES ? Byte.toUnsignedInt(numbers.get()) : 0;
        long length = numbers.varint();
        long storedBytes = where == COMPRESSED_BYTES ? numbers.varint() : length;
        int offset = source.position() + numbers.position();
        source.position(offset);
        if (places == null) {
            byte[] own = new byte[available(source, length)];
            source.get(own);
            return new Stored.Inline(own);
        } else if (where == UPLOADED) {
            return places.uploaded(source.getLong(), length);
        }
        // Not a slice of the source. Java 25's C2 allocates neither of the two, and would give the
        // caller null for its source if it deoptimized in the call below (ReduceAllocationMerges).
        ByteBuffer bytes = payload.slice(offset, available(source, storedBytes)).order(ByteOrder.LITTLE_ENDIAN);
        source.position(offset + bytes.remaining());
        Stored place = places.value(offset - payload.position(), bytes);
        return where == BYTES ? place : new Stored.Compressed(compression, length, place);
    }

    /// Returns a length, if the source has as many bytes left.
    private static int available(ByteBuffer source, long length) {
        if (length < 0 || length > source.remaining()) {
            throw new BufferUnderflowException();
        }
        return (int) length;
    }
}

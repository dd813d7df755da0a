package dev.longboat.engine.internal.lsm;

import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.RowCodec;
import dev.longboat.table.KeyPrefix;
import dev.longboat.table.RowDecoder;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/// Holds the rows of a memtable one after another in a few large arrays, so that the garbage
/// collector has no object to trace or copy for a row. Rows are numbered from 1. The *address* of a
/// row consists of the number of its array in the upper half, and its offset there in the lower.
///
/// ```
///  0           4               8          16        24      32      36
/// +-----------+---------------+----------+---------+-------+-------+-- ... --+-- ... --+
/// | key bytes | payload bytes | revision | ordinal | stamp | older | key     | payload |
/// +-----------+---------------+----------+---------+-------+-------+-- ... --+-- ... --+
/// ```
///
/// Safe for concurrent use: one thread at a time writes, and published rows never change. Other
/// threads may read the rows up to [#count], and those whose number or address was published to
/// them safely.
final class RowArena {
    /// Stands for no row.
    static final int NONE = 0;

    /// About how many bytes a row takes here besides its key and payload, with its address.
    static final int ROW_BYTES = 48;

    private static final int CACHE_LINE_BYTES = 64;
    private static final int HEAD_BYTES = 36;
    private static final int PAYLOAD_BYTES_OFFSET = 4;
    private static final int REVISION_OFFSET = 8;
    private static final int ORDINAL_OFFSET = 16;
    private static final int STAMP_OFFSET = 24;
    private static final int OLDER_OFFSET = 32;

    /// The arrays double from the first size to the second, so that a quiet store takes little. The
    /// largest fill one region of a small heap, together with the array's own head.
    private static final int CHUNK_BYTES_MIN = 1 << 10;

    private static final int CHUNK_BYTES_MAX = (1 << 20) - 64;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /// Replaced by a longer copy when an array is added.
    private volatile byte[][] chunks = {new byte[CHUNK_BYTES_MIN]};

    /// The address of each row. Replaced by a longer copy when it is full.
    private volatile long[] addresses = new long[16];

    private final AtomicInteger count = new AtomicInteger();

    /// How much of the last array is used. Only the thread that appends uses this.
    private int used;

    /// Writes a row, and returns its address. No reader finds it before [#publish].
    long write(byte[] key, Change change) {
        byte[][] all = withRoom(HEAD_BYTES + key.length + RowCodec.bytesMax(change));
        byte[] chunk = all[all.length - 1];
        int start = used;
        int payloadStart = start + HEAD_BYTES + key.length;
        used = RowCodec.encode(change, chunk, payloadStart);
        Moment at = change.at();
        INT.set(chunk, start, key.length);
        INT.set(chunk, start + PAYLOAD_BYTES_OFFSET, used - payloadStart);
        LONG.set(chunk, start + REVISION_OFFSET, at.revision());
        LONG.set(chunk, start + ORDINAL_OFFSET, at.ordinal());
        LONG.set(chunk, start + STAMP_OFFSET, at.stamp());
        System.arraycopy(key, 0, chunk, start + HEAD_BYTES, key.length);
        return (long) (all.length - 1) << Integer.SIZE | start;
    }

    /// Drops a row that was written, and all after it. None of them may have been published.
    void rewindTo(long address) {
        chunks = Arrays.copyOf(chunks, (int) (address >>> Integer.SIZE) + 1);
        used = (int) address;
    }

    /// Gives a row that was written the next number, and returns that.
    ///
    /// @param older what [#older] is to return
    int publish(long address, int older) {
        INT.set(chunk(address), (int) address + OLDER_OFFSET, older);
        int row = count.getPlain() + 1;
        if (row == addresses.length) {
            addresses = Arrays.copyOf(addresses, 2 * row);
        }
        addresses[row] = address;
        count.setRelease(row);
        return row;
    }

    int count() {
        return count.getAcquire();
    }

    long address(int row) {
        return addresses[row];
    }

    /// Returns the number of the row before this one with the same key, or [#NONE]. It is negative
    /// if that is unknown.
    int older(long address) {
        return (int) INT.get(chunk(address), (int) address + OLDER_OFFSET);
    }

    private byte[][] withRoom(int bytes) {
        byte[][] all = chunks;
        int lastBytes = all[all.length - 1].length;
        if (bytes > lastBytes - used) {
            all = Arrays.copyOf(all, all.length + 1);
            all[all.length - 1] = new byte[Math.max(bytes, (int) Math.min(2L * lastBytes, CHUNK_BYTES_MAX))];
            chunks = all;
            used = 0;
        }
        return all;
    }

    private byte[] chunk(long address) {
        return chunks[(int) (address >>> Integer.SIZE)];
    }

    /// Reads the first bytes of a row, to bring them into the processor's cache.
    ///
    /// @return a number that means nothing, but must be used so that the reads take place
    int warm(long address) {
        byte[] chunk = chunk(address);
        return chunk[(int) address] + chunk[Math.min((int) address + 2 * CACHE_LINE_BYTES, chunk.length - 1)];
    }

    /// Compares the key of a row with another key.
    int compareKey(long address, byte[] other) {
        byte[] chunk = chunk(address);
        int from = (int) address + HEAD_BYTES;
        return Arrays.compareUnsigned(chunk, from, from + (int) INT.get(chunk, (int) address), other, 0, other.length);
    }

    /// Compares two rows by ascending keys and descending revisions.
    int compare(long one, long other) {
        byte[] chunk = chunk(one);
        byte[] otherChunk = chunk(other);
        int from = (int) one + HEAD_BYTES;
        int otherFrom = (int) other + HEAD_BYTES;
        int to = from + (int) INT.get(chunk, (int) one);
        int otherTo = otherFrom + (int) INT.get(otherChunk, (int) other);
        int byKey = Arrays.compareUnsigned(chunk, from, to, otherChunk, otherFrom, otherTo);
        return byKey != 0 ? byKey : Long.compare(revision(other), revision(one));
    }

    /// Returns the [KeyPrefix] of what a row's key has from an offset on.
    long keyPrefix(long address, int offset) {
        byte[] chunk = chunk(address);
        return KeyPrefix.of(chunk, (int) address + HEAD_BYTES + offset, (int) INT.get(chunk, (int) address) - offset);
    }

    /// Returns a copy of a row's key.
    byte[] key(long address) {
        byte[] chunk = chunk(address);
        int from = (int) address + HEAD_BYTES;
        return Arrays.copyOfRange(chunk, from, from + (int) INT.get(chunk, (int) address));
    }

    long revision(long address) {
        return (long) LONG.get(chunk(address), (int) address + REVISION_OFFSET);
    }

    long ordinal(long address) {
        return (long) LONG.get(chunk(address), (int) address + ORDINAL_OFFSET);
    }

    long stamp(long address) {
        return (long) LONG.get(chunk(address), (int) address + STAMP_OFFSET);
    }

    int payloadBytes(long address) {
        return (int) INT.get(chunk(address), (int) address + PAYLOAD_BYTES_OFFSET);
    }

    <T> T decode(long address, RowDecoder<T> decoder) {
        byte[] chunk = chunk(address);
        int from = (int) address + HEAD_BYTES + (int) INT.get(chunk, (int) address);
        return decoder.decode(
                revision(address), ordinal(address), stamp(address), chunk, from, from + payloadBytes(address));
    }
}

package dev.longboat.table;

import dev.longboat.disk.DamagedFileException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/// A position among the rows of one block. Blocks are read into an array that belongs to the cursor
/// and is used again for the next one. [BlockBuilder] has a drawing of the layout.
///
/// The bytes have been verified before they are opened (T3). The cursor still checks that they make
/// sense, so that whatever a block contains, a reader can only fail with a [DamagedFileException].
/// Confined to one thread at a time.
final class BlockCursor {
    private static final byte[] NOTHING = new byte[0];
    private static final ByteBuffer NO_VIEW = ByteBuffer.wrap(NOTHING).asReadOnlyBuffer();
    private static final int KEY_BYTES_KEPT = 4096;

    /// Revision, ordinal and stamp.
    private static final int CLOCKS = 3;

    private String file = "";
    private long offset = -1;
    private byte[] bytes = NOTHING;
    private byte[] viewed = NOTHING;
    private ByteBuffer view = NO_VIEW;
    private int rowsEnd;
    private int restartCount;

    private boolean valid;
    private int rowStart;
    private int rowEnd;
    private int position;
    private byte[] keyBytes = new byte[64];
    private int keyLength;
    private byte[] key = NOTHING;
    private boolean keyCurrent;
    private long revision;
    private long ordinal;
    private long stamp;
    private int payloadStart;

    /// Returns an array of at least `length` bytes, which the caller fills before [#open]. Closes
    /// the block that was open.
    byte[] allocate(int length) {
        closeBlock();
        if (bytes.length < length) {
            bytes = new byte[Math.max(length, Math.min(2 * bytes.length, 1 << 16))];
        }
        return bytes;
    }

    /// Opens the block in the first `length` bytes of `block`, which were read from `blockOffset`
    /// of `fileName`. The cursor is not valid before a seek.
    void open(String fileName, long blockOffset, byte[] block, int length) throws DamagedFileException {
        closeBlock();
        file = fileName;
        if (length < Integer.BYTES || length > block.length) {
            throw new DamagedFileException(fileName, blockOffset, "a block of " + length + " bytes");
        }
        int count = Layouts.intAt(block, length - Integer.BYTES);
        long end = length - Integer.BYTES * (1L + Integer.toUnsignedLong(count));
        if (end < 0 || (count == 0) != (end == 0)) {
            throw new DamagedFileException(
                    fileName, blockOffset, "a block of " + length + " bytes claims " + count + " restarts");
        }
        bytes = block;
        rowsEnd = (int) end;
        restartCount = count;
        offset = blockOffset;
    }

    /// Whether the block that is open was read from this offset of this file.
    boolean isOpenAt(String fileName, long blockOffset) {
        return offset == blockOffset && file.equals(fileName);
    }

    /// Closes the block, and drops the array if it is larger than `bytesKept`.
    void release(int bytesKept) {
        closeBlock();
        if (bytes.length > bytesKept) {
            bytes = NOTHING;
        }
        if (keyBytes.length > KEY_BYTES_KEPT) {
            keyBytes = new byte[64];
        }
        key = NOTHING;
        viewed = NOTHING;
        view = NO_VIEW;
    }

    private void closeBlock() {
        valid = false;
        offset = -1;
        rowsEnd = 0;
        restartCount = 0;
    }

    boolean valid() {
        return valid;
    }

    void invalidate() {
        valid = false;
    }

    void seekFirst() throws DamagedFileException {
        valid = rowsEnd > 0;
        if (valid) {
            decodeRestart(0);
        }
    }

    void seekLast() throws DamagedFileException {
        valid = rowsEnd > 0;
        if (valid) {
            decodeRestart(restartCount - 1);
            while (rowEnd < rowsEnd) {
                decode(rowEnd);
            }
        }
    }

    /// Moves to the first row that is not before `target`.
    void seek(Target target) throws DamagedFileException {
        int low = 0;
        int high = restartCount - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (restartIsBefore(middle, target)) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        if (high < 0) {
            seekFirst();
            return;
        }
        valid = true;
        passKeysBefore(restart(high), target.key());
        while (valid && isBefore(target)) {
            next();
        }
    }

    /// Moves from a restart to the first row whose key is not before `wanted`. Of the rows on the
    /// way no key is put together, and no clock is decoded.
    private void passKeysBefore(int restart, byte[] wanted) throws DamagedFileException {
        int matched = 0; // How many bytes the last key has in common with the wanted one.
        int lastLength = 0;
        for (int at = restart; at < rowsEnd; ) {
            position = at;
            int shared = count();
            int unshared = count();
            if (shared > lastLength || unshared > rowsEnd - position) {
                throw damaged("the key of the row at " + at + " shares " + shared + " and adds " + unshared + " bytes");
            }
            if (shared <= matched) {
                int same = Arrays.mismatch(bytes, position, position + unshared, wanted, shared, wanted.length);
                matched = same < 0 ? wanted.length : shared + same;
                if (matched == wanted.length
                        || (same < unshared && Byte.compareUnsigned(bytes[position + same], wanted[matched]) > 0)) {
                    decodeAfter(wanted, shared, at);
                    return;
                }
            }
            lastLength = shared + unshared;
            position += unshared;
            for (int clocks = 0; clocks < CLOCKS && position < rowsEnd; position++) {
                clocks += bytes[position] >= 0 ? 1 : 0; // Only the last byte of a number is not negative.
            }
            at = payloadEnd(at);
        }
        valid = false;
    }

    /// Reads the row at `at`, whose key begins with the first `shared` bytes of another.
    private void decodeAfter(byte[] other, int shared, int at) throws DamagedFileException {
        if (keyBytes.length < shared) {
            keyBytes = new byte[2 * shared];
        }
        System.arraycopy(other, 0, keyBytes, 0, shared);
        keyLength = shared;
        keyCurrent = false;
        decode(at);
    }

    void next() throws DamagedFileException {
        if (rowEnd >= rowsEnd) {
            valid = false;
        } else {
            decode(rowEnd);
        }
    }

    void previous() throws DamagedFileException {
        int wanted = rowStart;
        if (wanted == 0) {
            valid = false;
            return;
        }
        int low = 0;
        int high = restartCount - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (restart(middle) < wanted) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        decodeRestart(low);
        while (rowEnd < wanted) {
            decode(rowEnd);
        }
        if (rowEnd != wanted) {
            throw damaged("restart " + low + " does not lead to the row at " + wanted);
        }
    }

    private boolean isBefore(Target target) {
        int order = compareKey(target.key());
        return order < 0
                || (order == 0
                        && (revision > target.revision() || ordinal > target.ordinal() || stamp > target.stamp()));
    }

    /// Does the same as [#isBefore] for the row of a restart, which is decoded only if its key
    /// equals the target's.
    private boolean restartIsBefore(int index, Target target) throws DamagedFileException {
        position = restart(index);
        int shared = count();
        int unshared = count();
        if (shared != 0 || unshared > rowsEnd - position) {
            throw damaged("the key of restart " + index + " shares " + shared + " and adds " + unshared + " bytes");
        }
        byte[] wanted = target.key();
        int order = Arrays.compareUnsigned(bytes, position, position + unshared, wanted, 0, wanted.length);
        if (order != 0) {
            return order < 0;
        }
        decodeRestart(index);
        return isBefore(target);
    }

    int compareKey(byte[] other) {
        return Arrays.compareUnsigned(keyBytes, 0, keyLength, other, 0, other.length);
    }

    /// The key of the row. The array is never changed, and stays the same one while the key does.
    byte[] key() {
        if (!keyCurrent) {
            if (key.length != keyLength || Arrays.mismatch(key, 0, keyLength, keyBytes, 0, keyLength) >= 0) {
                key = Arrays.copyOf(keyBytes, keyLength);
            }
            keyCurrent = true;
        }
        return key;
    }

    long revision() {
        return revision;
    }

    long ordinal() {
        return ordinal;
    }

    long stamp() {
        return stamp;
    }

    @SuppressWarnings("ReferenceEquality") // the same array needs no new view, an equal one does
    ByteBuffer payload() {
        if (viewed != bytes) {
            viewed = bytes;
            view = ByteBuffer.wrap(bytes).asReadOnlyBuffer();
        }
        return view.slice(payloadStart, rowEnd - payloadStart).order(ByteOrder.LITTLE_ENDIAN);
    }

    <T> T decode(RowDecoder<T> decoder) {
        return decoder.decode(revision, ordinal, stamp, bytes, payloadStart, rowEnd);
    }

    /// Returns one of the spans in the payload of an index row.
    Span span(int index) throws DamagedFileException {
        return IndexLayout.spanAt(bytes, spanStart(index));
    }

    /// The offset to which the first span of an index row points. Look-ups use it so that they need
    /// not create a [Span].
    long offsetBelow() throws DamagedFileException {
        return Layouts.longAt(bytes, spanStart(IndexLayout.BELOW));
    }

    /// The length of the section to which the first span of an index row points.
    int lengthBelow() throws DamagedFileException {
        return Layouts.intAt(bytes, spanStart(IndexLayout.BELOW) + IndexLayout.LENGTH_OFFSET);
    }

    /// The offset of the filter to which an index row of a partition points.
    long offsetOfFilter() throws DamagedFileException {
        return Layouts.longAt(bytes, spanStart(IndexLayout.FILTER));
    }

    private int spanStart(int index) throws DamagedFileException {
        int at = payloadStart + index * IndexLayout.SPAN_BYTES;
        if (at + IndexLayout.SPAN_BYTES > rowEnd) {
            throw damaged("an index row of " + (rowEnd - payloadStart) + " bytes");
        }
        return at;
    }

    /// Returns the [Contents] in the payload of an index row, which follow its spans.
    Contents contents(int spans) throws DamagedFileException {
        position = payloadStart + spans * IndexLayout.SPAN_BYTES;
        long rows = varint();
        long revisionMax = varint();
        long revisionMin = revisionMax - varint();
        long ended = varint();
        if (position != rowEnd) {
            throw damaged("the index row at " + rowStart + " ends at " + position + " instead of " + rowEnd);
        }
        return new Contents(rows, revisionMin, revisionMax, ended == 0 ? Contents.ALIVE : ended - 1);
    }

    private int restart(int index) throws DamagedFileException {
        int at = Layouts.intAt(bytes, rowsEnd + Integer.BYTES * index);
        if (at < 0 || at >= rowsEnd) {
            throw damaged("restart " + index + " points to " + at + " of " + rowsEnd);
        }
        return at;
    }

    private void decodeRestart(int index) throws DamagedFileException {
        keyLength = 0;
        keyCurrent = false;
        decode(restart(index));
    }

    /// Reads the row at `at`. `keyBytes` must contain the key of the row before it, or be empty.
    private void decode(int at) throws DamagedFileException {
        position = at;
        int shared = count();
        int unshared = count();
        if (shared > keyLength || unshared > rowsEnd - position) {
            throw damaged("the key of the row at " + at + " shares " + shared + " and adds " + unshared + " bytes");
        }
        if (unshared > 0 || shared != keyLength) {
            keyCurrent = false;
            keyLength = shared + unshared;
            if (keyBytes.length < keyLength) {
                keyBytes = Arrays.copyOf(keyBytes, Math.max(keyLength, 2 * keyBytes.length));
            }
            System.arraycopy(bytes, position, keyBytes, shared, unshared);
            position += unshared;
        }
        revision = varint();
        ordinal = varint();
        stamp = varint();
        rowEnd = payloadEnd(at);
        payloadStart = position;
        rowStart = at;
    }

    /// Reads the length of the payload of the row at `at`, and returns where the row ends.
    private int payloadEnd(int at) throws DamagedFileException {
        int payloadBytes = count();
        if (payloadBytes > rowsEnd - position) {
            throw damaged("the payload of the row at " + at + " has " + payloadBytes + " bytes");
        }
        return position + payloadBytes;
    }

    private int count() throws DamagedFileException {
        long value = varint();
        if (value < 0 || value > Integer.MAX_VALUE) {
            throw damaged("a count of " + Long.toUnsignedString(value) + " before " + position);
        }
        return (int) value;
    }

    private long varint() throws DamagedFileException {
        int at = position;
        if (at < rowsEnd && bytes[at] >= 0) {
            position = at + 1;
            return bytes[at];
        }
        long value = 0;
        for (int shift = 0; shift < 64 && at < rowsEnd; shift += 7) {
            byte next = bytes[at++];
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                position = at;
                return value;
            }
        }
        throw damaged("a number at " + position + " does not end");
    }

    private DamagedFileException damaged(String problem) {
        valid = false;
        return new DamagedFileException(file, offset, "block: " + problem);
    }
}

package dev.longboat.table;

import java.util.Arrays;

/// Builds one block after another from rows in order. Confined to the writer's thread.
///
///     +-----+-----+-- ... --+-----------+-- ... --+-----------+-----------+
///     | row | row |         | restart 0 |         | restart n | count u32 |
///     +-----+-----+-- ... --+-----------+-- ... --+-----------+-----------+
///
///     row: shared | unshared | key bytes | revision | ordinal | stamp | payload bytes | payload
///
/// All numbers of a row are [Varint]s. A key begins with `shared` bytes of the key before it. A
/// restart is the offset (u32) of a row that shares nothing, so that a search can begin there.
/// There is a restart every `restartRows` rows, or later if the keys are long and share much, so
/// that these are not written whole again and again.
final class BlockBuilder {
    private static final int ROW_OVERHEAD_MAX = 6 * Varint.BYTES_MAX;

    private final int restartRows;
    private byte[] bytes = new byte[8192];
    private int length;
    private int[] restarts = new int[64];
    private int restartCount;
    private int rows;
    private int restartRow;
    private int firstKeyBytes;
    private byte[] lastKey = {};

    BlockBuilder(int restartRows) {
        this.restartRows = restartRows;
    }

    boolean isEmpty() {
        return rows == 0;
    }

    /// The size of the block in bytes if it ended here.
    int bytes() {
        return length + Integer.BYTES * (restartCount + 1);
    }

    int rows() {
        return rows;
    }

    /// The size that the block may reach when blocks should have about `wanted` bytes. A long first
    /// key is allowed on top. Otherwise rows that share most of that key would be in blocks of
    /// their own, each with the whole key.
    int bytesMax(int wanted) {
        return Math.max(wanted, firstKeyBytes + wanted / 2);
    }

    /// The most bytes that the block would have with one more row.
    long bytesWith(byte[] key, int payloadBytes) {
        boolean restart = isRestartDue(key);
        int shared = restart ? 0 : sharedWith(key);
        return (long) bytes() + (restart ? Integer.BYTES : 0) + ROW_OVERHEAD_MAX + key.length - shared + payloadBytes;
    }

    /// @param key an array that is not changed any more
    void add(byte[] key, long revision, long ordinal, long stamp, byte[] payload, int payloadBytes) {
        int shared = 0;
        if (isRestartDue(key)) {
            addRestart();
        } else {
            shared = sharedWith(key);
        }

        reserve((long) ROW_OVERHEAD_MAX + key.length - shared + payloadBytes);
        int at = Varint.put(bytes, length, shared);
        at = Varint.put(bytes, at, key.length - shared);
        System.arraycopy(key, shared, bytes, at, key.length - shared);
        at = Varint.put(bytes, at + key.length - shared, revision);
        at = Varint.put(bytes, at, ordinal);
        at = Varint.put(bytes, at, stamp);
        at = Varint.put(bytes, at, payloadBytes);
        System.arraycopy(payload, 0, bytes, at, payloadBytes);
        length = at + payloadBytes;
        if (rows++ == 0) {
            firstKeyBytes = key.length;
        }
        lastKey = key;
    }

    /// Completes the block. [#array] holds it until [#reset].
    ///
    /// @return the length of the block
    int finish() {
        reserve((long) Integer.BYTES * (restartCount + 1));
        for (int i = 0; i < restartCount; i++) {
            putInt(restarts[i]);
        }
        putInt(restartCount);
        return length;
    }

    byte[] array() {
        return bytes;
    }

    void reset() {
        length = 0;
        restartCount = 0;
        rows = 0;
        restartRow = 0;
        firstKeyBytes = 0;
    }

    /// Whether the next key is written whole. Whole keys take at most half of the block.
    private boolean isRestartDue(byte[] key) {
        return rows == 0 || (rows - restartRow >= restartRows && 2 * key.length <= length - restarts[restartCount - 1]);
    }

    private int sharedWith(byte[] key) {
        int mismatch = Arrays.mismatch(lastKey, key);
        return mismatch < 0 ? key.length : mismatch;
    }

    private void addRestart() {
        if (restartCount == restarts.length) {
            restarts = Arrays.copyOf(restarts, 2 * restartCount);
        }
        restarts[restartCount++] = length;
        restartRow = rows;
    }

    private void putInt(int value) {
        Layouts.INT.set(bytes, length, value);
        length += Integer.BYTES;
    }

    private void reserve(long more) {
        long needed = length + more;
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.toIntExact(Math.max(needed, Math.min(2L * bytes.length, 1 << 30))));
        }
    }
}

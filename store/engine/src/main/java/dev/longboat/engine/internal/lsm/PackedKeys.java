package dev.longboat.engine.internal.lsm;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The keys of one revision. Until a watch asks for them, they lie in one array, so that the
/// garbage collector copies no object for a key. From then on all watches share their arrays.
/// Guarded by the [ChangeFeed].
final class PackedKeys {
    static final PackedKeys NONE = new PackedKeys(List.of());

    private static final int KEY_OVERHEAD_BYTES = 24;
    private static final int REVISION_OVERHEAD_BYTES = 48;

    /// Fewer keys are not packed.
    private static final int KEYS_MIN = 8;

    private final long heapBytes;
    private final byte[][] keys;

    /// The length and the bytes of each key; null if [#keys] has them.
    private byte @Nullable [] packed;

    /// @param storedKeys they must not be changed any more
    PackedKeys(List<byte[]> storedKeys) {
        this.heapBytes = heapBytes(storedKeys);
        this.keys = new byte[storedKeys.size()][];
        if (keys.length < KEYS_MIN || heapBytes > Integer.MAX_VALUE) {
            storedKeys.toArray(keys);
        } else {
            long keyBytes = heapBytes - REVISION_OVERHEAD_BYTES - (long) KEY_OVERHEAD_BYTES * keys.length;
            ByteBuffer all = ByteBuffer.allocate((int) keyBytes + Integer.BYTES * keys.length);
            storedKeys.forEach(key -> all.putInt(key.length).put(key));
            packed = all.array();
        }
    }

    /// About how much heap these keys would take once they are unpacked.
    static long heapBytes(List<byte[]> storedKeys) {
        long bytes = REVISION_OVERHEAD_BYTES;
        for (byte[] key : storedKeys) {
            bytes += KEY_OVERHEAD_BYTES + key.length;
        }
        return bytes;
    }

    /// About how much heap the keys take once they are unpacked.
    long heapBytes() {
        return heapBytes;
    }

    /// Returns the keys, in arrays that must not be changed.
    byte[][] unpacked() {
        if (packed != null) {
            ByteBuffer all = ByteBuffer.wrap(packed);
            for (int i = 0; i < keys.length; i++) {
                keys[i] = new byte[all.getInt()];
                all.get(keys[i]);
            }
            packed = null;
        }
        return keys;
    }
}

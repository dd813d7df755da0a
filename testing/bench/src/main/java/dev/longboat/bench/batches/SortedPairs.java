package dev.longboat.bench.batches;

import dev.longboat.bench.load.Dataset;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Random pairs that are numbered in the order of their keys. Each pair is a function of its
/// number, so a scan can be checked without any memory (B1). Immutable.
///
/// The first eight bytes of a key are its *head*, from which its other bytes and its values are
/// drawn. The heads are divided into equal slots. Each slot has one pair at a random place, but
/// the slot in the middle has all keys of the sorted load.
///
/// @param count how many pairs the random load has, and also the sorted load
public record SortedPairs(long count, int keyBytes, int valueBytes, long seed) {
    private static final long COUNT_MIN = 20;
    private static final long COUNT_MAX = 2_000_000_000;
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    public SortedPairs {
        if (count < COUNT_MIN || count > COUNT_MAX || count % 2 != 0) {
            throw new IllegalArgumentException("--pairs must be an even number from " + COUNT_MIN + " to " + COUNT_MAX);
        }
        if (keyBytes < Long.BYTES || valueBytes < 0) {
            throw new IllegalArgumentException("--key-bytes must be at least 8, and --value-bytes at least 0");
        }
    }

    /// Returns the head of the pair with this number. It is even.
    long head(long number) {
        return place(number, 1) & ~1L;
    }

    /// Returns the head of a key that no store has, near the pair with this number. It is odd.
    long missingHead(long number) {
        return place(number, 2) | 1;
    }

    /// Returns the head of the pair with this number in the sorted load.
    long sortedHead(long number) {
        return count / 2 * slotWidth() + number;
    }

    private long place(long number, int purpose) {
        long width = slotWidth();
        long slot = number < count / 2 ? number : number + 1;
        return slot * width + Math.unsignedMultiplyHigh(draw(number, purpose), width);
    }

    private long slotWidth() {
        return Long.MAX_VALUE / (count + 1) * 2;
    }

    /// Of the pairs `2 * couple` and `2 * couple + 1`, returns the pair that is overwritten. The
    /// other pair is deleted.
    long kept(long couple) {
        return 2 * couple + (draw(couple, 3) & 1);
    }

    /// Returns a random number below `bound`, which is always the same for the same arguments.
    long choose(long index, long bound, int purpose) {
        return Math.unsignedMultiplyHigh(draw(index, purpose), bound);
    }

    /// Returns what stands at an index after the numbers below `bound` have been shuffled. Each
    /// round permutes the numbers below a power of two, and results that are too large go again.
    long shuffled(long index, long bound, int purpose) {
        int bits = Long.SIZE - Long.numberOfLeadingZeros(bound);
        long mask = (1L << bits) - 1;
        long salt = draw(0, purpose);
        long number = index;
        do {
            for (int round = 0; round < 3; round++) {
                number = (number * GOLDEN + (salt >>> (8 * round))) & mask;
                number ^= number >>> (bits / 2);
            }
        } while (number >= bound);
        return number;
    }

    byte[] key(long head) {
        return bytes(keyBytes, head);
    }

    /// @param version 1 for the value that is loaded, and 2 for the value that overwrites it
    byte[] value(long head, int version) {
        return bytes(valueBytes, draw(head, -version));
    }

    boolean isKey(byte[] key, long head) {
        return matches(key, keyBytes, head);
    }

    boolean isValue(byte[] value, long head, int version) {
        return matches(value, valueBytes, draw(head, -version));
    }

    private static byte[] bytes(int size, long first) {
        byte[] bytes = new byte[size];
        long word = first;
        int at = 0;
        for (; at + Long.BYTES <= size; at += Long.BYTES, word = Dataset.scatter(first + at * GOLDEN)) {
            LONGS.set(bytes, at, word);
        }
        for (; at < size; at++, word >>>= Byte.SIZE) {
            bytes[at] = (byte) word;
        }
        return bytes;
    }

    private static boolean matches(byte[] bytes, int size, long first) {
        if (bytes.length != size) {
            return false;
        }
        long differences = 0;
        long word = first;
        int at = 0;
        for (; at + Long.BYTES <= size; at += Long.BYTES, word = Dataset.scatter(first + at * GOLDEN)) {
            differences |= (long) LONGS.get(bytes, at) ^ word;
        }
        for (; at < size; at++, word >>>= Byte.SIZE) {
            differences |= bytes[at] ^ (byte) word;
        }
        return differences == 0;
    }

    private long draw(long index, int purpose) {
        return Dataset.scatter(Dataset.scatter(seed + purpose * GOLDEN) + index * GOLDEN);
    }
}

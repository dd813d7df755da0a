package dev.longboat.table;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;

/// A Bloom filter over the keys of one partition, as bytes. Little-endian.
///
///      0          4          8
///     +----------+----------+---- ... ----+
///     | probes   | zero     | bits        |
///     +----------+----------+---- ... ----+
///
/// A key's [XxHash64] h sets or tests `probes` bits. Bit i is the upper half of the 128-bit product
/// of (h + i × step) and the number of bits, where step is h rotated left by 32 and made odd. A
/// filter never denies a key that was added to it (T6). Immutable; holds nothing.
final class Filter {
    static final int HEAD_BYTES = 8;
    static final int PROBES_MAX = 30;

    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final double NATURAL_LOG_OF_2 = 0.6931471805599453;

    private Filter() {}

    /// Builds a filter from the hashes of the keys, with `bitsPerKey` bits for each.
    static byte[] build(long[] hashes, int count, int bitsPerKey) {
        long bitCount = (Math.max((long) count * bitsPerKey, 64) + 63) & -64;
        byte[] filter = new byte[Math.toIntExact(HEAD_BYTES + bitCount / 8)];
        int probes = Math.clamp(Math.round(bitsPerKey * NATURAL_LOG_OF_2), 1, PROBES_MAX);
        Layouts.INT.set(filter, 0, probes);
        for (int i = 0; i < count; i++) {
            long hash = hashes[i];
            long step = step(hash);
            for (int probe = 0; probe < probes; probe++, hash += step) {
                long bit = Math.unsignedMultiplyHigh(hash, bitCount);
                filter[(int) (HEAD_BYTES + (bit >>> 3))] |= (byte) (1 << (bit & 7));
            }
        }
        return filter;
    }

    /// Whether `length` bytes can be a filter, judging by their head.
    static boolean isPlausible(byte[] filter, int length) {
        return length > HEAD_BYTES
                && Layouts.intAt(filter, 0) >= 1
                && Layouts.intAt(filter, 0) <= PROBES_MAX
                && Layouts.intAt(filter, 4) == 0;
    }

    /// Whether the filter in `length` bytes from `offset` may contain the key with this hash.
    static boolean mayContain(MemorySegment memory, long offset, int length, long hash) {
        long bitCount = 8L * (length - HEAD_BYTES);
        int probes = memory.get(INT, offset);
        long step = step(hash);
        long at = hash;
        for (int probe = 0; probe < probes; probe++, at += step) {
            long bit = Math.unsignedMultiplyHigh(at, bitCount);
            byte eight = memory.get(ValueLayout.JAVA_BYTE, offset + HEAD_BYTES + (bit >>> 3));
            if ((eight & (1 << (bit & 7))) == 0) {
                return false;
            }
        }
        return true;
    }

    /// Does the same for a filter that fills an array. It tests several bits between two branches,
    /// so that their cache misses overlap, and the first branch is nearly always predicted.
    static boolean mayContain(byte[] filter, long hash) {
        long bitCount = 8L * (filter.length - HEAD_BYTES);
        int probes = probes(filter);
        long step = step(hash);
        long at = hash;
        int probe = 0;
        for (; probe + 4 <= probes; probe += 4, at += 4 * step) {
            int four = bit(filter, at, bitCount)
                    & bit(filter, at + step, bitCount)
                    & bit(filter, at + 2 * step, bitCount)
                    & bit(filter, at + 3 * step, bitCount);
            if (four == 0) {
                return false;
            }
        }
        int rest = 1;
        for (; probe < probes; probe++, at += step) {
            rest &= bit(filter, at, bitCount);
        }
        return rest != 0;
    }

    /// How many bits a filter has set for each key.
    static int probes(byte[] filter) {
        return filter[0];
    }

    /// Returns one of the bits of a key. It is 1 if the filter may contain the key.
    static int probe(byte[] filter, long hash, int probe) {
        return bit(filter, hash + probe * step(hash), 8L * (filter.length - HEAD_BYTES));
    }

    private static int bit(byte[] filter, long at, long bitCount) {
        long bit = Math.unsignedMultiplyHigh(at, bitCount);
        return filter[HEAD_BYTES + (int) (bit >>> 3)] >> ((int) bit & 7) & 1;
    }

    private static long step(long hash) {
        return Long.rotateLeft(hash, 32) | 1;
    }
}

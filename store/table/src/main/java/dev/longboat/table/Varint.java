package dev.longboat.table;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/// Encodes numbers in as few bytes as they need: seven bits in each byte, the lowest first, and the
/// top bit set in all but the last. A long counts as unsigned, so a negative one takes ten bytes.
/// Immutable; holds nothing.
public final class Varint {
    public static final int BYTES_MAX = 10;

    private Varint() {}

    /// Writes `value` at `at`, where [#BYTES_MAX] bytes must be free.
    ///
    /// @return the offset after it
    public static int put(byte[] target, int at, long value) {
        int to = at;
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            target[to++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        target[to++] = (byte) rest;
        return to;
    }

    public static void put(ByteBuffer target, long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            target.put((byte) (rest | 0x80));
            rest >>>= 7;
        }
        target.put((byte) rest);
    }

    /// Reads a number.
    ///
    /// @throws BufferUnderflowException when the number is cut off or longer than [#BYTES_MAX]
    public static long take(ByteBuffer source) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = source.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new BufferUnderflowException();
    }
}

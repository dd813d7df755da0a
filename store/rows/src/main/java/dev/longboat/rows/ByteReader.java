package dev.longboat.rows;

import java.nio.BufferUnderflowException;
import java.util.Arrays;

/// Reads a part of an array from front to back. Unlike a `ByteBuffer`, it is quick before the
/// optimizing compiler has run, and that compiler needs no object for it. Each method throws
/// [BufferUnderflowException] if the part ends too early. Confined to one thread.
final class ByteReader {
    private final byte[] bytes;
    private final int end;
    private int position;

    ByteReader(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.position = from;
        this.end = to;
    }

    int position() {
        return position;
    }

    byte get() {
        if (position >= end) {
            throw new BufferUnderflowException();
        }
        return bytes[position++];
    }

    /// Reads a [dev.longboat.table.Varint].
    long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new BufferUnderflowException();
    }

    /// Returns a copy of the next bytes.
    byte[] bytes(long length) {
        if (length < 0 || length > end - position) {
            throw new BufferUnderflowException();
        }
        position += (int) length;
        return Arrays.copyOfRange(bytes, position - (int) length, position);
    }
}

package dev.longboat.journal;

import dev.longboat.disk.Crc32c;
import java.nio.ByteBuffer;

/// The place, length and checksum of some bytes in the journal. Immutable.
///
/// @param segment the segment's id
/// @param generation the generation of the segment; it differs once the file has been used again
/// @param offset where the first byte is in the segment's file
/// @param length the number of bytes
/// @param crc32c the checksum of the bytes
public record Pointer(int segment, int generation, int offset, int length, int crc32c) {
    /// The size of an encoded pointer in bytes.
    public static final int ENCODED_BYTES = 20;

    public Pointer {
        if (segment <= 0 || generation <= 0 || offset < 0 || length < 0 || offset + length < 0) {
            throw new IllegalArgumentException(
                    "no such range: segment " + segment + "." + generation + " at " + offset + " +" + length);
        }
    }

    /// Returns a pointer to `bytes`, which are at the position `at` or are about to be written
    /// there.
    public static Pointer to(Position at, int generation, ByteBuffer bytes) {
        int length = bytes.remaining();
        return new Pointer(at.segment(), generation, at.offset(), length, Crc32c.of(bytes, bytes.position(), length));
    }

    /// Whether these are the bytes for which the pointer was made.
    public boolean matches(ByteBuffer bytes) {
        return bytes.remaining() == length && Crc32c.of(bytes, bytes.position(), length) == crc32c;
    }

    /// The position of the first byte.
    public Position position() {
        return new Position(segment, offset);
    }

    /// Writes five integers to `target`, in the order of the fields and in the byte order of
    /// `target`.
    public void encode(ByteBuffer target) {
        target.putInt(segment).putInt(generation).putInt(offset).putInt(length).putInt(crc32c);
    }

    /// Reads a pointer that [#encode] wrote.
    ///
    /// @throws IllegalArgumentException when the numbers cannot be a pointer
    public static Pointer decode(ByteBuffer source) {
        return new Pointer(source.getInt(), source.getInt(), source.getInt(), source.getInt(), source.getInt());
    }
}

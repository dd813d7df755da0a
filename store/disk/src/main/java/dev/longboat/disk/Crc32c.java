package dev.longboat.disk;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// The JDK's CRC32C as the `int` that files store. No buffer's position changes. Immutable; holds
/// no state.
public final class Crc32c {
    private Crc32c() {}

    /// Returns the checksum of the first `length` bytes.
    public static int of(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    /// Returns the checksum of `length` bytes from `offset`.
    public static int of(ByteBuffer source, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(source.slice(offset, length));
        return (int) crc.getValue();
    }

    /// Returns the checksum of the remaining bytes of all parts.
    public static int of(ByteBuffer... parts) {
        CRC32C crc = new CRC32C();
        for (ByteBuffer part : parts) {
            crc.update(part.duplicate());
        }
        return (int) crc.getValue();
    }
}

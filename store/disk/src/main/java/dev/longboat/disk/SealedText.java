package dev.longboat.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;

/// A short file that people can read, and that is only ever replaced as a whole. It has lines of
/// ASCII, called its *body*, and then a line with the CRC32C of the body. Immutable; holds no
/// state.
///
///     crc32c 95eb269e
public final class SealedText {
    /// The length of the last line.
    static final int SEAL_CHARS = "crc32c 00000000\n".length();

    private SealedText() {}

    /// Returns the bytes of the file with this body.
    public static byte[] of(String body) {
        return (body + seal(body)).getBytes(StandardCharsets.ISO_8859_1);
    }

    /// Returns the line that must follow a body.
    public static String seal(String body) {
        int crc = Crc32c.of(ByteBuffer.wrap(body.getBytes(StandardCharsets.ISO_8859_1)));
        return "crc32c " + HexFormat.of().toHexDigits(crc) + "\n";
    }

    /// Returns the body in the bytes of a file; empty when its checksum is wrong.
    public static Optional<String> bodyOf(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        String body = text.substring(0, Math.max(0, text.length() - SEAL_CHARS));
        return Optional.of(body).filter(_ -> text.endsWith(seal(body)));
    }

    /// Returns the bytes of a file, but no more than so many.
    public static byte[] read(Disk disk, String name, int bytesMax) throws IOException {
        try (DiskFile file = disk.openToRead(name)) {
            byte[] bytes = new byte[(int) Math.min(file.size(), bytesMax)];
            file.readFully(ByteBuffer.wrap(bytes), 0);
            return bytes;
        }
    }

    /// Returns the name under which a file is written before it takes its place.
    public static String beingMade(String name) {
        return name + ".new";
    }

    /// Makes or replaces a file. Its bytes are durable when this returns, and its name after the
    /// next sync of its directory. Until then a crash leaves the old file or the new one.
    public static void write(Disk disk, String name, byte[] bytes) throws IOException {
        String next = beingMade(name);
        if (disk.exists(next)) {
            disk.delete(next);
        }
        try (DiskFile file = disk.create(next, WriteMode.BUFFERED)) {
            file.writeFully(ByteBuffer.wrap(bytes), 0);
            file.sync(SyncKind.FULL);
        }
        disk.rename(next, name);
    }
}

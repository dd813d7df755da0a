package dev.longboat.upgrade;

import dev.longboat.disk.Crc32c;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.table.Varint;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.UUID;

/// Reads what all files of the older format are made of. Immutable; holds no state.
final class OldBytes {
    private OldBytes() {}

    /// Opens a file that the manifest lists.
    static DiskFile open(Disk disk, String name) throws IOException {
        if (!disk.exists(name)) {
            throw new DamagedFileException(name, 0, "the file is missing");
        }
        return disk.openToRead(name);
    }

    /// Reads a part of a file into a little-endian buffer.
    static ByteBuffer read(DiskFile file, long offset, int length) throws IOException {
        if (offset < 0 || length < 0 || offset > file.size() - length) {
            throw new DamagedFileException(
                    file.name(), Math.max(0, offset), "the file ends within a section of " + length + " bytes");
        }
        ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        file.readFully(bytes, offset);
        return bytes.flip();
    }

    /// Whether the last four bytes of a block are the CRC32C of those before.
    static boolean endsInChecksum(ByteBuffer block) {
        int end = block.limit() - Integer.BYTES;
        return block.getInt(end) == Crc32c.of(block.slice(0, end));
    }

    /// Returns the id of a store in the order in which it is printed.
    static ByteBuffer of(UUID store) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(store.getMostSignificantBits())
                .putLong(store.getLeastSignificantBits())
                .flip();
    }

    /// Returns the bytes that follow their length, a varint, and moves the source past them.
    static ByteBuffer counted(ByteBuffer source) {
        long length = Varint.take(source);
        if (length < 0 || length > source.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer bytes = source.slice(source.position(), (int) length).order(ByteOrder.LITTLE_ENDIAN);
        source.position(source.position() + (int) length);
        return bytes;
    }
}

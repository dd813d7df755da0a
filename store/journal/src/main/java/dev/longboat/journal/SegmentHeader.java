package dev.longboat.journal;

import dev.longboat.disk.Crc32c;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.ForeignFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.UUID;

/// The first block of a segment's file. Little-endian, except for the store's id and the salt.
/// Immutable.
///
///      0           8         12        16                 32        36        40        44
///     +-----------+---------+---------+------------------+---------+---------+---------+------+
///     | LBJOURNL  | format  | header  | store id         | segment | genera- | segment | zero |
///     |           | version | bytes   | (big-endian)     | id      | tion    | bytes   |      |
///     +-----------+---------+---------+------------------+---------+---------+---------+------+
///      48                 64
///     +------------------+-- ... --+
///     | salt (big-endian)| zeros   | to 4092, then the CRC32C of the 4092 bytes before
///     +------------------+-- ... --+
///
/// The header is written once, is durable before the segment joins the chain, and never changes.
///
/// @param store the store to which the segment belongs
/// @param segment the segment's id
/// @param generation how often the file has been used, from 1
/// @param segmentBytes the size at which the segment is full
/// @param salt the secret with which the heads of its frames are made
record SegmentHeader(UUID store, int segment, int generation, int segmentBytes, Salt salt) {
    static final int BYTES = Disk.BLOCK_BYTES;
    static final int FORMAT_VERSION = 1;

    private static final long MAGIC = 0x4c_4e_52_55_4f_4a_42_4cL; // "LBJOURNL", read little-endian
    private static final int VERSION_OFFSET = 8;
    private static final int HEADER_BYTES_OFFSET = 12;
    private static final int STORE_OFFSET = 16;
    private static final int SEGMENT_OFFSET = 32;
    private static final int GENERATION_OFFSET = 36;
    private static final int SEGMENT_BYTES_OFFSET = 40;
    private static final int SALT_OFFSET = 48;
    private static final int CRC_OFFSET = BYTES - Integer.BYTES;

    /// Returns the codec for the heads of this segment's frames.
    FrameCodec codec() {
        return new FrameCodec(salt);
    }

    /// Writes the header to the first block of `target`.
    void encode(ByteBuffer target) {
        for (int i = 0; i < BYTES; i += Long.BYTES) {
            target.putLong(i, 0);
        }
        target.putLong(0, MAGIC)
                .putInt(VERSION_OFFSET, FORMAT_VERSION)
                .putInt(HEADER_BYTES_OFFSET, BYTES)
                .putLong(STORE_OFFSET, Long.reverseBytes(store.getMostSignificantBits()))
                .putLong(STORE_OFFSET + Long.BYTES, Long.reverseBytes(store.getLeastSignificantBits()))
                .putInt(SEGMENT_OFFSET, segment)
                .putInt(GENERATION_OFFSET, generation)
                .putInt(SEGMENT_BYTES_OFFSET, segmentBytes)
                .put(SALT_OFFSET, salt.bytes());
        target.putInt(CRC_OFFSET, Crc32c.of(target, 0, CRC_OFFSET));
    }

    /// Whether `file` begins with a header whose checksum is right.
    static boolean isWhole(DiskFile file) throws IOException {
        return file.size() >= BYTES && isWhole(block(file));
    }

    private static boolean isWhole(ByteBuffer block) {
        return block.getLong(0) == MAGIC && Crc32c.of(block, 0, CRC_OFFSET) == block.getInt(CRC_OFFSET);
    }

    /// Reads the header of `file`, whichever store it belongs to.
    ///
    /// @throws DamagedFileException when there is no whole header
    /// @throws ForeignFormatException when this build does not read its version
    static SegmentHeader read(DiskFile file) throws IOException {
        long bytes = file.size();
        ByteBuffer block = bytes < BYTES ? ByteBuffer.allocate(BYTES) : block(file);
        if (!isWhole(block)) {
            throw new DamagedFileException(
                    file.name(), 0, "no whole segment header in the first " + Math.min(BYTES, bytes) + " bytes");
        }
        int version = block.getInt(VERSION_OFFSET);
        if (version != FORMAT_VERSION) {
            throw new ForeignFormatException(file.name() + " has journal format " + version + ", this build reads "
                    + FORMAT_VERSION + "; open the store with the build that wrote it");
        }
        ByteBuffer bigEndian = block.duplicate().order(ByteOrder.BIG_ENDIAN);
        return new SegmentHeader(
                new UUID(bigEndian.getLong(STORE_OFFSET), bigEndian.getLong(STORE_OFFSET + Long.BYTES)),
                block.getInt(SEGMENT_OFFSET),
                block.getInt(GENERATION_OFFSET),
                block.getInt(SEGMENT_BYTES_OFFSET),
                new Salt(bigEndian.getLong(SALT_OFFSET), bigEndian.getLong(SALT_OFFSET + Long.BYTES)));
    }

    private static ByteBuffer block(DiskFile file) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN);
        file.readFully(block, 0);
        return block;
    }

    /// Reads the header of `file` and checks that it belongs to this store and segment.
    ///
    /// @throws ForeignFormatException also when the file belongs to another store
    static SegmentHeader read(DiskFile file, UUID store, int segment) throws IOException {
        SegmentHeader header = read(file);
        if (!header.store().equals(store)) {
            throw new ForeignFormatException(file.name() + " belongs to store " + header.store() + ", not to " + store
                    + "; put back the file that belongs here");
        }
        if (header.segment() != segment) {
            throw new DamagedFileException(file.name(), 0, "is segment " + header.segment() + ", not " + segment);
        }
        return header;
    }
}

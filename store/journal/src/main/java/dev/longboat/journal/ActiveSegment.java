package dev.longboat.journal;

import dev.longboat.disk.AlignedBuffers;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;

/// The segment that frames are being added to. Confined to the writer's thread.
///
/// Lifetime: owns its file until closed.
final class ActiveSegment implements Closeable {
    private final DiskFile file;
    private final SegmentHeader header;
    private final FrameCodec codec;

    private int writeOffset = SegmentHeader.BYTES;
    private int batchNumber = 1;

    private ActiveSegment(DiskFile file, SegmentHeader header) {
        this.file = file;
        this.header = header;
        this.codec = header.codec();
    }

    /// Creates the segment's file and writes its header. The segment cannot be used before
    /// [#settle].
    ///
    /// @throws DiskFullException when there is no room; the file is deleted again
    static ActiveSegment create(Disk disk, SegmentHeader header) throws IOException {
        String name = JournalFiles.nameOf(header.segment());
        DiskFile file = disk.create(name, WriteMode.DURABLE);
        try (Arena headerArena = Arena.ofConfined()) {
            ByteBuffer block = AlignedBuffers.allocate(headerArena, SegmentHeader.BYTES);
            header.encode(block);
            file.writeFully(block, 0);
            return new ActiveSegment(file, header);
        } catch (IOException e) {
            file.close();
            if (e instanceof DiskFullException) {
                disk.delete(name);
            }
            throw e;
        }
    }

    /// Makes the file and its name durable. After this, the segment may be added to the chain (J6).
    void settle(Disk disk) throws IOException {
        file.sync(SyncKind.FULL);
        disk.syncDirectory(JournalFiles.DIRECTORY);
    }

    int id() {
        return header.segment();
    }

    int generation() {
        return header.generation();
    }

    /// Returns the codec for the heads of this segment's frames.
    FrameCodec codec() {
        return codec;
    }

    /// Returns this segment as the chain remembers it: open, without an end.
    ChainedSegment chained() {
        return new ChainedSegment(id(), generation(), ChainedSegment.OPEN);
    }

    /// The offset in the file at which the next batch begins.
    int writeOffset() {
        return writeOffset;
    }

    Position position() {
        return new Position(id(), writeOffset);
    }

    /// The number of the next batch.
    int batchNumber() {
        return batchNumber;
    }

    /// Whether a batch of `bytes` fits into this segment, with room for a mark after it.
    boolean fits(long bytes) {
        return writeOffset + bytes + Disk.BLOCK_BYTES <= header.segmentBytes();
    }

    /// Writes zeros where later batches will go, if `zeroes` decides that it is worthwhile.
    void zeroAhead(ZeroAhead zeroes, int batchBytes) throws IOException {
        zeroes.before(file, writeOffset, batchBytes, header.segmentBytes());
    }

    /// Writes a batch. It is durable when this returns.
    ///
    /// @throws DiskFullException when the batch was not written; no frame of it can ever be
    ///     accepted
    void write(ByteBuffer batch) throws IOException {
        int bytes = batch.remaining();
        try {
            file.writeFully(batch, writeOffset);
        } catch (DiskFullException full) {
            takeBack(full);
            throw full;
        }
        writeOffset += bytes;
        batchNumber++;
    }

    /// Makes sure that no frame of a partly written batch is ever accepted. If the file reaches
    /// that far, the first block of the batch is overwritten with zeros. Whatever remains after it
    /// has a batch number that no later batch uses.
    private void takeBack(DiskFullException full) throws IOException {
        batchNumber++;
        try (Arena zeroArena = Arena.ofConfined()) {
            if (file.size() > writeOffset) {
                file.writeFully(AlignedBuffers.allocate(zeroArena, Disk.BLOCK_BYTES), writeOffset);
            }
        } catch (IOException e) {
            e.addSuppressed(full);
            throw new IOException(file.name() + " at byte " + writeOffset + ": cannot take back a batch", e);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}

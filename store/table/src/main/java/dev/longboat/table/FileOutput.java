package dev.longboat.table;

import dev.longboat.disk.AlignedBuffers;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.SyncKind;
import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;

/// Appends the sections of a new table to its file, through one large buffer. The bytes go through
/// the page cache, where the next look-ups and merges find them. Each buffer is synced at once, so
/// that a commit never waits behind more than one of them.
///
/// Lifetime: owns the file and the buffer. Confined to one thread at a time.
final class FileOutput implements Closeable {
    private final DiskFile file;
    private final TableIdentity identity;
    private final Arena bufferArena = Arena.ofShared();
    private final ByteBuffer buffer;
    private long written;
    private boolean closed;

    FileOutput(DiskFile file, TableIdentity identity, int bufferBytes) {
        this.file = file;
        this.identity = identity;
        this.buffer = AlignedBuffers.allocate(bufferArena, bufferBytes);
    }

    /// The offset in the file of the next byte.
    long position() {
        return written + buffer.position();
    }

    /// The number of bytes that are in the file already.
    long written() {
        return written;
    }

    /// Writes the block that `builder` has built as a section, and empties the builder.
    Span write(BlockBuilder builder) throws IOException {
        int length = builder.finish();
        Span span = write(builder.array(), length);
        builder.reset();
        return span;
    }

    /// Appends a section. The checksum in its span also covers its offset (T4).
    Span write(byte[] bytes, int length) throws IOException {
        long offset = position();
        append(bytes, length);
        return new Span(offset, length, identity.checksum(offset, bytes, length));
    }

    void append(byte[] bytes, int length) throws IOException {
        int from = 0;
        while (from < length) {
            int part = Math.min(length - from, buffer.remaining());
            buffer.put(bytes, from, part);
            from += part;
            if (!buffer.hasRemaining()) {
                drain();
                sync(SyncKind.DATA);
            }
        }
    }

    /// Appends zeros up to the start of the next block.
    void padToBlock() throws IOException {
        int zeros = (int) (AlignedBuffers.roundUp(position()) - position());
        append(new byte[Disk.BLOCK_BYTES], zeros);
    }

    /// Writes the rest of the buffer, and makes the file durable.
    void finish() throws IOException {
        drain();
        sync(SyncKind.FULL);
    }

    /// A failed sync is never repeated: the table stays unfinished, and no manifest names it.
    private void sync(SyncKind kind) throws IOException {
        try {
            file.sync(kind);
        } catch (IOException e) {
            throw DiskFullException.ofDiscarded(e);
        }
    }

    private void drain() throws IOException {
        buffer.flip();
        int bytes = buffer.remaining();
        file.writeFully(buffer, written);
        written += bytes;
        buffer.clear();
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            try {
                file.close();
            } finally {
                bufferArena.close();
            }
        }
    }
}

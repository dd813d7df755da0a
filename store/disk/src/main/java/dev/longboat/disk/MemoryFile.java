package dev.longboat.disk;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;

/// An open file of a [MemoryDisk]. Safe for concurrent use.
final class MemoryFile implements DiskFile {
    private final String name;
    private final SparseBytes content;
    private final Optional<WriteMode> mode;
    private volatile boolean isClosed;

    /// @param mode empty if it is only read
    MemoryFile(String name, SparseBytes content, Optional<WriteMode> mode) {
        this.name = name;
        this.content = content;
        this.mode = mode;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        requireOpen();
        return content.read(target, position);
    }

    @Override
    public int write(ByteBuffer source, long position) throws IOException {
        int count = source.remaining();
        if (requireWritable() == WriteMode.DURABLE
                && (!source.isDirect()
                        || (position | count | MemorySegment.ofBuffer(source).address()) % Disk.BLOCK_BYTES != 0)) {
            throw new IllegalArgumentException(name + ": a durable write is not aligned to blocks");
        }
        content.write(source, position);
        return count;
    }

    @Override
    public void sync(SyncKind kind) throws IOException {
        requireOpen();
    }

    @Override
    public void truncate(long size) throws IOException {
        requireWritable();
        content.truncate(size);
    }

    @Override
    public long size() throws IOException {
        requireOpen();
        return content.size();
    }

    private WriteMode requireWritable() throws IOException {
        requireOpen();
        return mode.orElseThrow(() -> new IllegalStateException(name + " is open only for reading"));
    }

    private void requireOpen() throws IOException {
        if (isClosed) {
            throw new IOException(name + " is closed", new ClosedChannelException());
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}

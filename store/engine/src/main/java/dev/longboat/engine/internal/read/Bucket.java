package dev.longboat.engine.internal.read;

import dev.longboat.disk.Crc32c;
import dev.longboat.engine.internal.space.ScratchFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/// The changes of some neighbouring revisions, in no order, in a temporary file. They are written
/// in chunks, and each chunk points to the one before it. So a bucket of any size takes the same
/// memory, and many buckets share one file.
///
/// ```
/// chunk   offset u64 · length u32 · crc32c u32 of the chunk before, or zeros · changes
/// change  revision u64 · sub-revision u32 · length of the key u32 · of the row u32 · key · row
/// ```
///
/// Failures of the file are thrown as [UncheckedIOException], which tells them from those of the
/// store's own files. Confined to one thread at a time.
final class Bucket {
    private static final int HEAD_BYTES = Long.BYTES + 2 * Integer.BYTES;
    private static final int CHANGE_HEAD_BYTES = Long.BYTES + 3 * Integer.BYTES;
    private static final ByteBuffer NO_BUFFER = ByteBuffer.allocate(0);

    /// Where a chunk is. Immutable.
    record Chunk(long offset, int length, int crc32c) {
        /// Stands before the first chunk.
        static final Chunk NONE = new Chunk(0, 0, 0);
    }

    private final ScratchFiles.File file;
    private final int chunkBytes;
    private ByteBuffer buffer = NO_BUFFER;
    private Chunk newest = Chunk.NONE;
    private long first = Long.MAX_VALUE;
    private long last;
    private long passBytes;

    Bucket(ScratchFiles.File file, int chunkBytes) {
        this.file = file;
        this.chunkBytes = chunkBytes;
    }

    boolean isEmpty() {
        return passBytes == 0;
    }

    /// The lowest revision of a change.
    long first() {
        return first;
    }

    /// The highest revision of a change.
    long last() {
        return last;
    }

    /// The memory that a [CatchUp] needs for all changes.
    long passBytes() {
        return passBytes;
    }

    /// The chunk at which reading begins.
    Chunk newest() {
        return newest;
    }

    void add(long revision, int subRevision, byte[] storedKey, byte[] row) {
        int bytes = CHANGE_HEAD_BYTES + storedKey.length + row.length;
        if (buffer.remaining() < bytes) {
            flush();
            buffer = ByteBuffer.allocate(Math.max(chunkBytes, HEAD_BYTES + bytes))
                    .putLong(newest.offset())
                    .putInt(newest.length())
                    .putInt(newest.crc32c());
        }
        buffer.putLong(revision).putInt(subRevision).putInt(storedKey.length).putInt(row.length);
        buffer.put(storedKey).put(row);
        if (!buffer.hasRemaining()) {
            flush();
        }
        first = Math.min(first, revision);
        last = Math.max(last, revision);
        passBytes += CatchUp.bytes(storedKey, row);
    }

    /// Writes what is buffered, and gives back its memory.
    void flush() {
        int length = buffer.position();
        if (length == 0) {
            return;
        }
        try {
            newest = new Chunk(file.append(buffer.flip()), length, Crc32c.of(buffer.array(), length));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        buffer = NO_BUFFER;
    }

    /// Passes on the changes of a chunk that a sink wants, and returns the chunk before it.
    Chunk read(Chunk chunk, ChangeScan.Sink sink) {
        ByteBuffer bytes = ByteBuffer.allocate(chunk.length());
        try {
            file.read(bytes, chunk.offset());
            if (Crc32c.of(bytes.array(), chunk.length()) != chunk.crc32c()) {
                throw new IOException("a temporary file is damaged at byte " + chunk.offset());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Chunk before = new Chunk(bytes.flip().getLong(), bytes.getInt(), bytes.getInt());
        while (bytes.hasRemaining()) {
            long revision = bytes.getLong();
            int subRevision = bytes.getInt();
            byte[] storedKey = new byte[bytes.getInt()];
            byte[] row = new byte[bytes.getInt()];
            bytes.get(storedKey).get(row);
            if (revision <= sink.through()) {
                sink.add(revision, subRevision, storedKey, row);
            }
        }
        return before;
    }
}

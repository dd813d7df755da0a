package dev.longboat.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;

/// Brings a file that is read at random into the page cache in large chunks.
///
/// The journal is written past the page cache, and old files may have left it. The system reads
/// ahead only for those who read in order, so each block would cost a trip to the device. Once a
/// file is in demand, the first short read in each chunk reads the whole chunk. No chunk is read
/// twice, so on a machine that cannot keep them this costs at most one pass each time that the file
/// is opened.
///
/// Safe for concurrent use.
final class ReadAround {
    static final int CHUNK_BYTES = 128 * 1024;

    /// After this many short reads, a file is in demand.
    static final int DEMAND_READS = 128;

    private static final int SHORT_BYTES_MAX = CHUNK_BYTES / 8;

    /// Enough for the first 512 MiB of a file.
    private static final int CHUNKS_MAX = 4096;

    private final AtomicInteger reads = new AtomicInteger();

    /// A bit for each chunk that was read.
    private final AtomicLongArray chunks = new AtomicLongArray(CHUNKS_MAX / Long.SIZE);

    private final ScratchBuffers scratch;
    private final Source file;

    interface Source {
        void read(ByteBuffer target, long position) throws IOException;
    }

    ReadAround(Source file, ScratchBuffers scratch) {
        this.file = file;
        this.scratch = scratch;
    }

    /// To be called before each read of the file.
    void before(long position, int length) {
        if (length > SHORT_BYTES_MAX || position < 0 || !isInDemand() || !claim(position / CHUNK_BYTES)) {
            return;
        }
        ByteBuffer discarded = scratch.take();
        try {
            file.read(discarded.limit(CHUNK_BYTES), position & -CHUNK_BYTES);
        } catch (IOException _) {
            // A bad sector nearby must not fail the caller, whose own read tells of its own bytes.
        } finally {
            scratch.release(discarded);
        }
    }

    private boolean isInDemand() {
        return reads.get() > DEMAND_READS || reads.incrementAndGet() > DEMAND_READS;
    }

    /// Returns whether the caller is the first to ask for a chunk.
    private boolean claim(long chunk) {
        int word = (int) (chunk / Long.SIZE);
        long bit = 1L << (chunk % Long.SIZE);
        return chunk < CHUNKS_MAX
                && (chunks.get(word) & bit) == 0
                && (chunks.getAndUpdate(word, bits -> bits | bit) & bit) == 0;
    }
}

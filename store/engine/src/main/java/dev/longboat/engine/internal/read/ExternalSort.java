package dev.longboat.engine.internal.read;

import dev.longboat.engine.internal.space.ScratchFiles;
import dev.longboat.rows.RowSource;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sorts the changes of a range by revision, in a temporary file, so that its rows are read once
/// however many passes ([CatchUp]) their keys need. It is a distribution sort: one scan divides the
/// changes among [Bucket]s of equally many revisions, and a bucket that is too large for a pass is
/// divided again when its turn comes.
///
/// Confined to one thread at a time, except [#close()]. Lifetime: owns the file.
final class ExternalSort implements AutoCloseable {
    private static final int BUCKETS_MIN = 4;
    private static final int BUCKETS_MAX = 256;
    private static final int CHUNK_BYTES_MIN = 4 << 10;

    /// About what a change takes in a chunk, so that chunks can be counted as rows.
    private static final int CHANGE_BYTES = 32;

    private final ScratchFiles.File file;
    private final long through;

    /// The buckets that have unreported changes, in the order of their revisions.
    private final Deque<Bucket> buckets = new ArrayDeque<>();

    /// Null once all rows have been read.
    private @Nullable ChangeScan scan;

    /// Divides the rows, or else the first bucket; null while neither is under way.
    private @Nullable Distribution distribution;

    /// The next chunk of the first bucket, while that is divided.
    private Bucket.Chunk unread = Bucket.Chunk.NONE;

    /// Begins to sort all changes that a pass wants, which must not have begun.
    ExternalSort(ScratchFiles.File file, ChangeScan scan, CatchUp pass) {
        this.file = file;
        this.scan = scan;
        this.through = pass.through();
        this.distribution = new Distribution(pass.from(), through, pass.bytesMax());
    }

    /// The last revision whose changes are sorted.
    long through() {
        return through;
    }

    /// Works on about `rowsMax` changes, and gives a pass those of its first revisions as soon as
    /// they are known. The pass must not begin before an earlier one.
    ///
    /// @return whether the pass is done
    /// @throws java.io.UncheckedIOException when the temporary file has failed
    boolean step(CatchUp pass, RowSource set, int rowsMax) throws IOException {
        if (distribution != null) {
            distribute(distribution, set, rowsMax, pass.check());
            return false;
        }
        while (!buckets.isEmpty() && buckets.getFirst().last() < pass.from()) {
            buckets.removeFirst();
        }
        Bucket bucket = buckets.peekFirst();
        if (bucket == null) {
            pass.fill(through, false, _ -> {});
            return true;
        }
        long bytesMax = Math.max(pass.bytesMax(), BUCKETS_MIN * CHUNK_BYTES_MIN);
        boolean fits = bucket.passBytes() <= bytesMax;
        if (!fits && bucket.first() < bucket.last()) {
            distribution = new Distribution(bucket.first(), bucket.last(), pass.bytesMax());
            unread = bucket.newest();
            return false;
        }
        pass.fill(bucket.last(), fits, sink -> {
            for (Bucket.Chunk chunk = bucket.newest(); chunk.length() > 0; ) {
                chunk = bucket.read(chunk, sink);
            }
        });
        return true;
    }

    private void distribute(Distribution into, RowSource set, int rowsMax, ChangeScan.Check check) throws IOException {
        if (scan != null ? scan.step(set, rowsMax, into, check) : divideFirst(into, rowsMax)) {
            into.parts.forEach(Bucket::flush);
            into.parts.reversed().stream().filter(part -> !part.isEmpty()).forEach(buckets::addFirst);
            scan = null;
            distribution = null;
        }
    }

    /// Passes on more changes of the first bucket, and removes it after the last one.
    private boolean divideFirst(Distribution into, int rowsMax) {
        for (long bytes = 0; unread.length() > 0; ) {
            if (bytes >= (long) rowsMax * CHANGE_BYTES) {
                return false;
            }
            bytes += unread.length();
            unread = buckets.getFirst().read(unread, into);
        }
        buckets.removeFirst();
        return true;
    }

    @Override
    public void close() {
        file.close();
    }

    /// Divides changes among as many buckets as the memory has buffers for. Confined to one thread
    /// at a time.
    private final class Distribution implements ChangeScan.Sink {
        private final long first;
        private final long last;
        private final List<Bucket> parts;

        Distribution(long first, long last, long bytesMax) {
            this.first = first;
            this.last = last;
            int count = Math.clamp(bytesMax / CHUNK_BYTES_MIN, BUCKETS_MIN, BUCKETS_MAX);
            int chunkBytes = (int) Math.max(CHUNK_BYTES_MIN, bytesMax / count);
            this.parts = Stream.generate(() -> new Bucket(file, chunkBytes))
                    .limit(count)
                    .toList();
        }

        @Override
        public long through() {
            return last;
        }

        @Override
        public void add(long revision, int subRevision, byte[] storedKey, byte[] row) {
            long revisionsEach = (last - first) / parts.size() + 1;
            parts.get((int) ((revision - first) / revisionsEach)).add(revision, subRevision, storedKey, row);
        }
    }
}

package dev.longboat.engine.internal.lsm;

import dev.longboat.manifest.Applied;
import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.StoredKeys;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import dev.longboat.table.RowDecoder;
import dev.longboat.table.Table;
import dev.longboat.table.TableSearch;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The newest rows, kept in memory in the order of ascending keys and descending revisions. Only
/// inline values are in it. They lie in [HeapRows].
///
/// A memtable takes rows, is sealed, and is flushed to a table. From then
/// on it keeps no rows itself, and those that still hold it read the table. So the heap has only
/// memtables that are not flushed yet, however many reads there are and however long they take.
///
/// Lifetime: pins the segments of the journal to which its rows refer, and later the table, until
/// the last table set that holds it lets go.
///
/// Safe for concurrent use: one thread adds, any thread reads. A reader must ignore rows above the
/// revision at which it began, because some rows of those revisions may still be missing.
public final class Memtable {
    /// How many bytes a row takes in a table besides its key and payload.
    public static final int TABLE_ROW_OVERHEAD_BYTES = 16;

    /// The level of the skip list whose rows stand for all, where there are too many to count.
    private static final int SAMPLE_LEVEL = 3;

    /// If a range has at least this many rows in that level, these alone tell how many it has.
    private static final int SAMPLES_ENOUGH = 64;

    private volatile Place place = new HeapRows();

    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong count = new AtomicLong();

    /// How often a row has had a higher revision than all before it.
    private final AtomicLong transactions = new AtomicLong();

    /// How many rows have an older row of their key, here or elsewhere.
    private final AtomicLong shadowing = new AtomicLong();

    private final AtomicInteger holders = new AtomicInteger();
    private volatile long revisionMin = Long.MAX_VALUE;
    private volatile long revisionMax = Long.MIN_VALUE;
    private volatile boolean removals;
    private final SegmentPins.Range segments;

    /// To how many bytes the rows refer in each segment of the journal, by the segment's id.
    private final Map<Integer, Long> bytesPerSegment = new ConcurrentHashMap<>();

    /// @param segments an empty range, owned by the memtable from now on, which pins the segments
    ///     to which rows refer
    public Memtable(SegmentPins.Range segments) {
        this.segments = segments;
    }

    /// Where the rows are.
    public sealed interface Place permits HeapRows, Place.Flushed {
        /// The rows are in a run that holds all of them and nothing else.
        record Flushed(SortedRun run) implements Place {}
    }

    /// A copy of one row. Its arrays must not be changed.
    public record Row(byte[] key, long revision, long ordinal, long stamp, byte[] payload) {
        public <T> T decode(RowDecoder<T> decoder) {
            return decoder.decode(revision, ordinal, stamp, payload, 0, payload.length);
        }
    }

    /// Notes that rows refer to this many bytes of a segment, and pins it. To be called before any
    /// read can see them.
    void refer(int segment, long bytes) {
        segments.cover(segment);
        bytesPerSegment.merge(segment, bytes, Long::sum);
    }

    /// To how many bytes the rows refer in each segment of the journal, by the segment's id. The
    /// flush needs this, and so reads nothing from the journal.
    public Map<Integer, Long> bytesPerSegment() {
        return bytesPerSegment;
    }

    void hold() {
        holders.incrementAndGet();
    }

    void release() throws IOException {
        if (holders.decrementAndGet() == 0) {
            switch (place) {
                case HeapRows _ -> segments.close();
                case Place.Flushed(SortedRun run) -> {
                    for (LiveTable table : run.tables()) {
                        table.release();
                    }
                }
            }
        }
    }

    /// Replaces the rows by a run that holds the same ones and pins the segments to which they
    /// refer. To be called once, while the memtable is held.
    void flushedTo(SortedRun run) {
        run.tables().forEach(LiveTable::hold);
        place = new Place.Flushed(run);
        segments.close();
    }

    /// Whether its rows are in a table that a merge has replaced.
    boolean isRetired() {
        return place instanceof Place.Flushed(SortedRun run)
                && run.tables().stream().anyMatch(LiveTable::isRetired);
    }

    public Place place() {
        return place;
    }

    /// Adds a row, which must not be older than any other of its key. Must not be called after the
    /// memtable has been sealed.
    public void add(byte[] storedKey, Change change) {
        add(storedKey, change, TableSearch.hash(storedKey), write(storedKey, change));
    }

    /// Does the part of an addition that changes nothing for readers, and returns the row's
    /// address.
    long write(byte[] storedKey, Change change) {
        return heap().write(storedKey, change);
    }

    /// Drops a row that was written and not added, and all after it.
    void rewindTo(long address) {
        heap().rewindTo(address);
    }

    /// Adds a row that was written.
    ///
    /// @param hash that of the key
    void add(byte[] storedKey, Change change, long hash, long address) {
        if (change instanceof Change.Removal) {
            removals = true;
        }
        Moment at = change.at();
        int payloadBytes = heap().add(storedKey, hash, address);
        if (payloadBytes > 0) {
            // Only one thread adds, so these need no atomic addition.
            bytes.setRelease(bytes.get() + storedKey.length + payloadBytes + HeapRows.ROW_OVERHEAD_BYTES);
            shadowing.setRelease(shadowing.get() + (at.previousRevision() == 0 ? 0 : 1));
            count.setRelease(count.get() + 1);
        }

        if (at.revision() < revisionMin) {
            revisionMin = at.revision();
        }
        if (at.revision() > revisionMax) {
            revisionMax = at.revision();
            transactions.setRelease(transactions.get() + 1);
        }
    }

    private HeapRows heap() {
        if (!(place instanceof HeapRows heap)) {
            throw new IllegalStateException("the memtable has been flushed");
        }
        return heap;
    }

    /// Returns the change that a look-up asks for; null if it is not in this memtable.
    @Nullable
    Change find(Probe probe) throws IOException {
        Place now = place;
        return now instanceof Place.Flushed(SortedRun run) ? run.find(probe) : ((HeapRows) now).find(probe);
    }

    /// Speeds up the next look-ups or additions of the keys with some hashes.
    void warm(long[] hashes, int from, int to) {
        if (place instanceof HeapRows heap) {
            heap.warm(hashes, from, to);
        }
    }

    /// Sorts the rows for the flush.
    public SortedRows sort() {
        return heap().sortAll();
    }

    public MemtableCursor cursor() {
        return cursor(Interest.ALL);
    }

    /// Returns a cursor over the rows of interest, and possibly some others.
    MemtableCursor cursor(Interest interest) {
        return new MemtableCursor(this, interest);
    }

    /// Whether any row may be of interest. Rows that are still to be added do not count.
    public boolean mayHave(Interest interest) {
        return interest.overlaps(revisionMin, revisionMax);
    }

    /// About how many bytes of heap the rows take before they are flushed.
    public long bytes() {
        return bytes.get();
    }

    /// About how many bytes the rows take in a table.
    public long tableBytes() {
        return bytes.get() - count.get() * (HeapRows.ROW_OVERHEAD_BYTES - TABLE_ROW_OVERHEAD_BYTES);
    }

    public long count() {
        return count.get();
    }

    /// How many transactions have added rows.
    public long transactions() {
        return transactions.get();
    }

    /// Counts the rows of interest of the keys from `from` (inclusive) to `to` (exclusive), which
    /// must be in order. If there are thousands, this is an estimate.
    public long count(byte[] from, byte[] to, Interest interest) throws IOException {
        return switch (place) {
            case HeapRows heap -> {
                Spread spread = Spread.of(heap, from, to, interest);
                yield spread.nodes().count() * spread.each();
            }
            case Place.Flushed(SortedRun run) -> {
                long rows = 0;
                for (LiveTable table : run.tables()) {
                    rows += table.table().summary(from, to).rows();
                }
                yield rows;
            }
        };
    }

    /// Returns a cursor on a row of interest before which the range has about this many others. It
    /// is not valid if there is no such row.
    public RowCursor cursorAt(byte[] from, byte[] to, Interest interest, long number) throws IOException {
        return switch (place) {
            case HeapRows heap -> {
                Spread spread = Spread.of(heap, from, to, interest);
                Optional<Row> row = spread.nodes()
                        .skip(number / spread.each())
                        .mapToObj(heap::row)
                        .findFirst();
                MemtableCursor cursor = cursor();
                if (row.isPresent()) {
                    cursor.seek(row.get().key(), row.get().revision());
                }
                yield cursor;
            }
            case Place.Flushed(SortedRun run) -> {
                // No range has both the store's own rows and others, so one table has all of it.
                List<LiveTable> tables = run.tables();
                Table table = (StoredKeys.isOwn(from) ? tables.getFirst() : tables.getLast()).table();
                yield table.cursorAt(table.summary(from, to).before() + number);
            }
        };
    }

    /// The rows of interest of a range, or only a sample if there are many.
    ///
    /// @param each how many rows each of them stands for
    private record Spread(IntStream nodes, int each) {
        static Spread of(HeapRows heap, byte[] from, byte[] to, Interest interest) {
            boolean isMany =
                    nodes(heap, from, to, SAMPLE_LEVEL).limit(SAMPLES_ENOUGH).count() == SAMPLES_ENOUGH;
            int level = isMany ? SAMPLE_LEVEL : 0;
            return new Spread(
                    nodes(heap, from, to, level)
                            .filter(node -> interest.overlaps(heap.revision(node), heap.revision(node))),
                    1 << (SkipList.LEVEL_SHIFT * level));
        }

        /// Returns the nodes of a level that lie in a range, in order.
        private static IntStream nodes(HeapRows heap, byte[] from, byte[] to, int level) {
            SkipList order = heap.ordered();
            return IntStream.iterate(
                    order.ceiling(from, Long.MAX_VALUE, level),
                    node -> node != SkipList.NONE && heap.compareKey(node, to) < 0,
                    node -> order.next(node, level));
        }
    }

    /// Estimates how many rows up to a revision hide an older row, as if such rows had been written
    /// at an even pace.
    public long shadowingUpTo(long revision) {
        long from = revisionMin;
        long last = revisionMax;
        long to = Math.min(last, revision);
        return to < from ? 0 : (long) (shadowing.get() * (to - from + 1.0) / (last - from + 1.0));
    }

    public boolean hasRemovals() {
        return removals;
    }

    public boolean isEmpty() {
        return count.get() == 0;
    }

    /// A memtable that takes no more rows.
    ///
    /// @param applied how far the store had come when it was sealed
    public record Sealed(Memtable rows, Applied applied) {}
}

package dev.longboat.engine.internal.lsm;

import dev.longboat.api.Key;
import dev.longboat.journal.Pointer;
import dev.longboat.manifest.Applied;
import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.RowCodec;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import dev.longboat.table.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// The newest rows, kept in memory in the order of ascending keys and descending revisions. Only
/// inline values are in it. A memtable takes rows, is sealed, and is flushed to a table. From then
/// on it keeps no rows itself, and those that still hold it read the table. So the heap has only
/// memtables that are not flushed yet, however many reads there are and however long they take.
///
/// Lifetime: pins the segments of the journal to which its rows refer, and later the table, until
/// the last table set that holds it lets go.
///
/// Safe for concurrent use: one thread adds, any thread reads. A reader must ignore rows above the
/// revision at which it began, because some rows of those revisions may still be missing.
public final class Memtable {
    /// How many bytes of heap a row takes besides its key and payload: for the row itself, the
    /// heads of its arrays, and the nodes of the skip list and the hash table.
    public static final int ROW_OVERHEAD_BYTES = 192;

    /// How many bytes a row takes in a table besides its key and payload.
    public static final int TABLE_ROW_OVERHEAD_BYTES = 16;

    /// One row in this many is marked. The number is prime, so that the marks do not keep step with
    /// a program that writes the same keys again and again.
    private static final int MARKED_EACH = 61;

    /// If a range has at least this many marks, the marks alone tell how many rows it has.
    private static final int MARKS_ENOUGH = 64;

    private volatile Place place =
            new Place.Heap(new ConcurrentSkipListSet<>(), new ConcurrentSkipListSet<>(), new ConcurrentHashMap<>());
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong count = new AtomicLong();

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
    public sealed interface Place {
        /// The rows are on the heap.
        ///
        /// @param marked some of them, which stand for all where there are too many to count
        /// @param newest the newest row of each key, so that most reads need no search
        record Heap(NavigableSet<Row> rows, NavigableSet<Row> marked, Map<Key, Row> newest) implements Place {
            private Optional<Change> find(byte[] storedKey, long revision) {
                Row row = newest.get(Key.ofStored(storedKey));
                if (row != null && row.revision() > revision) {
                    row = rows.ceiling(Row.probe(storedKey, revision));
                }
                return row != null && Arrays.equals(row.key(), storedKey)
                        ? Optional.of(row.change())
                        : Optional.empty();
            }
        }

        /// The rows are in a table that holds all of them and nothing else.
        record Flushed(LiveTable table) implements Place {}
    }

    /// One row. Its arrays must not be changed.
    public record Row(byte[] key, long revision, long ordinal, long stamp, byte[] payload) implements Comparable<Row> {
        private static final byte[] NOTHING = {};

        /// Returns a row to search with.
        static Row probe(byte[] key, long revision) {
            return new Row(key, revision, 0, 0, NOTHING);
        }

        /// This uses no comparator objects, because a recovery compares millions of rows before the
        /// code is compiled.
        @Override
        public int compareTo(Row other) {
            int byKey = Arrays.compareUnsigned(key, other.key);
            return byKey != 0 ? byKey : Long.compare(other.revision, revision);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Row that && compareTo(that) == 0;
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(key) + Long.hashCode(revision);
        }

        public Change change() {
            return RowCodec.decode(revision, ordinal, stamp, ByteBuffer.wrap(payload));
        }
    }

    /// Notes that the next row refers to these bytes of the journal, and pins their segment.
    void refer(Pointer pointer) {
        refer(pointer.segment(), pointer.length());
    }

    /// Notes that the next rows refer to this many bytes of a segment, and pins it.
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
                case Place.Heap _ -> segments.close();
                case Place.Flushed(LiveTable table) -> table.release();
            }
        }
    }

    /// Replaces the rows by a table that holds the same ones and pins the segments to which they
    /// refer. To be called once, while the memtable is held.
    void flushedTo(LiveTable table) {
        table.hold();
        place = new Place.Flushed(table);
        segments.close();
    }

    /// Whether its rows are in a table that a merge has replaced.
    boolean isRetired() {
        return place instanceof Place.Flushed(LiveTable table) && table.isRetired();
    }

    public Place place() {
        return place;
    }

    /// Adds a row, which must not be older than any other of its key. Must not be called after the
    /// memtable has been sealed.
    public void add(byte[] storedKey, Change change) {
        if (!(place instanceof Place.Heap(NavigableSet<Row> rows, NavigableSet<Row> marked, Map<Key, Row> newest))) {
            throw new IllegalStateException("the memtable has been flushed");
        }
        if (change instanceof Change.Removal) {
            removals = true;
        }
        Moment at = change.at();
        byte[] payload = RowCodec.encode(change);
        Row row = new Row(storedKey, at.revision(), at.ordinal(), at.stamp(), payload);
        if (rows.add(row)) {
            newest.put(Key.ofStored(storedKey), row);
            bytes.addAndGet((long) storedKey.length + payload.length + ROW_OVERHEAD_BYTES);
            if (at.previousRevision() != 0) {
                shadowing.incrementAndGet();
            }
            if (count.incrementAndGet() % MARKED_EACH == 0) {
                marked.add(row);
            }
        }
        if (at.revision() < revisionMin) {
            revisionMin = at.revision();
        }
        if (at.revision() > revisionMax) {
            revisionMax = at.revision();
        }
    }

    /// Returns the newest change of the key at or before the revision.
    Optional<Change> find(byte[] storedKey, long revision) throws IOException {
        return switch (place) {
            case Place.Heap heap -> heap.find(storedKey, revision);
            case Place.Flushed(LiveTable table) -> table.find(storedKey, revision);
        };
    }

    /// Returns the newest change of the key at or before the revision like [#find], but without
    /// reading the disk.
    ///
    /// @throws dev.longboat.table.NotCachedException when the answer is not in memory
    Optional<Change> findInMemory(byte[] storedKey, long revision) throws IOException {
        return switch (place) {
            case Place.Heap heap -> heap.find(storedKey, revision);
            case Place.Flushed(LiveTable table) -> table.findInMemory(storedKey, revision);
        };
    }

    /// Returns all rows in order, for the flush. A cursor would search for each of them.
    public Iterable<Row> rows() {
        if (!(place instanceof Place.Heap heap)) {
            throw new IllegalStateException("the memtable has been flushed");
        }
        return heap.rows();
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
        return bytes.get() - count.get() * (ROW_OVERHEAD_BYTES - TABLE_ROW_OVERHEAD_BYTES);
    }

    public long count() {
        return count.get();
    }

    /// Counts the rows of interest of the keys from `from` (inclusive) to `to` (exclusive), which
    /// must be in order. If there are thousands, this is an estimate.
    public long count(byte[] from, byte[] to, Interest interest) throws IOException {
        return switch (place) {
            case Place.Heap heap -> {
                Spread spread = Spread.of(heap, from, to, interest);
                yield spread.rows().count() * spread.each();
            }
            case Place.Flushed(LiveTable table) ->
                table.table().summary(from, to).rows();
        };
    }

    /// Returns a cursor on a row of interest before which the range has about this many others. It
    /// is not valid if there is no such row.
    public RowCursor cursorAt(byte[] from, byte[] to, Interest interest, long number) throws IOException {
        return switch (place) {
            case Place.Heap heap -> {
                Spread spread = Spread.of(heap, from, to, interest);
                Optional<Row> row = spread.rows().skip(number / spread.each()).findFirst();
                MemtableCursor cursor = cursor();
                if (row.isPresent()) {
                    cursor.seek(row.get().key(), row.get().revision());
                }
                yield cursor;
            }
            case Place.Flushed(LiveTable live) -> {
                Table table = live.table();
                yield table.cursorAt(table.summary(from, to).before() + number);
            }
        };
    }

    /// The rows of interest of a range, or only the marked ones if there are many.
    ///
    /// @param each how many rows each of them stands for
    private record Spread(Stream<Row> rows, int each) {
        static Spread of(Place.Heap heap, byte[] from, byte[] to, Interest interest) {
            Row first = Row.probe(from, Long.MAX_VALUE);
            Row end = Row.probe(to, Long.MAX_VALUE);
            boolean isMany = heap.marked().subSet(first, end).size() >= MARKS_ENOUGH;
            SortedSet<Row> rows = (isMany ? heap.marked() : heap.rows()).subSet(first, end);
            return new Spread(
                    rows.stream().filter(row -> interest.overlaps(row.revision(), row.revision())),
                    isMany ? MARKED_EACH : 1);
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

    /// Whether any row is a removal.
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

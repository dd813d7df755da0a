package dev.longboat.engine.internal.lsm;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.rows.Piece;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Knows which segments of the journal may still be read, and so which ones can be deleted.
///
/// Tables, entries for other replicas and results say exactly to which segments they refer.
/// Memtables, uploads and running merges each pin a [Range].
///
/// Safe for concurrent use; does no I/O.
public final class SegmentPins {
    /// For each segment, the number of open tables that refer to it.
    @GuardedBy("this")
    private final Map<Integer, Integer> tables = new HashMap<>();

    /// For each segment, the number of open `ReplicaEntry`s with bytes in it.
    @GuardedBy("this")
    private final Map<Integer, Integer> entries = new HashMap<>();

    /// For each segment, the number of results with values in it.
    @GuardedBy("this")
    private final Map<Integer, Integer> results = new HashMap<>();

    @GuardedBy("this")
    private final Set<Range> ranges = new HashSet<>();

    @GuardedBy("this")
    private final Set<Range> copies = new HashSet<>();

    /// The segments that are kept until the garbage collector finds an object unreachable.
    @GuardedBy("this")
    private final Map<Reference<?>, Set<Integer>> reachable = new HashMap<>();

    private final ReferenceQueue<Object> unreachable = new ReferenceQueue<>();

    /// The segments that have left the chain since the store was opened, or are about to. Each
    /// takes a few bytes.
    @GuardedBy("this")
    private final Set<Integer> retired = new HashSet<>();

    /// Entries in segments before this one are to be closed as soon as no node awaits them.
    private volatile int entriesFrom;

    /// A set of segments that are kept because they may still be read. Ranges are compared by
    /// identity.
    public final class Range implements AutoCloseable {
        @GuardedBy("SegmentPins.this")
        private final Set<Integer> covered = new HashSet<>();

        /// This segment and all later ones are covered too.
        private final int from;

        /// The segment that was covered last. It is remembered because the next call mostly names
        /// the same one.
        private volatile int last;

        private Range(int from) {
            this.from = from;
        }

        /// Covers one more segment.
        public void cover(int segment) {
            if (segment != last) {
                synchronized (SegmentPins.this) {
                    covered.add(segment);
                }
                last = segment;
            }
        }

        /// Whether it covers no segment.
        boolean isEmpty() {
            return last == 0 && from == Integer.MAX_VALUE;
        }

        private boolean covers(int segment) {
            synchronized (SegmentPins.this) {
                return segment >= from || covered.contains(segment);
            }
        }

        /// Releases all covered segments.
        @Override
        public void close() {
            synchronized (SegmentPins.this) {
                ranges.remove(this);
                copies.remove(this);
            }
        }
    }

    /// Begins a range that covers nothing yet.
    public Range pin() {
        return pinFrom(Integer.MAX_VALUE);
    }

    /// Begins a range for a copy of the store. It keeps the files of its segments, but lets them
    /// leave the chain. Otherwise one copy after the other would keep garbage for ever.
    public synchronized Range pinFiles() {
        Range range = new Range(Integer.MAX_VALUE);
        copies.add(range);
        return range;
    }

    /// Whether a copy of the store still needs the file of the segment.
    public synchronized boolean isBeingCopied(int segment) {
        return copies.stream().anyMatch(range -> range.covers(segment));
    }

    /// Begins a range that covers a segment and all later ones.
    public synchronized Range pinFrom(int segment) {
        Range range = new Range(segment);
        ranges.add(range);
        return range;
    }

    /// Begins a range that covers the pieces of an upload which is put under a key.
    ///
    /// @throws InvalidRequestException when some of the pieces are gone, or when the value was
    ///     uploaded to another store or before this one was opened
    public Range pin(Key key, UploadedValue uploaded) {
        if (uploaded.store() != this) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.UPLOAD_CLOSED,
                    "the value was uploaded to another store, or before this one was opened: upload it here");
        }
        return tryPin(uploaded.stored().pieces())
                .orElseThrow(() -> new InvalidRequestException(
                        InvalidRequestException.Reason.UPLOAD_CLOSED,
                        "the upload of the value for " + key + " was closed, and its bytes are gone"));
    }

    /// Begins a range that covers these pieces. Returns nothing if some of their segments have been
    /// retired.
    synchronized Optional<Range> tryPin(List<Piece> pieces) {
        Range range = pin();
        for (Piece piece : pieces) {
            int segment = piece.pointer().segment();
            if (retired.contains(segment)) {
                range.close();
                return Optional.empty();
            }
            range.cover(segment);
        }
        return Optional.of(range);
    }

    /// Keeps segments readable for as long as the returned object is reachable. Used for values in
    /// results, whose versions may be gone by the time they are read.
    public synchronized Object pinWhileReachable(Set<Integer> segments) {
        releaseUnreachable(); // No segments are retired during a merge, which may take long.
        count(results, segments);
        Object pin = new Object();
        reachable.put(new PhantomReference<>(pin, unreachable), segments);
        return pin;
    }

    @GuardedBy("this")
    private void releaseUnreachable() {
        for (Reference<?> gone = unreachable.poll(); gone != null; gone = unreachable.poll()) {
            uncount(results, Objects.requireNonNull(reachable.remove(gone)));
        }
    }

    /// Counts a table that refers to these segments and can now be read.
    synchronized void refer(Set<Integer> segments) {
        count(tables, segments);
    }

    /// Takes back [#refer] for a table that can no longer be read.
    synchronized void release(Set<Integer> segments) {
        uncount(tables, segments);
    }

    /// Counts an entry with bytes in these segments that may be sent to other replicas.
    public synchronized void referByEntry(Set<Integer> segments) {
        count(entries, segments);
    }

    /// Takes back [#referByEntry].
    public synchronized void releaseByEntry(Set<Integer> segments) {
        uncount(entries, segments);
    }

    private static void count(Map<Integer, Integer> counts, Set<Integer> segments) {
        segments.forEach(segment -> counts.merge(segment, 1, Integer::sum));
    }

    private static void uncount(Map<Integer, Integer> counts, Set<Integer> segments) {
        for (int segment : segments) {
            counts.computeIfPresent(segment, (_, count) -> count == 1 ? null : count - 1);
        }
    }

    /// Whether nothing but results keeps the segment. They may have been garbage for long.
    public synchronized boolean isKeptByResultsAlone(int segment) {
        return results.containsKey(segment)
                && !tables.containsKey(segment)
                && !entries.containsKey(segment)
                && !isPinned(segment);
    }

    /// The oldest segment with bytes of an open entry; the highest number if there is none.
    public synchronized int oldestOfEntries() {
        return entries.keySet().stream().reduce(Integer.MAX_VALUE, Math::min);
    }

    /// Asks the replica to close its entries in the segments before this one.
    public synchronized void askEntriesToLeave(int firstKept) {
        entriesFrom = Math.max(entriesFrom, firstKept);
    }

    /// Whether entries are open that have been asked to leave.
    public boolean hasEntriesToLeave() {
        return entriesFrom > 0 && oldestOfEntries() < entriesFrom;
    }

    /// Whether open entries lie in the segment, and may stay.
    public boolean isKeptAsBacklog(int segment) {
        return segment >= entriesFrom && hasEntries(segment);
    }

    /// Whether entries lie in the segment that are still open.
    public synchronized boolean hasEntries(int segment) {
        return entries.containsKey(segment);
    }

    /// Whether entries keep the segment, although no table or range needs it.
    public synchronized boolean isKeptByEntries(int segment) {
        return entries.containsKey(segment) && !tables.containsKey(segment) && !isPinned(segment);
    }

    /// Whether a range covers the segment, so that something other than a table may refer to it.
    public synchronized boolean isPinned(int segment) {
        return ranges.stream().anyMatch(range -> range.covers(segment));
    }

    /// Retires those of the given segments that can no longer be read. From now on they cannot be
    /// pinned. The caller takes them out of the chain and deletes their files.
    ///
    /// A new table refers to its segments before the memtable with the same rows releases them, so
    /// live values never look unused in between.
    public synchronized List<Integer> retire(List<Integer> segments) {
        releaseUnreachable();
        List<Integer> taken = new ArrayList<>();
        for (int segment : segments) {
            if (!tables.containsKey(segment)
                    && !entries.containsKey(segment)
                    && !results.containsKey(segment)
                    && !isPinned(segment)) {
                taken.add(segment);
                if (!retired.add(segment)) {
                    throw new IllegalStateException("segment " + segment + " leaves the chain twice");
                }
            }
        }
        return taken;
    }

    /// Returns whether [#retire] has taken one of the segments. A manifest that still lists it is
    /// about to change.
    public synchronized boolean isRetired(List<Integer> segments) {
        return !Collections.disjoint(retired, segments);
    }

    /// Takes back [#retire], because the segments stay in the chain after all.
    public synchronized void keep(List<Integer> segments) {
        segments.forEach(retired::remove);
    }
}

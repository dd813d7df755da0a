package dev.longboat.engine.internal.index;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.rows.Change;
import dev.longboat.rows.Effect;
import dev.longboat.rows.StoredKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Function;

/// Knows which keys of programs are alive, in the ranges that reads have scanned (E25). A scan
/// reports what it has found through a [ScanReport], and from then on each commit keeps that up to
/// date. The index holds only the present, in a [SpanMap]. For a read at an earlier revision it
/// takes back what the [UndoLog] has recorded since.
///
/// It is a cache: of any range it may say that the rows must be scanned. A read holds nothing of it
/// but one short [Stretch].
///
/// Safe for concurrent use. [#apply] belongs to the thread that applies entries.
public final class LiveIndex {
    /// The most heap that the keys of one stretch take, unless it has a single key.
    static final int STRETCH_BYTES_MAX = 128 << 10;

    /// The most spans that are looked at under the lock.
    private static final int SPANS_MAX = 1024;

    @GuardedBy("this")
    private final SpanMap spans;

    @GuardedBy("this")
    private final UndoLog log;

    /// No version of any key was removed after this revision.
    @GuardedBy("this")
    private long removedAt;

    /// What a read sees. Immutable.
    ///
    /// @param revision the revision that it shows
    /// @param began the store's revision when it began
    public record AsOf(long revision, long began) {
        /// Whether a removal up to this revision may have changed what the read sees of the past.
        /// The log does not say how.
        private boolean mayBeRewritten(long removedAt) {
            return revision < began && revision < removedAt;
        }
    }

    /// What a span can do for a read.
    private enum Use {
        ANSWERS,
        EVICTED,
        NONE
    }

    /// The first part of a range, in which all spans are of the same use.
    private record Run(KeyRange range, Use use, List<KeySpan> spans) {}

    /// @param bytesMax the heap for the spans and the log together
    /// @param revision the revision after which all effects will be applied
    public LiveIndex(long bytesMax, long revision) {
        this.spans = new SpanMap(bytesMax / 2);
        this.log = new UndoLog(bytesMax / 2, revision);
        this.removedAt = revision;
    }

    /// Applies an effect, before any read can see its revision.
    public void apply(Effect effect) {
        boolean isRemoval = effect.change() instanceof Change.Removal;
        byte[] key = effect.storedKey();
        if ((effect.keysDelta() == 0 && !isRemoval) || !StoredKeys.isData(key)) {
            return;
        }
        long revision = effect.change().at().revision();
        synchronized (this) {
            if (isRemoval) {
                removedAt = revision;
                spans.containing(key).ifPresent(span -> span.noteRemoval(revision));
            }
            if (effect.keysDelta() != 0) {
                UndoLog.Entry change = new UndoLog.Entry(key, revision, effect.keysDelta());
                log.add(change);
                spans.apply(change);
                spans.evictIfFull();
            }
        }
    }

    /// Returns the live keys of the first part of a range, or says that it must be scanned.
    ///
    /// @param range not empty
    /// @param keysEnough the part ends soon after this many keys
    public Stretch keys(KeyRange range, Order order, AsOf asOf, int keysEnough) {
        List<byte[]> keys = new ArrayList<>();
        Run run;
        UndoLog.Tail later;
        synchronized (this) {
            run = run(range, order, asOf, keysEnough, span -> span.isListed() ? Use.ANSWERS : Use.EVICTED);
            if (run.use() != Use.ANSWERS) {
                return new Stretch.Unknown(run.range(), run.use() == Use.EVICTED);
            }
            for (KeySpan span : inOrder(run.spans(), order)) {
                keys.addAll(span.keysIn(range));
            }
            later = changesOf(run, asOf);
        }
        return shortened(run.range(), inOrder(undone(keys, later.within(run.range())), order), order);
    }

    /// Counts the live keys of the first part of a range, or says that it must be scanned.
    ///
    /// @param range not empty
    public Stretch count(KeyRange range, AsOf asOf) {
        long count = 0;
        Run run;
        UndoLog.Tail later;
        synchronized (this) {
            Function<KeySpan, Use> use =
                    span -> span.isListed() || range.contains(span.range()) ? Use.ANSWERS : Use.NONE;
            run = run(range, Order.ASCENDING, asOf, Long.MAX_VALUE, use);
            if (run.use() != Use.ANSWERS) {
                return new Stretch.Unknown(run.range(), false);
            }
            for (KeySpan span : run.spans()) {
                count += span.isListed() ? span.keysIn(range).size() : span.count();
            }
            later = changesOf(run, asOf);
        }
        for (UndoLog.Entry change : later.within(run.range())) {
            count -= change.delta();
        }
        return new Stretch.Counted(run.range(), count, run.spans().size());
    }

    /// Returns the gap at the beginning of a range, or the spans that follow each other there.
    @GuardedBy("this")
    private Run run(KeyRange range, Order order, AsOf asOf, long keysEnough, Function<KeySpan, Use> useOf) {
        boolean ascends = order == Order.ASCENDING;
        byte[] reached = ascends ? range.storedFrom() : range.storedTo();
        List<KeySpan> taken = new ArrayList<>();
        Use use = Use.NONE;
        long keys = 0;
        for (KeySpan span : spans.overlapping(range, order)) {
            KeyRange gap = ascends ? KeyRange.ofStored(reached, span.from()) : KeyRange.ofStored(span.to(), reached);
            Use next = holdsFor(span, asOf) ? useOf.apply(span) : Use.NONE;
            if (taken.isEmpty() && !gap.isEmpty()) {
                return new Run(gap, Use.NONE, taken);
            }
            if (!gap.isEmpty()
                    || (!taken.isEmpty() && next != use)
                    || keys >= keysEnough
                    || taken.size() == SPANS_MAX) {
                break;
            }
            use = next;
            taken.add(span);
            keys += span.count();
            reached = ascends ? span.to() : span.from();
        }
        KeyRange passed = Stretch.before(reached, range, order);
        return new Run(taken.isEmpty() || !range.contains(passed) ? range : passed, use, taken);
    }

    /// Whether a span and the log together say what a read sees.
    @GuardedBy("this")
    private boolean holdsFor(KeySpan span, AsOf asOf) {
        return (span.changedAt() <= asOf.revision() || log.reaches(asOf.revision()))
                && !asOf.mayBeRewritten(span.removedAt());
    }

    @GuardedBy("this")
    private UndoLog.Tail changesOf(Run run, AsOf asOf) {
        boolean hasChanged = run.spans().stream().anyMatch(span -> span.changedAt() > asOf.revision());
        return hasChanged ? log.after(asOf.revision()) : UndoLog.Tail.EMPTY;
    }

    /// Returns ascending keys as they were before these changes.
    private static List<byte[]> undone(List<byte[]> keys, List<UndoLog.Entry> changes) {
        if (changes.isEmpty()) {
            return keys;
        }
        NavigableSet<byte[]> before = new TreeSet<>(Arrays::compareUnsigned);
        before.addAll(keys);
        for (UndoLog.Entry change : changes.reversed()) {
            if (change.delta() > 0) {
                before.remove(change.key());
            } else {
                before.add(change.key());
            }
        }
        return new ArrayList<>(before);
    }

    private static Stretch shortened(KeyRange range, List<byte[]> keys, Order order) {
        long bytes = 0;
        for (int i = 0; i < keys.size(); i++) {
            bytes += KeySpan.bytesOf(keys.get(i));
            if (bytes > STRETCH_BYTES_MAX && i > 0) {
                return new Stretch.Listed(
                        Stretch.through(keys.get(i - 1), range, order), List.copyOf(keys.subList(0, i)));
            }
        }
        return new Stretch.Listed(range, keys);
    }

    /// Turns a list from ascending order into that of a read, or back.
    static <T> List<T> inOrder(List<T> list, Order order) {
        return order == Order.ASCENDING ? list : list.reversed();
    }

    /// Takes over what a scan has found, unless that is too old to be brought up to date.
    ///
    /// @param found listed spans in ascending order, without gaps
    synchronized void add(List<KeySpan> found, AsOf asOf) {
        if (log.reaches(asOf.revision()) && !asOf.mayBeRewritten(removedAt)) {
            for (KeySpan span : found) {
                span.noteRemoval(removedAt);
            }
            KeyRange range =
                    KeyRange.ofStored(found.getFirst().from(), found.getLast().to());
            spans.replace(range, found, log.after(asOf.revision()).within(range));
            spans.evictIfFull();
        }
    }

    /// Returns about how much heap the index takes.
    synchronized long bytes() {
        return spans.bytes() + log.bytes();
    }
}

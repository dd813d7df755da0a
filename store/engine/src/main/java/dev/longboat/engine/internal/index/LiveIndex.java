package dev.longboat.engine.internal.index;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.rows.Change;
import dev.longboat.rows.Effect;
import dev.longboat.rows.StoredKeys;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Knows which keys of programs are alive, in the ranges that reads have scanned (E25). A scan
/// reports what it has found through a [ScanReport], and from then on each commit keeps that up to
/// date. The index holds only the present, in a [SpanMap]. For a read at an earlier revision it
/// takes back what the [KeyLog] has recorded since.
///
/// It is a cache: of any range it may say that the rows must be scanned. A read holds nothing of it
/// but one short [Stretch].
///
/// Safe for concurrent use. [#apply] belongs to the thread that applies entries.
public final class LiveIndex {
    /// One in so many deletes outside the known ranges is kept as a sample.
    public static final int DELETES_PER_SAMPLE = 1021;

    /// The most heap that the keys of one stretch take, unless it has a single key.
    static final int STRETCH_BYTES_MAX = 128 << 10;

    /// The most spans that are looked at under the lock.
    private static final int SPANS_MAX = 1024;

    private static final int SAMPLES_MAX = 64;

    @GuardedBy("this")
    private final SpanMap spans;

    @GuardedBy("this")
    private final KeyLog log;

    /// The latest of the keys that were deleted where the index knows nothing. They show where
    /// deleted keys pile up.
    @GuardedBy("this")
    private final Deque<byte[]> samples = new ArrayDeque<>();

    @GuardedBy("this")
    private long unknownDeletes;

    /// What a read sees. Immutable.
    ///
    /// @param revision the revision that it shows
    /// @param began the store's revision when it began
    public record AsOf(long revision, long began) {
        /// Whether a change has altered the past that the read sees. Only the rows say how.
        boolean isRewrittenBy(KeyLog.Entry later) {
            return later.isRemoval() && later.revision() <= began;
        }
    }

    /// What a span can do for a read.
    private enum Use {
        ANSWERS,
        EVICTED,
        NONE
    }

    /// The first part of a range, in which all spans are of the same use.
    private record Section(KeyRange range, Use use, List<KeySpan> spans) {}

    /// @param bytesMax the heap for the spans and the log together
    /// @param revision the revision after which all effects will be applied
    public LiveIndex(long bytesMax, long revision) {
        this.spans = new SpanMap(bytesMax / 2);
        this.log = new KeyLog(bytesMax / 2, revision);
    }

    /// Applies an effect, before any read can see its revision.
    public void apply(Effect effect) {
        boolean isRemoval = effect.change() instanceof Change.Removal;
        byte[] key = effect.storedKey();
        if ((effect.keysDelta() == 0 && !isRemoval) || !StoredKeys.isData(key)) {
            return;
        }
        KeyLog.Entry change = new KeyLog.Entry(key, effect.change().at().revision(), effect.keysDelta(), isRemoval);
        synchronized (this) {
            log.add(change);
            if (!spans.apply(change) && change.delta() < 0 && ++unknownDeletes % DELETES_PER_SAMPLE == 0) {
                if (samples.size() == SAMPLES_MAX) {
                    samples.removeFirst();
                }
                samples.addLast(key);
            }
            spans.evictIfFull();
        }
    }

    /// Returns some of the keys that were deleted outside the known ranges since the last call.
    public synchronized List<byte[]> takeDeleteSamples() {
        List<byte[]> taken = List.copyOf(samples);
        samples.clear();
        return taken;
    }

    /// Returns the live keys of the first part of a range, or says that it must be scanned.
    ///
    /// @param range not empty
    /// @param keysEnough the part ends soon after this many keys
    public Stretch keys(KeyRange range, Order order, AsOf asOf, int keysEnough) {
        List<byte[]> keys = new ArrayList<>();
        Section section;
        KeyLog.Tail later;
        synchronized (this) {
            section = section(range, order, asOf, keysEnough, span -> span.isListed() ? Use.ANSWERS : Use.EVICTED);
            if (section.use() != Use.ANSWERS) {
                return new Stretch.Unknown(section.range(), section.use() == Use.EVICTED);
            }
            for (KeySpan span : inOrder(section.spans(), order)) {
                keys.addAll(span.keysIn(range));
            }
            later = changesOf(section, asOf);
        }
        return Rollback.keys(section.range(), keys, later.within(section.range()), order, asOf);
    }

    /// Counts the live keys of the first part of a range, or says that it must be scanned.
    ///
    /// @param range not empty
    public Stretch count(KeyRange range, AsOf asOf) {
        long count = 0;
        Section section;
        KeyLog.Tail later;
        synchronized (this) {
            Function<KeySpan, Use> use =
                    span -> span.isListed() || range.contains(span.range()) ? Use.ANSWERS : Use.NONE;
            section = section(range, Order.ASCENDING, asOf, Long.MAX_VALUE, use);
            if (section.use() != Use.ANSWERS) {
                return new Stretch.Unknown(section.range(), false);
            }
            for (KeySpan span : section.spans()) {
                count += span.isListed() ? span.keysIn(range).size() : span.count();
            }
            later = changesOf(section, asOf);
        }
        List<KeyLog.Entry> changes = later.within(section.range());
        Optional<KeyRange> rewritten = Rollback.rewritten(changes, asOf);
        if (rewritten.isPresent()) {
            KeyRange before = Stretch.before(rewritten.get().storedFrom(), range, Order.ASCENDING);
            return before.isEmpty() ? new Stretch.Unknown(rewritten.get(), false) : count(before, asOf);
        }
        count -= Rollback.growth(changes);
        return new Stretch.Counted(section.range(), count, section.spans().size());
    }

    /// Returns the gap at the beginning of a range, or the spans that follow each other there.
    @GuardedBy("this")
    private Section section(KeyRange range, Order order, AsOf asOf, long keysEnough, Function<KeySpan, Use> useOf) {
        boolean ascends = order == Order.ASCENDING;
        byte[] reached = ascends ? range.storedFrom() : range.storedTo();
        List<KeySpan> taken = new ArrayList<>();
        Use use = Use.NONE;
        long keys = 0;
        for (KeySpan span : spans.overlapping(range, order)) {
            KeyRange gap = ascends ? KeyRange.ofStored(reached, span.from()) : KeyRange.ofStored(span.to(), reached);
            Use next = holdsFor(span, asOf) ? useOf.apply(span) : Use.NONE;
            if (taken.isEmpty() && !gap.isEmpty()) {
                return new Section(gap, Use.NONE, taken);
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
        return new Section(taken.isEmpty() || !range.contains(passed) ? range : passed, use, taken);
    }

    /// Whether a span and the log together say what a read sees.
    @GuardedBy("this")
    private boolean holdsFor(KeySpan span, AsOf asOf) {
        return span.changedAt() <= asOf.revision() || log.reaches(asOf.revision());
    }

    @GuardedBy("this")
    private KeyLog.Tail changesOf(Section section, AsOf asOf) {
        boolean hasChanged = section.spans().stream().anyMatch(span -> span.changedAt() > asOf.revision());
        return hasChanged ? log.after(asOf.revision()) : KeyLog.Tail.EMPTY;
    }

    /// Turns a list from ascending order into that of a read, or back.
    static <T> List<T> inOrder(List<T> list, Order order) {
        return order == Order.ASCENDING ? list : list.reversed();
    }

    /// Takes over what a scan has found, unless that is too old to be brought up to date.
    ///
    /// @param found listed spans in ascending order, without gaps
    void add(List<KeySpan> found, AsOf asOf) {
        KeyRange range =
                KeyRange.ofStored(found.getFirst().from(), found.getLast().to());
        KeyLog.Tail searched;
        synchronized (this) {
            if (!log.reaches(asOf.revision())) {
                return;
            }
            searched = log.after(asOf.revision());
        }
        List<KeyLog.Entry> later = searched.within(range); // This may take long, and writers go on.
        if (later.stream().anyMatch(asOf::isRewrittenBy)) {
            return;
        }
        synchronized (this) {
            if (log.reaches(asOf.revision())) {
                later.addAll(log.since(searched).within(range));
                spans.replace(range, found, later);
                spans.evictIfFull();
            }
        }
    }

    /// Returns about how much heap the index takes.
    synchronized long bytes() {
        return spans.bytes() + log.bytes();
    }
}

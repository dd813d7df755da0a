package dev.longboat.survey;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RevisionException;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.Activity;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.api.internal.EventSample;
import dev.longboat.api.internal.LargeChange;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.engine.internal.shared.Cancellation;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// How much has changed in a store, and when, as one principal may see it. May block on disk, and
/// ends with a [java.util.concurrent.CancellationException] when the thread is interrupted.
/// Immutable.
public record Timeline(GuardedStore store) {
    /// The most parts into which a period can be divided.
    public static final int PARTS_MAX = 1000;

    /// The latest time that can be asked for: the end of the year 9999.
    public static final long MILLIS_MAX = 253_402_300_799_999L;

    /// How many rows of a part of the keys are read to count its events. If there are more, the
    /// events are estimated.
    private static final int ROWS_MAX = 50_000;

    /// The most large changes that an [Activity] lists.
    private static final int LARGE_MAX = 200;

    /// How many of the newest changes are searched for large ones.
    private static final int CHANGES_MAX = 100_000;

    /// Returns how much changed, in equal parts of a period.
    ///
    /// @param keys what is looked at; [KeyRange#all] for the whole store
    /// @param fromMillis the beginning of the time, in milliseconds since 1970
    /// @param toMillis its end, which is exclusive
    /// @param parts into how many parts it is divided, 1 to 1,000
    public Activity activity(KeyRange keys, long fromMillis, long toMillis, int parts) {
        return activity(keys, fromMillis, toMillis, parts, ROWS_MAX);
    }

    /// Like [#activity(KeyRange, long, long, int)].
    ///
    /// @param rowsMax how many rows are read before events are estimated
    Activity activity(KeyRange keys, long fromMillis, long toMillis, int parts, int rowsMax) {
        if (fromMillis < 0 || toMillis <= fromMillis || toMillis > MILLIS_MAX || parts < 1 || parts > PARTS_MAX) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE,
                    "the time from " + fromMillis + " to " + toMillis + " ms cannot be divided into " + parts
                            + " parts");
        }
        try (GuardedSnapshot now = store.snapshot()) {
            List<KeyRange> readable = now.readable(keys);
            if (readable.equals(List.of(KeyRange.all()))) {
                return now.activity(fromMillis, toMillis, parts);
            }
            long after = revisionBefore(fromMillis);
            EventCounts counts = new EventCounts(fromMillis, toMillis, parts);
            if (count(now, readable, after, counts, rowsMax)) {
                return counts.activity(
                        largest(now, readable, after, counts, Map.Entry.comparingByValue(), LARGE_MAX), true);
            }
            boolean seesAll = now.readable(KeyRange.all()).equals(List.of(KeyRange.all()));
            return counts.activity(
                    seesAll
                            ? now.activity(fromMillis, toMillis, parts).large().stream()
                                    .filter(large -> keys.contains(large.keys()))
                                    .toList()
                            : List.of(),
                    false);
        }
    }

    /// Returns the large changes that were counted, the oldest first. It reads the events once
    /// more, so that memory holds no keys of other revisions.
    ///
    /// @param order ranks the changes; the highest `limit` are returned
    private static List<LargeChange> largest(
            GuardedSnapshot now,
            List<KeyRange> ranges,
            long after,
            EventCounts counts,
            Comparator<Map.Entry<Long, Integer>> order,
            int limit) {
        LargeChanges changes = new LargeChanges(counts.large().stream()
                .sorted(order.reversed())
                .limit(limit)
                .map(Map.Entry::getKey)
                .toList());
        if (!changes.isEmpty()) {
            ranges.forEach(range -> read(now, range, after, changes::add));
        }
        return changes.oldestFirst();
    }

    /// Counts what happened to keys after a revision. Where there is too much, a sample is taken.
    ///
    /// @return whether everything was counted
    private static boolean count(
            GuardedSnapshot now, List<KeyRange> ranges, long after, EventCounts counts, int rowsMax) {
        boolean isExact = true;
        int left = rowsMax;
        for (KeyRange range : ranges) {
            Optional<EventSample> sample = now.sample(range, after, left);
            if (sample.isPresent()) {
                counts.add(sample.get());
                isExact = false;
                left /= 2;
            } else {
                left -= read(now, range, after, counts::add);
            }
        }
        return isExact;
    }

    /// Returns a revision such that whatever happened from a time on is newer.
    private long revisionBefore(long millis) {
        try {
            return Math.max(
                    0, store.findRevision(Instant.ofEpochMilli(millis - 1)).revision() - 1);
        } catch (RevisionException e) {
            return e.limit() - 1; // The revision of that time has been trimmed, or lost by a restore.
        }
    }

    /// Reads what happened to the keys of a range after a revision.
    ///
    /// @return how many events there were
    private static int read(GuardedSnapshot now, KeyRange range, long after, Consumer<KeyEvent> sink) {
        int count = 0;
        try (EventCursor events = now.events(range, after)) {
            while (events.next()) {
                Cancellation.check();
                sink.accept(events.current());
                count++;
            }
        }
        return count;
    }

    /// Returns the newest large changes, the newest first. A principal who may not read everything
    /// gets those among the newest 100,000 changes that they may read.
    public List<LargeChange> largest(int limit) {
        try (GuardedSnapshot now = store.snapshot()) {
            List<KeyRange> readable = now.readable(KeyRange.all());
            return readable.equals(List.of(KeyRange.all())) ? now.largeChanges(limit) : largest(now, readable, limit);
        }
    }

    /// Looks further and further back until enough changes are found.
    private static List<LargeChange> largest(GuardedSnapshot now, List<KeyRange> readable, int limit) {
        EventCounts found = new EventCounts(0, Long.MAX_VALUE, 1);
        long foundAfter = now.revision();
        for (long revisions = 1000; foundAfter > 0 && found.large().size() < limit; revisions *= 8) {
            long after = Math.max(0, now.revision() - revisions);
            EventCounts counts = new EventCounts(0, Long.MAX_VALUE, 1);
            if (!count(now, readable, after, counts, CHANGES_MAX)) {
                break;
            }
            found = counts;
            foundAfter = after;
        }
        return largest(now, readable, foundAfter, found, Map.Entry.comparingByKey(), limit)
                .reversed();
    }

    /// Returns the revision of the next change of a range after a revision, or of the last one
    /// before it; empty if there is none. In the whole store every revision counts as a change.
    ///
    /// This may look at every row of the range. It passes over prefixes whose history begins later.
    public OptionalLong step(KeyRange keys, long revision, boolean forward) {
        long oldest = store.oldestRevision();
        long newest = store.revision();
        long neighbour = forward ? Math.max(revision + 1, oldest) : Math.min(revision - 1, newest);
        if (neighbour < oldest || neighbour > newest) {
            return OptionalLong.empty();
        }
        try (GuardedSnapshot there = at(neighbour)) {
            List<KeyRange> readable = there.readable(keys);
            boolean isBeyond = forward ? there.revision() > revision : there.revision() < revision;
            if (isBeyond && readable.equals(List.of(KeyRange.all()))) {
                return OptionalLong.of(there.revision());
            }
            List<KeyRange> kept = Comparison.visible(there, keys);
            return forward ? first(kept, neighbour, newest) : last(kept, there, oldest);
        }
    }

    /// Returns the store as it was at a revision. If that has been lost, returns what a restore has
    /// brought back instead, which has no newer changes.
    private GuardedSnapshot at(long revision) {
        try {
            return store.snapshot(View.at(revision));
        } catch (RevisionException e) {
            if (e.reason() != RevisionException.Reason.LOST) {
                throw e;
            }
            return store.snapshot(View.at(e.limit()));
        }
    }

    private static OptionalLong last(List<KeyRange> ranges, GuardedSnapshot there, long oldest) {
        return ranges.stream()
                .map(there::lastChange)
                .flatMapToLong(OptionalLong::stream)
                .filter(revision -> revision >= oldest)
                .max();
    }

    /// Returns the first revision from `from` to `to` that changed a key of some ranges. A watch
    /// finds it in one pass over their rows.
    private OptionalLong first(List<KeyRange> ranges, long from, long to) {
        return ranges.stream()
                .map(range -> first(range, from, to))
                .flatMapToLong(OptionalLong::stream)
                .min();
    }

    private OptionalLong first(KeyRange range, long from, long to) {
        try (StoreWatch watch = store.watch(WatchQuery.of(range).from(from).skippingForgotten(), () -> {})) {
            while (true) {
                Cancellation.check();
                try (PinnedBatch batch = watch.pollPart(1)) {
                    if (!batch.events().isEmpty()) {
                        return OptionalLong.of(batch.events().getFirst().revision());
                    }
                    if (batch.revision() >= to) {
                        return OptionalLong.empty();
                    }
                }
            }
        }
    }
}

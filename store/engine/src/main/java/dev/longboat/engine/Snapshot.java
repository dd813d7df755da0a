package dev.longboat.engine;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.api.PrefixHorizons;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.Sweep;
import dev.longboat.api.Tally;
import dev.longboat.api.View;
import dev.longboat.api.internal.Activity;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.api.internal.EventSample;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.LargeChange;
import dev.longboat.api.internal.PartialCount;
import dev.longboat.api.internal.SearchBudget;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.RangeCost;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.read.ActivityReader;
import dev.longboat.engine.internal.read.FetchingCursor;
import dev.longboat.engine.internal.read.HistoryCursor;
import dev.longboat.engine.internal.read.HistorySample;
import dev.longboat.engine.internal.read.KnownKeys;
import dev.longboat.engine.internal.read.RangeFigures;
import dev.longboat.engine.internal.read.RangeReader;
import dev.longboat.engine.internal.read.RankedCursor;
import dev.longboat.engine.internal.read.ScanCursor;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.TrimReach;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.rows.Change;
import dev.longboat.rows.VersionReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// An MVCC snapshot: the store as it was at one moment, whatever is written later. It does not
/// block writers or other readers. It keeps files open until it is closed.
///
/// Safe for concurrent use. Lifetime: must be closed before the store. Cursors made from it stay
/// usable until they are closed themselves.
@SuppressWarnings("exports") // The hidden members name internal types.
public final class Snapshot implements AutoCloseable {
    private final ReadState read;
    private final TableSet set;
    private final View view;
    private final VersionReader reader;
    private final ValueReader values;
    private final SpaceGuard space;
    private final Runnable dataCheck;
    private final long revision;

    /// The number of users of the table set: the snapshot itself, its cursors, and calls in
    /// progress. At 0 the set is released.
    private final AtomicInteger holders = new AtomicInteger(1);

    private final AtomicBoolean closed = new AtomicBoolean();

    /// @param read its table set is already held by the caller on behalf of this snapshot
    /// @param dataCheck throws if the keys of programs must not be read
    Snapshot(ReadState read, View view, ValueReader values, SpaceGuard space, Runnable dataCheck) {
        this.read = read;
        this.set = read.set();
        this.view = view;
        this.reader = new VersionReader(set, read.reach(), read.revision(), view);
        this.values = values;
        this.space = space;
        this.dataCheck = dataCheck;
        this.revision = view.revision() == 0 ? read.revision() : view.revision();
    }

    /// The revision that this snapshot shows.
    public long revision() {
        return revision;
    }

    /// Returns the horizons of prefixes as they were when this snapshot was taken. A read that
    /// touches a prefix whose horizon lies above [#revision()] throws a `RevisionException`.
    public PrefixHorizons prefixHorizons() {
        return read.reach().prefixHorizons();
    }

    /// Returns whether this snapshot or one of its cursors keeps files that the store would delete,
    /// and whose room it needs. It needs that room while it refuses new values, and while all
    /// readers together keep more than is left on the disk or of the quota.
    ///
    /// @hidden
    public boolean isInTheWay() {
        return holders.get() > 0 && space.isHinderedBy(set);
    }

    /// Returns another snapshot of the same moment that sees only versions within a bound. It must
    /// be closed separately.
    public Snapshot within(View.Bound bound) {
        hold();
        try {
            if (!set.tryHold()) {
                throw new IllegalStateException("a set that is held has gone");
            }
            return new Snapshot(read, view.within(bound), values, space, dataCheck);
        } finally {
            release();
        }
    }

    /// Returns the version of a key that this snapshot sees. May block on disk.
    ///
    /// @throws dev.longboat.api.RevisionException when the key had, or may have had, a version at
    ///     that moment that the store no longer keeps
    public Optional<KeyValue> get(Key key) {
        checkServed(key);
        return read(() -> {
            byte[] storedKey = key.stored();
            Optional<KeyValue> found = reader.find(storedKey).map(put -> values.pair(storedKey, put));
            if (view.bound() instanceof View.OrdinalMax(long ordinal)
                    && history().hasAnyBeside()) {
                found = history().upTo(key, ordinal, found);
            }
            if (found.isEmpty()) {
                reader.checkRemembered(storedKey);
            }
            return found;
        });
    }

    private void checkServed(Key key) {
        if (key.isIn(Keyspace.DATA)) {
            dataCheck.run();
        }
        if (view.revision() != 0) {
            read.reach().checkKept(KeyRange.only(key), revision);
        }
    }

    private void checkServed(KeyRange range) {
        if (range.overlaps(KeyRange.all())) {
            dataCheck.run();
        }
        read.reach().checkKept(range, revision);
    }

    private SiteKeyHistory history() {
        return SiteKeyHistory.of(read, revision, values);
    }

    /// Returns the changes of a key that this snapshot sees, newest first. May block on disk.
    ///
    /// @param before only changes of lower revisions are returned. Pass [Long#MAX_VALUE] for the
    ///     first page, and then the revision of the last event of the previous page
    /// @param limit the highest number of events to return, from 1
    /// @throws dev.longboat.api.RevisionException as for [#get], when there are no events to return
    public List<KeyEvent> history(Key key, long before, int limit) {
        checkServed(key);
        return read(() -> {
            byte[] storedKey = key.stored();
            List<Change> changes = reader.changes(storedKey, before, limit);
            if (changes.isEmpty()) {
                reader.checkRemembered(storedKey);
            }
            return changes.stream()
                    .map(change -> values.event(storedKey, change))
                    .toList();
        });
    }

    /// Returns a cursor over the keys that a sweep may change. Each is at the newest version that
    /// can be seen, which a delete may have ended.
    KeyCursor sweepable(KeyRange range, Sweep sweep) {
        checkServed(range);
        return sweep instanceof Sweep.Delete
                ? keys(range, Order.ASCENDING)
                : cursor(() -> history().remembered(reader, range));
    }

    /// Whether a sweep would change this key, which comes from [#sweepable].
    boolean isSwept(Key key, Sweep sweep) {
        return read(() -> switch (sweep) {
            case Sweep.Delete _, Sweep.Purge _ -> true;
            case Sweep.Keep(int versions) ->
                new TrimReach(history()).oldestKept(reader, key, versions).isPresent();
            case Sweep.Before(long before) ->
                new TrimReach(history()).trimmable(reader, key, before).isPresent();
        });
    }

    /// Returns a cursor over the keys of a range that this snapshot sees. It loads values into
    /// memory ahead of the reader.
    ///
    /// If it is no longer known whether a key existed at the snapshot's revision, the cursor throws
    /// a `RevisionException` when it comes to that key, unless the view [View#skipsForgotten].
    public KeyCursor range(KeyRange range, Order order) {
        return new FetchingCursor(keys(range, order), values);
    }

    /// Returns a cursor like [#range], for callers who need few or none of the values. Each value
    /// is read only when it is asked for.
    public KeyCursor keys(KeyRange range, Order order) {
        checkServed(range);
        return cursor(() -> {
            if (view.bound() instanceof View.OrdinalMax(long ordinal)
                    && history().hasAnyBeside()) {
                SiteKeyHistory history = history();
                return new RankedCursor(
                        ScanCursor.allKeys(set, reader, values, range, order),
                        (key, seen) -> history.upTo(key, ordinal, seen));
            }
            return ranges().live(range, order, RangeCost.FREE);
        });
    }

    private RangeReader ranges() {
        return new RangeReader(read.owner().liveIndex(), set, reader, values);
    }

    /// Reads from the files of the snapshot, or opens a cursor over them.
    @FunctionalInterface
    private interface Opening<T> {
        T open() throws IOException;
    }

    /// Reads something that needs the files only until it is there.
    private <T> T read(Opening<T> opening) {
        hold();
        try {
            return opening.open();
        } catch (IOException e) {
            throw Failures.ofRead(e);
        } finally {
            release();
        }
    }

    private KeyCursor cursor(Opening<KeyCursor> opening) {
        return new HeldCursor(held(opening));
    }

    /// Opens something that needs the files until it is closed, and must release them then.
    private <T> T held(Opening<T> opening) {
        return read(() -> {
            T opened = opening.open();
            holders.incrementAndGet();
            return opened;
        });
    }

    /// Counts the keys of a range that this snapshot sees. At a recent revision, only the first
    /// count of a range reads its rows.
    public long count(KeyRange range) {
        return count(range, Long.MAX_VALUE).keys();
    }

    /// Counts like [#count(KeyRange)], but may stop early, so that a long count can take turns with
    /// other work.
    ///
    /// @param keysReadMax the count stops when it has had to read this many keys, from 1
    /// @hidden
    public PartialCount count(KeyRange range, long keysReadMax) {
        checkServed(range);
        if (keysReadMax < 1) {
            throw new IllegalArgumentException("a count may read at least one key, not " + keysReadMax);
        }
        if (ranges().isIndexed(range)) {
            return read(() -> ranges().count(range, keysReadMax, RangeCost.FREE));
        }
        long count = 0;
        try (KeyCursor cursor = keys(range, Order.ASCENDING)) {
            while (cursor.next()) {
                if (++count == keysReadMax) {
                    return new PartialCount(count, range.after(cursor.current().key()));
                }
            }
        }
        return new PartialCount(count, KeyRange.ofStored(range.storedTo(), range.storedTo()));
    }

    /// Returns how often keys were changed in each part of a period, in the whole store. This reads
    /// a few rows for each part, however much has changed. The parts begin at whole
    /// seconds. Nothing is told from before the oldest readable revision. If this
    /// snapshot shows an earlier revision, later changes are counted all the same. May block on
    /// disk.
    ///
    /// @param fromMillis the beginning of the time, in milliseconds since 1970
    /// @param toMillis its end, which is exclusive
    /// @param parts into how many equal parts it is divided, from 1
    /// @hidden
    public Activity activity(long fromMillis, long toMillis, int parts) {
        return read(() -> {
            try (ActivityReader activities = new ActivityReader(read, values)) {
                return activities.activity(fromMillis, toMillis, parts);
            }
        });
    }

    /// Returns the newest revisions up to that of this snapshot that changed many keys, newest
    /// first. If the store keeps only a limited number of versions, it knows those of the last day.
    /// May block on disk.
    ///
    /// @param limit the highest number of revisions to return
    /// @hidden
    public List<LargeChange> largeChanges(int limit) {
        return read(() -> {
            try (ActivityReader activities = new ActivityReader(read, values)) {
                return activities.newest(revision, limit);
            }
        });
    }

    /// Returns a cursor over what has happened to the keys of a range, up to this snapshot's
    /// revision. It tells of each key what [#history] would tell. Keys of which nothing is left,
    /// for example after a purge, are passed over. Tables without anything new enough are not read.
    ///
    /// @param after only events of higher revisions are told; 0 for all
    /// @hidden
    public EventCursor events(KeyRange range, long after) {
        return events(range, after, new SearchBudget(Long.MAX_VALUE));
    }

    /// Returns a cursor like [#events(KeyRange, long)] that may stop before its end.
    ///
    /// @hidden
    public EventCursor events(KeyRange range, long after, SearchBudget budget) {
        checkServed(range);
        return new HeldEvents(held(() -> new HistoryCursor(set, reader, values, range, Math.max(0, after), budget)));
    }

    /// Returns a cursor like [#keys] in ascending order that may stop before its end. It tells each
    /// key by the put that it has.
    ///
    /// @hidden
    public EventCursor living(KeyRange range, SearchBudget budget) {
        checkServed(range);
        return new HeldEvents(held(() -> new KnownKeys(ranges().live(range, Order.ASCENDING, RangeCost.FREE), budget)));
    }

    /// Returns some of the events that [#events] would tell, if there are too many to read. This
    /// takes a few milliseconds. Returns nothing if all of them can be read. May block on disk.
    ///
    /// @param rowsMax the most rows of the range that the caller would read, counting those that
    ///     tell nothing. The fewer these are, the fewer events are returned
    /// @hidden
    public Optional<EventSample> sample(KeyRange range, long after, long rowsMax) {
        checkServed(range);
        return read(() -> new HistorySample(set, reader, values, range, Math.max(0, after)).pick(rowsMax));
    }

    /// Counts the keys that this snapshot sees in a range, and the bytes of their values. It never
    /// refuses to answer: keys of which it is no longer known whether they existed are left out,
    /// and then the figures are not exact. May block on disk.
    ///
    /// @param rowsMax if the range has more rows than this, counting versions and deletes, the
    ///     figures may be estimated from a sample, whose size grows with this limit. With
    ///     [Long#MAX_VALUE] all keys are counted, a million in a few seconds
    /// @hidden
    public Tally tally(KeyRange range, long rowsMax) {
        checkServed(range);
        return read(() -> new RangeFigures(ranges(), range).tally(rowsMax));
    }

    /// Returns the revision of the newest event that [#events] would tell of a range; empty when
    /// there is none. For a snapshot of the past this may read all rows of the range, otherwise
    /// only a few. May block on disk.
    public OptionalLong lastChange(KeyRange range) {
        checkServed(range);
        return read(() -> new RangeFigures(ranges(), range).lastChange());
    }

    /// Adds a user of the table set. Once the count has reached 0 it never rises again, so the set
    /// is released only once.
    private void hold() {
        int count = holders.get();
        while (!closed.get() && count > 0) {
            if (holders.compareAndSet(count, count + 1)) {
                return;
            }
            count = holders.get();
        }
        throw new StoreClosedException("the snapshot is closed");
    }

    private void release() {
        if (holders.decrementAndGet() == 0) {
            try {
                set.release();
            } catch (IOException e) {
                throw Failures.ofRead(e);
            }
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            release();
        }
    }

    /// Events that keep the files of the snapshot open. Confined to one thread at a time.
    private final class HeldEvents implements EventCursor {
        private final EventCursor events;
        private boolean ended;

        HeldEvents(EventCursor events) {
            this.events = events;
        }

        @Override
        public boolean next() {
            if (ended) {
                throw new StoreClosedException("the cursor is closed");
            }
            return events.next();
        }

        @Override
        public KeyEvent current() {
            return events.current();
        }

        @Override
        public void skipKey() {
            events.skipKey();
        }

        @Override
        public Optional<Key> stoppedAt() {
            return events.stoppedAt();
        }

        @Override
        public void close() {
            if (!ended) {
                ended = true;
                events.close();
                release();
            }
        }
    }

    /// A cursor that keeps the files of the snapshot open. Confined to one thread at a time.
    private final class HeldCursor implements KeyCursor {
        private final KeyCursor cursor;
        private boolean ended;

        HeldCursor(KeyCursor cursor) {
            this.cursor = cursor;
        }

        @Override
        public boolean next() {
            if (ended) {
                throw new StoreClosedException("the cursor is closed");
            }
            return cursor.next();
        }

        @Override
        public KeyValue current() {
            return cursor.current();
        }

        @Override
        public void close() {
            if (!ended) {
                ended = true;
                cursor.close();
                release();
            }
        }
    }
}

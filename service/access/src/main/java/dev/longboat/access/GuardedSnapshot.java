package dev.longboat.access;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.api.PrefixHorizons;
import dev.longboat.api.Tally;
import dev.longboat.api.View;
import dev.longboat.api.internal.Activity;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.api.internal.EventSample;
import dev.longboat.api.internal.LargeChange;
import dev.longboat.api.internal.PartialCount;
import dev.longboat.api.internal.SearchBudget;
import dev.longboat.engine.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// A [Snapshot] as one principal may read it. Safe for concurrent use.
public final class GuardedSnapshot implements AutoCloseable {
    private final Snapshot snapshot;
    private final GuardedStore store;

    /// @param snapshot owned by this object from now on
    /// @param store knows what may be read
    GuardedSnapshot(Snapshot snapshot, GuardedStore store) {
        this.snapshot = snapshot;
        this.store = store;
    }

    private KeyRange checked(KeyRange keys) {
        store.require(Right.READ, keys);
        return keys;
    }

    private Key checked(Key key) {
        store.require(Right.READ, key);
        return key;
    }

    /// See [Snapshot#revision].
    public long revision() {
        return snapshot.revision();
    }

    /// See [Snapshot#prefixHorizons].
    public PrefixHorizons prefixHorizons() {
        return snapshot.prefixHorizons();
    }

    /// See [Snapshot#isInTheWay].
    public boolean isInTheWay() {
        return snapshot.isInTheWay();
    }

    /// See [Snapshot#within].
    public GuardedSnapshot within(View.Bound bound) {
        return new GuardedSnapshot(snapshot.within(bound), store);
    }

    /// See [Snapshot#get].
    public Optional<KeyValue> get(Key key) {
        return snapshot.get(checked(key));
    }

    /// See [Snapshot#history].
    public List<KeyEvent> history(Key key, long before, int limit) {
        return snapshot.history(checked(key), before, limit);
    }

    /// A page of the history of a key. Immutable.
    ///
    /// @param more whether older events are left, or may be behind damage
    public record Events(List<KeyEvent> events, boolean more) {}

    /// Like [#history], and says whether there is more. Damage beyond the limit is refused only to
    /// a caller who asks for the next page.
    public Events historyPage(Key key, long before, int limit) {
        try {
            List<KeyEvent> found = history(key, before, limit + 1);
            return new Events(found.subList(0, Math.min(limit, found.size())), found.size() > limit);
        } catch (CorruptionException _) {
            List<KeyEvent> found = history(key, before, limit);
            return new Events(found, found.size() == limit);
        }
    }

    /// See [Snapshot#range].
    public KeyCursor range(KeyRange range, Order order) {
        return snapshot.range(checked(range), order);
    }

    /// See [Snapshot#keys].
    public KeyCursor keys(KeyRange range, Order order) {
        return snapshot.keys(checked(range), order);
    }

    /// See [Snapshot#count].
    public long count(KeyRange range) {
        return snapshot.count(checked(range));
    }

    /// Counts the keys in the first part of a range, like [Snapshot#count(KeyRange, long)].
    public PartialCount count(KeyRange range, long keysReadMax) {
        return snapshot.count(checked(range), keysReadMax);
    }

    /// See [Snapshot#events(KeyRange, long)].
    public EventCursor events(KeyRange range, long after) {
        return snapshot.events(checked(range), after);
    }

    /// See [Snapshot#events(KeyRange, long, SearchBudget)].
    public EventCursor events(KeyRange range, long after, SearchBudget budget) {
        return snapshot.events(checked(range), after, budget);
    }

    /// See [Snapshot#living].
    public EventCursor living(KeyRange range, SearchBudget budget) {
        return snapshot.living(checked(range), budget);
    }

    /// See [Snapshot#sample].
    public Optional<EventSample> sample(KeyRange range, long after, long rowsMax) {
        return snapshot.sample(checked(range), after, rowsMax);
    }

    /// See [Snapshot#tally].
    public Tally tally(KeyRange range, long rowsMax) {
        return snapshot.tally(checked(range), rowsMax);
    }

    /// See [Snapshot#lastChange].
    public OptionalLong lastChange(KeyRange range) {
        return snapshot.lastChange(checked(range));
    }

    /// See [Snapshot#activity].
    public Activity activity(long fromMillis, long toMillis, int parts) {
        store.requireReadingAll();
        return snapshot.activity(fromMillis, toMillis, parts);
    }

    /// See [Snapshot#largeChanges].
    public List<LargeChange> largeChanges(int limit) {
        store.requireReadingAll();
        return snapshot.largeChanges(limit);
    }

    /// Returns the parts of a range that the principal may read, in order. No two of them touch.
    public List<KeyRange> readable(KeyRange range) {
        return store.principal().rights().allowedParts(Right.READ, range);
    }

    @Override
    public void close() {
        snapshot.close();
    }
}

package dev.longboat.optimistic;

import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.StoreException;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.MapCache;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A [MapCache], with the thread that lists its keys and then watches them (OC13). Safe for
/// concurrent use.
///
/// The watch does not skip forgotten changes, because it could then report half of a transaction.
/// It is slow to tell of revisions that have changed other keys, and of a store that has been
/// replaced. So a caller who waits for a revision opens a short watch of its own, the *probe*.
final class CacheDriver<K, V> extends AbstractMap<K, V> implements MapCache<K, V> {
    private static final System.Logger LOGGER = System.getLogger(MapCache.class.getPackageName());

    /// How often a quiet watch is asked how far it has come. That sends nothing to a server.
    private static final Duration PROGRESS = Duration.ofSeconds(1);

    private static final long PROBE_PAUSE_MILLIS = 100;

    /// A load can meet a trim or a restore, but hardly so often in a row.
    private static final int LOADS_MAX = 3;

    private final StorePort port;
    private final Waiters waiters;
    private final MapLayout<K, V> layout;
    private final Selection selection;
    private final AtomicReference<State<K, V>> state;
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
    private final Thread follower =
            Thread.ofPlatform().daemon().name("map-cache").unstarted(this::follow);

    /// What the cache shows.
    ///
    /// @param position names the store; empty if a server of an earlier release has given none
    /// @param load counts the loads. Revisions of different loads cannot be compared
    /// @param isStale whether a watch cannot go on from here
    /// @param replaced opens when there is a next state
    private record State<K, V>(
            EntryTree<Entry<K, V>> tree,
            long revision,
            String position,
            long load,
            boolean isStale,
            CountDownLatch replaced) {
        State(EntryTree<Entry<K, V>> tree, long revision, String position, long load, boolean isStale) {
            this(tree, revision, position, load, isStale, new CountDownLatch(1));
        }

        State<K, V> advanced(EntryTree<Entry<K, V>> entries, long reached, String at) {
            return reached < revision ? this : new State<>(entries, reached, at, load, isStale);
        }
    }

    private CacheDriver(Waiters waiters, MapLayout<K, V> layout, Selection selection) {
        this.port = selection.port();
        this.waiters = waiters;
        this.layout = layout;
        this.selection = selection;
        this.state = new AtomicReference<>(new State<>(new EntryTree<>(), 0, "", 0, true));
    }

    /// Loads the keys on the calling thread, and then follows them.
    static <K, V> MapCache<K, V> open(Waiters waiters, MapLayout<K, V> layout, Selection selection) {
        selection.port().transactor().refuseInTransaction("the start of a cache");
        CacheDriver<K, V> cache = new CacheDriver<>(waiters, layout, selection);
        cache.load();
        cache.follower.start();
        return cache;
    }

    private void load() {
        for (int attempt = 1; ; attempt++) {
            try {
                State<K, V> loaded = list();
                watch(loaded, UnaryOperator.identity()).close(); // All of it has come from one store.
                state.getAndSet(loaded).replaced().countDown();
                return;
            } catch (StoreException e) {
                if (!needsLoad(e) || attempt == LOADS_MAX) {
                    throw e;
                }
            }
        }
    }

    private State<K, V> list() {
        String position;
        try (Watch now = port.store().watch(WatchQuery.of(selection.keys()))) {
            position = now.position();
        }
        EntryTree<Entry<K, V>> tree = new EntryTree<>();
        try (RangeCursor pairs = port.store().range(RangeQuery.of(selection.keys()))) {
            while (pairs.hasNext()) {
                KeyValue pair = pairs.next();
                tree = tree.with(pair.key().stored(), layout.entry(pair));
            }
            return new State<>(tree, pairs.revision(), position, state.get().load() + 1, false);
        }
    }

    private Watch watch(State<K, V> from, UnaryOperator<WatchQuery> options) {
        WatchQuery query = options.apply(WatchQuery.of(selection.keys()).from(from.revision() + 1));
        return port.store().watch(from.position().isEmpty() ? query : query.after(from.position()));
    }

    /// A store that has gone back calls the cache's revision one of the future, which is invalid.
    private static boolean needsLoad(StoreException failure) {
        return failure.kind() == StoreException.Kind.FORGOTTEN || failure.kind() == StoreException.Kind.INVALID;
    }

    private void follow() {
        try {
            followThroughOutages();
        } catch (InterruptedException e) {
            fail(closed("the cache"));
        } catch (RuntimeException e) {
            stop(e);
        } catch (Throwable e) { // The heap may be full, and other languages throw checked ones.
            stop(new IllegalStateException("the cache of " + layout.prefix() + " has failed", e));
        }
    }

    private void followThroughOutages() throws InterruptedException {
        Countdown endless = new Countdown(Countdown.ENDLESS);
        State<K, V> warnedAt = null;
        while (failure.get() == null) {
            State<K, V> from = state.get();
            try {
                if (from.isStale()) {
                    load();
                } else {
                    apply(from);
                }
            } catch (StoreException e) {
                if (port.isOutage(e)) {
                    if (!state.get().equals(warnedAt)) {
                        warnedAt = state.get();
                        log(Level.WARNING, "stays at revision " + warnedAt.revision() + " for now", e);
                    }
                } else if (from.isStale() ? e.kind() == StoreException.Kind.FORGOTTEN : needsLoad(e)) {
                    outdate(from);
                } else {
                    throw e;
                }
                endless.pause();
            }
        }
    }

    /// Applies the changes after a state, until a probe finds that it is stale.
    private void apply(State<K, V> from) {
        try (Watch watch = watch(from, UnaryOperator.identity())) {
            EntryTree<Entry<K, V>> tree = from.tree();
            for (Duration wait = Duration.ZERO; !state.get().isStale() && failure.get() == null; wait = PROGRESS) {
                WatchBatch batch = watch.next(wait);
                EntryTree<Entry<K, V>> changed = changed(tree, batch);
                String position = watch.position();
                update(from, now -> now.advanced(changed, batch.revision(), position));
                tree = changed;
            }
        }
    }

    /// Only the last event of each key is decoded, because nobody sees the others.
    private EntryTree<Entry<K, V>> changed(EntryTree<Entry<K, V>> before, WatchBatch batch) {
        Map<byte[], WatchEvent> last = new TreeMap<>(Arrays::compareUnsigned);
        batch.events().forEach(event -> last.put(event.key().stored(), event));
        EntryTree<Entry<K, V>> tree = before;
        for (WatchEvent event : last.values()) {
            tree = tree.with(
                    event.key().stored(), event instanceof WatchEvent.Put put ? layout.entry(put.now()) : null);
        }
        return tree;
    }

    /// Changes the state, unless there has been a load since an earlier one.
    private void update(State<K, V> since, UnaryOperator<State<K, V>> change) {
        State<K, V> before;
        State<K, V> after;
        do {
            before = state.get();
            after = before.load() == since.load() ? change.apply(before) : before;
        } while (!state.compareAndSet(before, after));
        if (!after.equals(before)) {
            before.replaced().countDown();
        }
    }

    private void outdate(State<K, V> since) {
        update(since, now -> new State<>(now.tree(), now.revision(), now.position(), now.load(), true));
    }

    private void stop(RuntimeException reason) {
        if (fail(reason) && !waiters.isClosed()) {
            log(Level.ERROR, "has stopped, and its reads fail", reason);
        }
    }

    private boolean fail(RuntimeException reason) {
        return failure.compareAndSet(null, reason);
    }

    private void log(Level level, String what, RuntimeException reason) {
        LOGGER.log(level, "the cache of " + layout.prefix() + " " + what + ": " + reason.getMessage());
    }

    private RuntimeException closed(String what) {
        return port.failure(StorePort.Reason.CLOSED, what + " of " + layout.prefix() + " is closed");
    }

    private State<K, V> usable() {
        RuntimeException reason = waiters.isClosed() ? closed("the store") : failure.get();
        if (reason != null) {
            throw reason;
        }
        return state.get();
    }

    /// The probe has a thread of its own, because its calls may take longer than the timeout.
    @Override
    public boolean awaitRevision(long revision, Duration timeout) throws InterruptedException {
        port.transactor().refuseInTransaction("a wait for a cache");
        Thread probe = Thread.ofVirtual().name("map-cache-probe").start(() -> probeUntil(revision));
        try {
            probe.join(Duration.ofNanos(new Countdown(timeout).leftNanos()));
        } finally {
            probe.interrupt();
        }
        State<K, V> now = usable();
        return now.revision() >= revision && !now.isStale();
    }

    private void probeUntil(long revision) {
        try {
            while (failure.get() == null && !waiters.isClosed()) {
                State<K, V> from = state.get();
                long due = from.isStale() ? 0 : probe(from);
                State<K, V> now = state.get();
                Countdown patience = new Countdown(PROGRESS); // A purge may take the event away.
                while (follows(now, from) && now.revision() < Math.min(due, revision) && !patience.isOver()) {
                    now = next(now);
                }
                if (due != 0 && follows(now, from) && now.revision() >= revision) {
                    return;
                } else if (due <= from.revision()) {
                    next(now);
                }
            }
        } catch (InterruptedException e) {
            // The caller has stopped waiting.
        }
    }

    private static boolean follows(State<?, ?> now, State<?, ?> earlier) {
        return now.load() == earlier.load() && !now.isStale();
    }

    /// Waits briefly for the state after one.
    private State<K, V> next(State<K, V> now) throws InterruptedException {
        var unused = now.replaced().await(PROBE_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        return state.get();
    }

    /// Asks the store what has happened since a state. Returns a revision that the cache will
    /// reach soon, or 0 if the store does not confirm the state.
    private long probe(State<K, V> from) {
        try (Watch watch = watch(from, WatchQuery::withoutValues)) {
            WatchBatch batch = watch.next(Duration.ZERO);
            if (!batch.events().isEmpty()) {
                return batch.events().getLast().revision();
            }
            String position = watch.position();
            update(from, now -> now.advanced(now.tree(), batch.revision(), position));
            return Math.max(from.revision(), batch.revision());
        } catch (RuntimeException e) { // The follower meets any other failure itself.
            if (e instanceof StoreException known && needsLoad(known)) {
                outdate(from);
            }
            return 0;
        }
    }

    @Override
    public long revision() {
        return usable().revision();
    }

    @Override
    public Snapshot<K, V> snapshot() {
        State<K, V> now = usable();
        return new CachedEntries<>(layout, now.tree(), selection.reverse(), now.revision());
    }

    @Override
    public @Nullable V get(Object key) {
        return snapshot().get(key);
    }

    @Override
    public V getOrDefault(Object key, V absent) {
        return snapshot().getOrDefault(key, absent);
    }

    @Override
    public boolean containsKey(Object key) {
        return snapshot().containsKey(key);
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return snapshot().entrySet();
    }

    @Override
    public Set<K> keySet() {
        return snapshot().keySet();
    }

    @Override
    public Collection<V> values() {
        return snapshot().values();
    }

    @Override
    public void close() {
        fail(closed("the cache"));
        follower.interrupt();
    }
}

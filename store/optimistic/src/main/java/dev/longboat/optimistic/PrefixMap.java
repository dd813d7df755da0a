package dev.longboat.optimistic;

import static java.util.Objects.requireNonNull;

import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Operation;
import dev.longboat.api.PointInTime;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.MapCache;
import dev.longboat.concurrent.MapWatch;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import java.time.Duration;
import java.time.Instant;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A [Selection] of keys as a map. A change of one key is a [DirectWrite] unless it needs a
/// function or joins a transaction. Those of many keys are [BulkChanges]. Immutable.
final class PrefixMap<K, V> extends AbstractMap<K, V> implements StoreMap<K, V> {
    /// With longer values, a condition on the value costs more than to read the key first.
    private static final int COMPARED_BYTES_MAX = 64 << 10;

    private static final int HISTORY_PAGE = 100;

    private final Waiters waiters;
    private final MapLayout<K, V> layout;
    private final Selection selection;
    private final Optional<Instant> time;

    PrefixMap(Waiters waiters, MapLayout<K, V> layout, Selection selection) {
        this(waiters, layout, selection, Optional.empty());
    }

    private PrefixMap(Waiters waiters, MapLayout<K, V> layout, Selection selection, Optional<Instant> time) {
        this.time = time;
        this.waiters = waiters;
        this.layout = layout;
        this.selection = selection;
    }

    @Override
    public @Nullable V get(Object key) {
        byte[] stored = layout.encodeKey(key);
        byte[] value = selection.get(stored);
        return value == null ? null : layout.decodeValue(stored, value);
    }

    @Override
    public boolean containsKey(Object key) {
        return selection.get(layout.encodeKey(key)) != null;
    }

    @Override
    public boolean containsValue(Object value) {
        return selection.stream().anyMatch(layout.holding(value));
    }

    @Override
    public int size() {
        return Math.clamp(selection.count(), 0, Integer.MAX_VALUE);
    }

    @Override
    public boolean isEmpty() {
        return !selection.rows(true, 1).hasNext();
    }

    @Override
    public Optional<Entry<K, V>> first() {
        return first(1).stream().findFirst();
    }

    @Override
    public List<Entry<K, V>> first(int limit) {
        if (limit < 0) {
            throw new IllegalArgumentException("a limit is never negative: " + limit);
        }
        return selection.first(limit).stream()
                .map(row -> Map.entry(layout.decodeKey(row.key()), layout.value(row)))
                .toList();
    }

    @Override
    public void set(K key, V value) {
        set(putOf(key, value, 0));
    }

    @Override
    public void set(K key, V value, Duration ttl) {
        set(putOf(key, value, millis(ttl)));
    }

    private static long millis(Duration ttl) {
        if (ttl.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("a time to live is at least 1 ms, not " + ttl);
        }
        return TimeUnit.MILLISECONDS.convert(ttl);
    }

    @Override
    public boolean putIfAbsent(K key, V value, Duration ttl) {
        Write.Put put = putOf(key, value, millis(ttl));
        DirectWrite direct = selection.direct(put.key());
        if (direct != null) {
            return direct.putIfAbsent(put.operation());
        }
        return edit(key, slot -> {
            if (!slot.exists()) {
                slot.attempt.write(put);
            }
            return !slot.exists();
        });
    }

    @Override
    public Optional<Duration> renew(K key) {
        selection.requireWritable();
        byte[] stored = layout.encodeKey(key);
        return selection.span().contains(stored) ? store().renew(Key.ofStored(stored)) : Optional.empty();
    }

    @Override
    public Optional<Duration> ttl(K key) {
        return selection.ttl(layout.encodeKey(key));
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> entries) {
        new BulkChanges<>(layout, selection).putAll(entries);
    }

    private Write.Put putOf(K key, V value, long ttlMillis) {
        return MapSlot.put(layout, selection, key, value, ttlMillis);
    }

    private void set(Write.Put put) {
        DirectWrite direct = selection.direct(put.key());
        if (direct == null) {
            selection.write(List.of(put));
        } else {
            direct.put(put.operation());
        }
    }

    /// Like [Selection#direct], for a write that learns the old value afterwards, and is taken back
    /// if the codec refuses that. So the store must keep the value, and no change may be open.
    private @Nullable DirectWrite exchanging(byte[] key) {
        DirectWrite direct = selection.port().transactor().changes().isNoting() ? null : selection.direct(key);
        return direct != null && selection.port().keepsReplaced() ? direct : null;
    }

    @Override
    public @Nullable V put(K key, V value) {
        Write.Put put = putOf(key, value, 0);
        DirectWrite direct = exchanging(put.key());
        return direct == null
                ? exchange(key, slot -> slot.attempt.write(put))
                : direct.exchange(put.operation(), layout::value).orElse(null);
    }

    @Override
    public @Nullable V putIfAbsent(K key, V value) {
        Write.Put put = putOf(key, value, 0);
        DirectWrite direct = selection.direct(put.key());
        return direct == null
                ? exchange(key, slot -> slot.setIf(!slot.exists(), value))
                : direct.getOrPut(put.operation()).map(layout::value).orElse(null);
    }

    @Override
    public @Nullable V replace(K key, V value) {
        requireNonNull(value, "the value is null");
        DirectWrite direct = exchanging(layout.encodeKey(key));
        return direct == null
                ? exchange(key, slot -> slot.setIf(slot.exists(), value))
                : direct.replace(layout.encodeValue(value), layout::value).orElse(null);
    }

    @Override
    public boolean replace(K key, V expected, V value) {
        return replaceIf(key, expected, requireNonNull(value, "the value is null"));
    }

    @Override
    public @Nullable V remove(Object key) {
        DirectWrite direct = exchanging(layout.encodeKey(key));
        return direct == null
                ? exchange(key, slot -> slot.setIf(slot.exists(), null))
                : direct.exchange(Operation.delete(direct.key()), layout::value).orElse(null);
    }

    @Override
    public boolean remove(Object key, Object expected) {
        return replaceIf(key, expected, null);
    }

    /// Changes a key in a transaction, and returns its old value.
    private @Nullable V exchange(Object key, Consumer<MapSlot<K, V>> change) {
        return editValue(key, slot -> {
            change.accept(slot);
            return slot.value();
        });
    }

    private boolean replaceIf(Object key, Object expected, @Nullable V value) {
        DirectWrite direct = selection.direct(layout.encodeKey(key));
        byte[] passing = direct == null ? null : layout.bytesHolding(expected);
        if (direct == null || passing == null || passing.length > COMPARED_BYTES_MAX) {
            return edit(key, slot -> slot.setIf(slot.holds(expected), value));
        }
        return direct.replaceIf(
                pair -> layout.isSame(layout.value(pair), expected),
                passing,
                value == null ? null : layout.encodeValue(value));
    }

    @Override
    public @Nullable V compute(K key, BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function) {
        return editValue(key, slot -> slot.set(function.apply(key, slot.value().orElse(null))));
    }

    @Override
    public @Nullable V computeIfAbsent(K key, Function<? super K, ? extends @Nullable V> function) {
        requireNonNull(function);
        selection.requireWritable();
        V found = get(key); // Readers of a cached value need not take turns.
        return found != null
                ? found
                : editValue(key, slot -> slot.exists() ? slot.value() : slot.set(function.apply(key)));
    }

    @Override
    public @Nullable V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends @Nullable V> function) {
        requireNonNull(function);
        return editValue(key, slot -> slot.value().flatMap(old -> slot.set(function.apply(key, old))));
    }

    @Override
    public @Nullable V merge(K key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function) {
        requireNonNull(value, "the value is null");
        requireNonNull(function);
        return editValue(
                key,
                slot -> slot.set(slot.exists() ? function.apply(slot.value().orElseThrow(), value) : value));
    }

    @Override
    public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
        new BulkChanges<>(layout, selection).replaceAll(requireNonNull(function));
    }

    @Override
    public void clear() {
        selection.clear();
    }

    private <T> T edit(Object key, Function<MapSlot<K, V>, T> function) {
        byte[] stored = layout.encodeKey(key);
        return selection.change(attempt -> function.apply(new MapSlot<>(layout, selection, attempt, stored)));
    }

    private @Nullable V editValue(Object key, Function<MapSlot<K, V>, Optional<V>> function) {
        return edit(key, function).orElse(null);
    }

    @Override
    public Optional<Entry<K, V>> takeFirst() {
        return selection.change(
                attempt -> attempt.take(selection.span(), selection.reverse()).map(pair -> layout.entry(pair)));
    }

    @Override
    public Optional<Entry<K, V>> takeFirst(Duration timeout, Consumer<? super Entry<K, V>> action)
            throws InterruptedException {
        selection.requireWritable();
        return waiters.take(selection.span(), selection.reverse(), timeout, pair -> {
            Entry<K, V> entry = layout.entry(pair);
            action.accept(entry);
            return entry;
        });
    }

    @Override
    public StoreMap<K, V> from(K key) {
        byte[] first = layout.encodeKey(key);
        return showing(selection.within(selection.span().startingAt(first), layout.isEmptyKey(first)));
    }

    @Override
    public StoreMap<K, V> after(K key) {
        byte[] last = layout.encodeKey(key);
        Span rest = selection.span().startingAt(Span.only(last).to());
        return selection.reverse() ? below(key) : showing(selection.within(rest, layout.isEmptyKey(last)));
    }

    @Override
    public StoreMap<K, V> below(K key) {
        return showing(selection.within(selection.span().endingBefore(layout.encodeKey(key)), false));
    }

    @Override
    public StoreMap<K, V> startingWith(K key) {
        return showing(beginningWith(layout.encodeKey(key)));
    }

    private Selection beginningWith(byte[] stored) {
        Span part = Span.prefix(MapLayout.whole(stored));
        Span narrower = selection.span().startingAt(part.from()).endingBefore(part.to());
        return selection.within(narrower, layout.isEmptyKey(stored));
    }

    @Override
    public Codec<K> keyCodec() {
        return layout.keys();
    }

    @Override
    public <B> StoreMap<B, V> under(byte[] head, Codec<B> rest) {
        return new PrefixMap<>(waiters, layout.under(head, rest), beginningWith(layout.stored(head)), time);
    }

    @Override
    public StoreMap<K, V> reversed() {
        return showing(selection.reversed());
    }

    @Override
    public StoreMap<K, V> asOf(long revision) {
        requireRevision(revision);
        return new PrefixMap<>(waiters, layout, selection.at(revision));
    }

    private static void requireRevision(long revision) {
        if (revision < 1) {
            throw new IllegalArgumentException("revisions begin at 1, not at " + revision);
        }
    }

    @Override
    public StoreMap<K, V> asOf(Instant time) {
        PointInTime found = store().findRevision(time);
        return new PrefixMap<>(waiters, layout, selection.at(found.revision()), Optional.of(found.time()));
    }

    @Override
    public Optional<Instant> time() {
        return time;
    }

    @Override
    public StoreMap<K, V> snapshot() {
        return showing(selection.pinned());
    }

    @Override
    public long revision() {
        return selection.shownRevision();
    }

    @Override
    public Stream<Event<K, V>> history(K key) {
        byte[] stored = layout.encodeKey(key);
        if (!selection.span().contains(stored)) {
            return Stream.empty();
        }
        HistoryQuery query =
                new HistoryQuery(Key.ofStored(stored), View.at(selection.revision()), 0, HISTORY_PAGE, false);
        Function<HistoryPage, Optional<HistoryPage>> older = page -> page.more()
                ? Optional.of(store().history(query.before(page.events().getLast())))
                : Optional.empty();
        return paged(store().history(query), HistoryPage::events, older).map(layout::event);
    }

    @Override
    public Stream<LogEntry> log() {
        LogPage newest = store().log(LogQuery.of(selection.keys()).at(selection.revision()));
        return paged(newest, LogPage::entries, page -> page.next().map(store()::log));
    }

    @Override
    public Stream<LogEntry> log(K key) {
        Span only = Span.only(layout.encodeKey(key));
        return showing(selection.within(selection.span().startingAt(only.from()).endingBefore(only.to()), false))
                .log();
    }

    @Override
    public Stream<Difference<K, V>> diff(long from, long to) {
        requireRevision(Math.min(from, to));
        return diff(DiffQuery.between(selection.keys(), from, to));
    }

    @Override
    public Stream<Difference<K, V>> diff(LogEntry change) {
        return diff(DiffQuery.ofChange(selection.keys(), change.change()));
    }

    private Stream<Difference<K, V>> diff(DiffQuery query) {
        DiffPage first = store().diff(query);
        return paged(first, DiffPage::differences, page -> page.next().map(store()::diff))
                .map(each -> new Difference<>(
                        layout.decodeKey(each.key().stored()),
                        each.before().map(layout::value),
                        each.after().map(layout::value)));
    }

    /// Returns the items of all pages, and reads a later page only when the stream has come to it.
    private static <P, T> Stream<T> paged(P first, Function<P, List<T>> items, Function<P, Optional<P>> next) {
        return Stream.iterate(Optional.of(first), Optional::isPresent, page -> page.flatMap(next))
                .flatMap(page -> items.apply(page.orElseThrow()).stream());
    }

    @Override
    public MapWatch<K, V> watch() {
        WatchQuery query = WatchQuery.of(selection.keys());
        long past = selection.revision();
        return new TypedWatch<>(store().watch(past == 0 ? query : query.from(past + 1)), layout);
    }

    @Override
    public MapWatch<K, V> watch(String position) {
        return new TypedWatch<>(store().watch(WatchQuery.of(selection.keys()).after(position)), layout);
    }

    @Override
    public MapCache<K, V> cache() {
        if (selection.revision() != 0) {
            throw new UnsupportedOperationException("a view of the past never changes: copy it, or cache its map");
        }
        return CacheDriver.open(waiters, layout, selection);
    }

    private StoreMap<K, V> showing(Selection other) {
        return new PrefixMap<>(waiters, layout, other, time);
    }

    private TypedStore store() {
        return selection.port().store();
    }

    @Override
    public Set<K> keySet() {
        return new MapViews<>(this, layout, selection).new Keys();
    }

    @Override
    public Collection<V> values() {
        return new MapViews<>(this, layout, selection).new Values();
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new MapViews<>(this, layout, selection).new Entries();
    }

    /// The inherited way would get each key of another store's map by itself.
    @Override
    @SuppressWarnings("EqualsHashCode") // The inherited hash fits.
    public boolean equals(@Nullable Object other) {
        return (other instanceof PrefixMap<?, ?> stored && other != this)
                ? super.equals(new HashMap<>(stored))
                : super.equals(other);
    }
}

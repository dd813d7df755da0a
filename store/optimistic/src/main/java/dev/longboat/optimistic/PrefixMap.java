package dev.longboat.optimistic;

import static java.util.Objects.requireNonNull;

import dev.longboat.api.DiffQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.LogEntry;
import dev.longboat.api.PointInTime;
import dev.longboat.api.internal.ChangeChain;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.MapCache;
import dev.longboat.concurrent.MapWatch;
import dev.longboat.concurrent.StoreMap;
import java.time.Duration;
import java.time.Instant;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A [Selection] of keys as a map. Every change but `clear` is a transaction, and the changes of
/// one call have [SharedCommits]. Immutable.
final class PrefixMap<K, V> extends AbstractMap<K, V> implements StoreMap<K, V> {
    private static final int BATCH_KEYS_MAX = 1000;
    private static final int BATCH_BYTES_MAX = 1 << 20;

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
                .map(row -> Map.entry(layout.decodeKey(row.key()), layout.decodeValue(row.key(), row.value())))
                .toList();
    }

    @Override
    public void set(K key, V value) {
        write(List.of(putOf(key, value, 0)));
    }

    @Override
    public void set(K key, V value, Duration ttl) {
        write(List.of(putOf(key, value, millis(ttl))));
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
        return selection.span().contains(stored)
                ? selection.port().store().renew(Key.ofStored(stored))
                : Optional.empty();
    }

    @Override
    public Optional<Duration> ttl(K key) {
        return selection.ttl(layout.encodeKey(key));
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> entries) {
        selection.port().transactor().changes().asOne(chain -> {
            putAll(entries, chain);
            return true;
        });
    }

    private void putAll(Map<? extends K, ? extends V> entries, ChangeChain chain) {
        List<Write> batch = new ArrayList<>();
        long bytes = 0;
        for (Entry<? extends K, ? extends V> entry : entries.entrySet()) {
            Write.Put put = putOf(entry.getKey(), entry.getValue(), 0);
            long putBytes = (long) put.key().length + put.value().length;
            if (batch.size() == BATCH_KEYS_MAX || bytes + putBytes > BATCH_BYTES_MAX) {
                chain.open();
                write(batch);
                batch.clear();
                bytes = 0;
            }
            batch.add(put);
            bytes += putBytes;
        }
        write(batch);
    }

    private Write.Put putOf(K key, V value, long ttlMillis) {
        return new Write.Put(inRange(layout.encodeKey(key)), layout.encodeValue(value), 0, ttlMillis);
    }

    private byte[] inRange(byte[] key) {
        if (!selection.span().contains(key)) {
            throw new IllegalArgumentException("the key " + layout.shown(key) + " is outside this view of the map");
        }
        return key;
    }

    void write(List<? extends Write> writes) {
        selection.changeAtOnce(attempt -> {
            writes.forEach(attempt::write);
            return true;
        });
    }

    @Override
    public @Nullable V put(K key, V value) {
        Write.Put put = putOf(key, value, 0);
        return edit(key, slot -> {
                    slot.attempt.write(put);
                    return slot.value();
                })
                .orElse(null);
    }

    @Override
    public @Nullable V putIfAbsent(K key, V value) {
        requireNonNull(value, "the value is null");
        return edit(key, slot -> {
                    slot.setIf(!slot.exists(), value);
                    return slot.value();
                })
                .orElse(null);
    }

    @Override
    public @Nullable V replace(K key, V value) {
        return replaceIfPresent(key, requireNonNull(value, "the value is null"));
    }

    @Override
    public boolean replace(K key, V expected, V value) {
        requireNonNull(value, "the value is null");
        return edit(key, slot -> slot.setIf(slot.holds(expected), value));
    }

    @Override
    public @Nullable V remove(Object key) {
        return replaceIfPresent(key, null);
    }

    @Override
    public boolean remove(Object key, Object expected) {
        return edit(key, slot -> slot.setIf(slot.holds(expected), null));
    }

    private @Nullable V replaceIfPresent(Object key, @Nullable V value) {
        return edit(key, slot -> {
                    slot.setIf(slot.exists(), value);
                    return slot.value();
                })
                .orElse(null);
    }

    /// Removes a key if it still has the bytes of a row, and returns whether it has done so.
    boolean removeRow(Selection.Row seen) {
        return selection.change(removalOf(seen));
    }

    private Function<Attempt, Boolean> removalOf(Selection.Row seen) {
        byte[] key = seen.key();
        Predicate<byte[]> isSame = SameBytes.as(seen.value());
        return attempt -> {
            Slot slot = new Slot(attempt, key);
            return slot.setIf(slot.matches(now -> isSame.test(now.value())), null);
        };
    }

    /// Removes a key without decoding its value, and returns whether it existed.
    boolean removeKey(Object key) {
        return selection.changeAtOnce(removalOf(layout.encodeKey(key)));
    }

    private Function<Attempt, Boolean> removalOf(byte[] key) {
        return attempt -> selection.span().contains(key) && attempt.delete(key);
    }

    /// Removes the rows that a function chooses, each only while it still has the chosen bytes.
    ///
    /// @param choice returns the row as it is after the function has run, or nothing to keep it
    boolean removeRows(Function<Selection.Row, Optional<Selection.Row>> choice) {
        return SharedCommits.of(selection, commits -> {
            for (Iterator<Selection.Row> rows = selection.rows(false, Long.MAX_VALUE); rows.hasNext(); ) {
                Selection.Row row = choice.apply(rows.next()).orElse(null);
                if (row == null) {
                    commits.flushIfDue();
                } else if (row.revision() == 0) {
                    commits.change(removalOf(row));
                } else {
                    commits.delete(row.key(), row.revision(), removalOf(row));
                }
            }
        });
    }

    /// Removes the keys that pass a test, whatever their values are by then.
    boolean removeKeysIf(Predicate<? super K> filter) {
        return SharedCommits.of(selection, commits -> {
            for (Iterator<Selection.Row> rows = selection.rows(true, Long.MAX_VALUE); rows.hasNext(); ) {
                byte[] key = rows.next().key();
                if (filter.test(layout.decodeKey(key))) {
                    commits.delete(key, SharedCommits.ANY_REVISION, attempt -> {
                        attempt.write(new Write.Delete(key));
                        return true;
                    });
                } else {
                    commits.flushIfDue();
                }
            }
        });
    }

    boolean removeKeys(Collection<?> keys) {
        return SharedCommits.of(selection, commits -> {
            for (Object each : keys) {
                if (each != null) {
                    byte[] key = layout.encodeKey(each);
                    selection.requireWritable();
                    if (selection.span().contains(key)) {
                        commits.delete(key, SharedCommits.ANY_REVISION, removalOf(key));
                    }
                }
            }
        });
    }

    boolean removeEntries(Collection<?> entries) {
        return SharedCommits.of(selection, commits -> {
            for (Object each : entries) {
                if (each instanceof Entry<?, ?> entry && entry.getKey() != null) {
                    byte[] key = layout.encodeKey(entry.getKey());
                    Object expected = entry.getValue();
                    commits.change(attempt -> {
                        Slot slot = new Slot(attempt, key);
                        return slot.setIf(slot.holds(expected), null);
                    });
                }
            }
        });
    }

    @Override
    public @Nullable V compute(K key, BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function) {
        return edit(key, slot -> slot.set(function.apply(key, slot.value().orElse(null))))
                .orElse(null);
    }

    @Override
    public @Nullable V computeIfAbsent(K key, Function<? super K, ? extends @Nullable V> function) {
        requireNonNull(function);
        selection.requireWritable();
        V found = get(key); // Readers of a cached value need not take turns.
        return found != null
                ? found
                : edit(key, slot -> slot.exists() ? slot.value() : slot.set(function.apply(key)))
                        .orElse(null);
    }

    @Override
    public @Nullable V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends @Nullable V> function) {
        requireNonNull(function);
        return edit(key, slot -> slot.value().flatMap(old -> slot.set(function.apply(key, old))))
                .orElse(null);
    }

    @Override
    public @Nullable V merge(K key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function) {
        requireNonNull(value, "the value is null");
        requireNonNull(function);
        return edit(
                        key,
                        slot -> slot.set(
                                slot.exists() ? function.apply(slot.value().orElseThrow(), value) : value))
                .orElse(null);
    }

    @Override
    public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
        requireNonNull(function);
        SharedCommits.of(selection, commits -> {
            for (K key : keySet()) {
                byte[] stored = layout.encodeKey(key);
                commits.change(attempt -> {
                    Slot slot = new Slot(attempt, stored);
                    return slot.value()
                            .flatMap(old -> slot.set(requireNonNull(function.apply(key, old), "the value is null")))
                            .isPresent();
                });
            }
        });
    }

    @Override
    public void clear() {
        selection.clear();
    }

    private <T> T edit(Object key, Function<Slot, T> function) {
        byte[] stored = layout.encodeKey(key);
        return selection.change(attempt -> function.apply(new Slot(attempt, stored)));
    }

    /// A key that an attempt has read in order to change it. Confined to the attempt's thread.
    private final class Slot {
        private final Attempt attempt;
        private final byte[] key;
        private final Optional<KeyValue> old;
        private final @Nullable Write buffered;

        Slot(Attempt attempt, byte[] key) {
            this.attempt = attempt;
            this.key = key;
            this.old = selection.span().contains(key) ? attempt.getForUpdate(key) : Optional.empty();
            this.buffered = attempt.writes().get(key);
        }

        boolean exists() {
            return old.isPresent();
        }

        /// Returns the value before the change.
        Optional<V> value() {
            return old.map(pair -> layout.decodeValue(key, pair.value().bytes()));
        }

        boolean holds(Object expected) {
            return matches(layout.holding(expected));
        }

        boolean matches(Predicate<Selection.Row> test) {
            return old.map(pair -> Selection.Row.of(pair, false)).filter(test).isPresent();
        }

        boolean setIf(boolean condition, @Nullable V value) {
            if (condition) {
                set(value);
            }
            return condition;
        }

        /// Stores a value with the lease of the old one, and returns it. Null removes the key.
        Optional<V> set(@Nullable V value) {
            if (!Objects.equals(buffered, attempt.writes().get(key))) {
                throw new IllegalStateException(
                        "the function that computes " + layout.shown(key) + " has itself changed that key");
            } else if (value != null) {
                attempt.replace(inRange(key), old, layout.encodeValue(value));
            } else if (exists()) {
                attempt.write(new Write.Delete(key));
            }
            return Optional.ofNullable(value);
        }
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
        PointInTime found = selection.port().store().findRevision(time);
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
        return new MapHistory<>(layout, selection).of(key);
    }

    @Override
    public Stream<LogEntry> log() {
        return new MapHistory<>(layout, selection).log();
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
        return new MapHistory<>(layout, selection).diff(DiffQuery.between(selection.keys(), from, to));
    }

    @Override
    public Stream<Difference<K, V>> diff(LogEntry change) {
        return new MapHistory<>(layout, selection).diff(DiffQuery.ofChange(selection.keys(), change.change()));
    }

    @Override
    public MapWatch<K, V> watch() {
        return new MapHistory<>(layout, selection).watch(UnaryOperator.identity());
    }

    @Override
    public MapWatch<K, V> watch(String position) {
        return new MapHistory<>(layout, selection.at(0)).watch(query -> query.after(position));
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
}

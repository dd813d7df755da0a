package dev.longboat.optimistic;

import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The keys, values and entries of a map as collections. What is removed for its value is removed
/// only while it still has that value. Immutable.
final class MapViews<K, V> {
    /// A stream must not rely on a size, because others may write meanwhile.
    private static final int TRAITS = Spliterator.CONCURRENT | Spliterator.ORDERED | Spliterator.NONNULL;

    private final PrefixMap<K, V> map;
    private final MapLayout<K, V> layout;
    private final Selection selection;
    private final BulkChanges<K, V> bulk;

    MapViews(PrefixMap<K, V> map, MapLayout<K, V> layout, Selection selection) {
        this.map = map;
        this.layout = layout;
        this.selection = selection;
        this.bulk = new BulkChanges<>(layout, selection);
    }

    /// Returns the test whether a collection has an element that is equal, or has the same bytes.
    @SuppressWarnings("unchecked") // An element of another type fails in its codec.
    private static <E> Predicate<E> among(Collection<?> elements, Function<E, ?> encoder) {
        Set<Object> encoded = new HashSet<>();
        for (Object element : elements) {
            try {
                encoded.add(encoder.apply((E) element));
            } catch (ClassCastException | NullPointerException | IllegalArgumentException e) {
                // The map cannot hold it.
            }
        }
        return stored -> encoded.contains(encoder.apply(stored)) || elements.contains(stored);
    }

    private ByteBuffer keyBytes(K key) {
        return ByteBuffer.wrap(layout.encodeKey(key));
    }

    private ByteBuffer valueBytes(V value) {
        return ByteBuffer.wrap(layout.encodeValue(value));
    }

    /// Whether two readings of a row differ. `retainAll` cannot tell if it is wanted, so it stays.
    private boolean varies(Selection.Row row) {
        return !layout.isSame(layout.value(row), layout.value(row));
    }

    private boolean removeRows(Predicate<Selection.Row> filter) {
        return bulk.removeRows(row -> Optional.of(row).filter(filter));
    }

    abstract class SetView<E> extends AbstractSet<E> {
        @Override
        public int size() {
            return map.size();
        }

        @Override
        public boolean isEmpty() {
            return map.isEmpty();
        }

        @Override
        public void clear() {
            map.clear();
        }

        @Override
        public Spliterator<E> spliterator() {
            return Spliterators.spliteratorUnknownSize(iterator(), TRAITS | Spliterator.DISTINCT);
        }
    }

    final class Keys extends SetView<K> {
        @Override
        public boolean removeAll(Collection<?> unwanted) {
            return bulk.removeKeys(unwanted);
        }

        @Override
        public boolean removeIf(Predicate<? super K> filter) {
            return bulk.removeKeysIf(requireNonNull(filter));
        }

        @Override
        public boolean retainAll(Collection<?> wanted) {
            return removeIf(Predicate.not(among(wanted, MapViews.this::keyBytes)));
        }

        @Override
        public Iterator<K> iterator() {
            return new Walk<>(true, row -> layout.decodeKey(row.key()));
        }

        @Override
        public boolean contains(Object key) {
            return map.containsKey(key);
        }

        @Override
        public boolean containsAll(Collection<?> keys) {
            return selection.lookUp(keys.iterator(), layout::encodeKey, (key, found) -> found.isPresent());
        }

        @Override
        public boolean remove(Object key) {
            return bulk.removeKey(key);
        }
    }

    final class Entries extends SetView<Map.Entry<K, V>> {
        @Override
        public boolean removeAll(Collection<?> unwanted) {
            return bulk.removeEntries(unwanted);
        }

        @Override
        public boolean retainAll(Collection<?> wanted) {
            Predicate<Map.Entry<K, V>> isEqual =
                    among(wanted, entry -> List.of(keyBytes(entry.getKey()), valueBytes(entry.getValue())));
            Set<Object> keys = new HashSet<>();
            for (Object each : wanted) {
                if (each instanceof Map.Entry<?, ?> entry) {
                    keys.add(entry.getKey());
                }
            }
            Predicate<K> hasKey = among(keys, MapViews.this::keyBytes);
            return removeRows(row -> {
                K key = layout.decodeKey(row.key());
                return !isEqual.test(Map.entry(key, layout.value(row))) && !(hasKey.test(key) && varies(row));
            });
        }

        @Override
        public Iterator<Map.Entry<K, V>> iterator() {
            return new Walk<>(false, WritableEntry::new);
        }

        @Override
        public boolean contains(Object other) {
            if (other instanceof Map.Entry<?, ?> entry && entry.getKey() != null) {
                byte[] key = layout.encodeKey(entry.getKey());
                byte[] stored = selection.get(key);
                return stored != null && layout.holding(entry.getValue()).test(new Selection.Row(key, stored));
            }
            return false;
        }

        @Override
        public boolean containsAll(Collection<?> others) {
            List<Map.Entry<?, ?>> entries = new ArrayList<>();
            for (Object other : others) {
                if (!(other instanceof Map.Entry<?, ?> entry) || entry.getKey() == null) {
                    return false;
                }
                entries.add(entry);
            }
            return selection.<Map.Entry<?, ?>>lookUp(
                    entries.iterator(),
                    entry -> layout.encodeKey(entry.getKey()),
                    (entry, found) -> found.map(pair -> Selection.Row.of(pair, false))
                            .filter(layout.holding(entry.getValue()))
                            .isPresent());
        }

        @Override
        public boolean remove(Object other) {
            return other instanceof Map.Entry<?, ?> entry
                    && entry.getKey() != null
                    && map.remove(entry.getKey(), entry.getValue());
        }

        @Override
        public boolean removeIf(Predicate<? super Map.Entry<K, V>> filter) {
            requireNonNull(filter);
            return bulk.removeRows(row -> {
                WritableEntry entry = new WritableEntry(row);
                return filter.test(entry) ? Optional.of(entry.row) : Optional.empty();
            });
        }
    }

    final class Values extends AbstractCollection<V> {
        private final Entries entries = new Entries();

        @Override
        public Iterator<V> iterator() {
            return new Walk<>(false, layout::value);
        }

        @Override
        public Spliterator<V> spliterator() {
            return Spliterators.spliteratorUnknownSize(iterator(), TRAITS);
        }

        @Override
        public int size() {
            return map.size();
        }

        @Override
        public boolean isEmpty() {
            return map.isEmpty();
        }

        @Override
        public boolean contains(Object value) {
            return map.containsValue(value);
        }

        @Override
        public boolean containsAll(Collection<?> values) {
            List<@Nullable Object> missing = new ArrayList<>(values);
            for (Iterator<V> stored = iterator(); !missing.isEmpty() && stored.hasNext(); ) {
                V value = stored.next();
                missing.removeIf(wanted -> layout.isSame(value, wanted));
            }
            return missing.isEmpty();
        }

        @Override
        public boolean remove(Object value) {
            return selection.stream().filter(layout.holding(value)).anyMatch(bulk::removeRow);
        }

        @Override
        public boolean removeIf(Predicate<? super V> filter) {
            requireNonNull(filter);
            return entries.removeIf(entry -> filter.test(entry.getValue()));
        }

        @Override
        public boolean removeAll(Collection<?> unwanted) {
            return removeRows(holdingAny(unwanted));
        }

        @Override
        public boolean retainAll(Collection<?> wanted) {
            return removeRows(holdingAny(wanted)
                    .or(row -> !wanted.isEmpty() && varies(row))
                    .negate());
        }

        private Predicate<Selection.Row> holdingAny(Collection<?> values) {
            Predicate<V> isEqual = among(values, MapViews.this::valueBytes);
            return row -> isEqual.test(layout.value(row));
        }

        @Override
        public void clear() {
            map.clear();
        }
    }

    @SuppressWarnings("serial") // Like its map, it cannot be serialized.
    private final class WritableEntry extends AbstractMap.SimpleEntry<K, V> {
        private Selection.Row row;

        WritableEntry(Selection.Row row) {
            super(layout.decodeKey(row.key()), layout.value(row));
            this.row = row;
        }

        @Override
        public V setValue(V value) {
            map.replace(getKey(), value);
            row = new Selection.Row(row.key(), layout.encodeValue(value));
            return super.setValue(value);
        }
    }

    /// Decodes rows as they are taken. Confined to one thread.
    private final class Walk<E> implements Iterator<E> {
        private final Iterator<Selection.Row> rows;
        private final Function<Selection.Row, E> decoder;
        private byte @Nullable [] removable;

        Walk(boolean keysOnly, Function<Selection.Row, E> decoder) {
            this.rows = selection.rows(keysOnly, Long.MAX_VALUE);
            this.decoder = decoder;
        }

        @Override
        public boolean hasNext() {
            return rows.hasNext();
        }

        @Override
        public E next() {
            Selection.Row row = rows.next();
            removable = row.key();
            return decoder.apply(row);
        }

        @Override
        public void remove() {
            selection.requireWritable();
            if (removable == null) {
                throw new IllegalStateException("remove must follow next");
            }
            selection.write(List.of(new Write.Delete(removable)));
            removable = null;
        }
    }
}

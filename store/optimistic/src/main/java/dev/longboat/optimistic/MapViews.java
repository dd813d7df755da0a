package dev.longboat.optimistic;

import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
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

    private final PrefixMap<?, K, V> map;
    private final MapLayout<K, V> layout;
    private final Selection<?> selection;

    MapViews(PrefixMap<?, K, V> map, MapLayout<K, V> layout, Selection<?> selection) {
        this.map = map;
        this.layout = layout;
        this.selection = selection;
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

    abstract class SetView<E> extends AbstractSet<E> {
        /// Returns an object that is equal for elements with the same bytes.
        abstract Object encoded(E element);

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
        public boolean removeAll(Collection<?> unwanted) {
            boolean changed = false;
            for (Object each : unwanted) {
                changed |= each != null && remove(each);
            }
            return changed;
        }

        @Override
        public boolean retainAll(Collection<?> wanted) {
            return removeIf(Predicate.not(among(wanted, this::encoded)));
        }

        @Override
        public Spliterator<E> spliterator() {
            return Spliterators.spliteratorUnknownSize(iterator(), TRAITS | Spliterator.DISTINCT);
        }
    }

    final class Keys extends SetView<K> {
        @Override
        Object encoded(K key) {
            return keyBytes(key);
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
        public boolean remove(Object key) {
            return map.removeKey(key);
        }
    }

    final class Entries extends SetView<Map.Entry<K, V>> {
        @Override
        Object encoded(Map.Entry<K, V> entry) {
            return List.of(keyBytes(entry.getKey()), valueBytes(entry.getValue()));
        }

        @Override
        public Iterator<Map.Entry<K, V>> iterator() {
            return new Walk<>(false, WritableEntry::new);
        }

        @Override
        public boolean contains(Object other) {
            if (other instanceof Map.Entry<?, ?> entry && entry.getKey() != null) {
                V stored = map.get(entry.getKey());
                return stored != null && layout.isSame(stored, entry.getValue());
            }
            return false;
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
            boolean changed = false;
            for (Map.Entry<K, V> entry : this) {
                changed |= filter.test(entry) && remove(entry);
            }
            return changed;
        }
    }

    final class Values extends AbstractCollection<V> {
        private final Entries entries = new Entries();

        @Override
        public Iterator<V> iterator() {
            return new Walk<>(false, row -> new WritableEntry(row).getValue());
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
        public boolean remove(Object value) {
            return entries.stream()
                    .anyMatch(entry -> layout.isSame(entry.getValue(), value) && map.remove(entry.getKey(), value));
        }

        @Override
        public boolean removeIf(Predicate<? super V> filter) {
            requireNonNull(filter);
            return entries.removeIf(entry -> filter.test(entry.getValue()));
        }

        @Override
        public boolean removeAll(Collection<?> unwanted) {
            return removeIf(among(unwanted, MapViews.this::valueBytes));
        }

        @Override
        public boolean retainAll(Collection<?> wanted) {
            return removeIf(Predicate.not(among(wanted, MapViews.this::valueBytes)));
        }

        @Override
        public void clear() {
            map.clear();
        }
    }

    @SuppressWarnings("serial") // Like its map, it cannot be serialized.
    private final class WritableEntry extends AbstractMap.SimpleEntry<K, V> {
        WritableEntry(Selection.Row row) {
            super(layout.decodeKey(row.key()), layout.decodeValue(row.key(), row.value()));
        }

        @Override
        public V setValue(V value) {
            map.replace(getKey(), value);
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
            map.write(List.of(new Write.Delete(removable)));
            removable = null;
        }
    }
}

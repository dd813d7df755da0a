package dev.longboat.optimistic;

import dev.longboat.concurrent.MapCache;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import org.jspecify.annotations.Nullable;

/// One revision of a cache as a map. Immutable.
final class CachedEntries<K, V> extends AbstractMap<K, V> implements MapCache.Snapshot<K, V> {
    private final MapLayout<K, V> layout;
    private final EntryTree<Entry<K, V>> tree;
    private final boolean reverse;
    private final long revision;

    CachedEntries(MapLayout<K, V> layout, EntryTree<Entry<K, V>> tree, boolean reverse, long revision) {
        this.layout = layout;
        this.tree = tree;
        this.reverse = reverse;
        this.revision = revision;
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public @Nullable V get(Object key) {
        Entry<K, V> entry = tree.get(layout.encodeKey(key));
        return entry == null ? null : entry.getValue();
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<K, V>> iterator() {
                return tree.iterator(reverse);
            }

            @Override
            public Spliterator<Entry<K, V>> spliterator() {
                return Spliterators.spliterator(this, Spliterator.ORDERED | Spliterator.DISTINCT);
            }

            @Override
            public int size() {
                return tree.size();
            }
        };
    }
}

package dev.longboat.optimistic;

import dev.longboat.api.KeyValue;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A key of a map that an attempt has read in order to change it. Confined to the attempt's thread.
final class MapSlot<K, V> {
    final Attempt attempt;

    private final MapLayout<K, V> layout;
    private final Selection selection;
    private final byte[] key;
    private final Optional<KeyValue> old;
    private final @Nullable Write buffered;

    MapSlot(MapLayout<K, V> layout, Selection selection, Attempt attempt, byte[] key) {
        this.layout = layout;
        this.selection = selection;
        this.attempt = attempt;
        this.key = key;
        this.old = selection.span().contains(key) ? attempt.getForUpdate(key) : Optional.empty();
        this.buffered = attempt.writes().get(key);
    }

    /// Returns the put of an entry, whatever its key has now.
    static <K, V> Write.Put put(MapLayout<K, V> layout, Selection selection, K key, V value, long ttlMillis) {
        return new Write.Put(
                inRange(layout, selection, layout.encodeKey(key)), layout.encodeValue(value), 0, ttlMillis);
    }

    private static byte[] inRange(MapLayout<?, ?> layout, Selection selection, byte[] key) {
        if (!selection.span().contains(key)) {
            throw new IllegalArgumentException("the key " + layout.shown(key) + " is outside this view of the map");
        }
        return key;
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
            attempt.replace(inRange(layout, selection, key), old, layout.encodeValue(value));
        } else if (exists()) {
            attempt.write(new Write.Delete(key));
        }
        return Optional.ofNullable(value);
    }
}

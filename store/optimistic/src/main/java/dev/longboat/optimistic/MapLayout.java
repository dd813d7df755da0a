package dev.longboat.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.WatchEvent;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.StoreMap.Event;
import dev.longboat.concurrent.UndecodableEntryException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// How the entries of a map are stored: under its prefix, by its codecs. Immutable.
final class MapLayout<K, V> {
    private static final int KEY_BYTES_MAX = 65_535;

    private final String prefix;
    private final byte[] storedPrefix;
    private final int suffixBytesMax;
    private final Codec<K> keys;
    private final Codec<V> values;

    MapLayout(String prefix, byte[] storedPrefix, Codec<K> keys, Codec<V> values) {
        this.prefix = prefix;
        this.storedPrefix = storedPrefix;
        this.suffixBytesMax = KEY_BYTES_MAX - whole(storedPrefix).length;
        this.keys = requireNonNull(keys, "the codec of the keys is null");
        this.values = requireNonNull(values, "the codec of the values is null");
    }

    String prefix() {
        return prefix;
    }

    Codec<K> keys() {
        return keys;
    }

    /// Returns the layout of the keys that begin with some bytes, without those.
    <B> MapLayout<B, V> under(byte[] head, Codec<B> rest) {
        return new MapLayout<>(prefix + new String(head, UTF_8), stored(head), rest, values);
    }

    @SuppressWarnings("unchecked") // The codec throws the ClassCastException that Map allows.
    byte[] encodeKey(Object key) {
        return stored(keys.encode((K) requireNonNull(key, "the key is null")));
    }

    byte[] stored(byte[] suffix) {
        if (suffix.length > suffixBytesMax) {
            throw new IllegalArgumentException(
                    "a key of the map " + prefix + " has at most " + suffixBytesMax + " bytes, not " + suffix.length);
        }
        byte[] stored = Arrays.copyOf(storedPrefix, storedPrefix.length + suffix.length);
        System.arraycopy(suffix, 0, stored, storedPrefix.length, suffix.length);
        return stored;
    }

    boolean isEmptyKey(byte[] stored) {
        return stored.length == storedPrefix.length;
    }

    byte[] encodeValue(V value) {
        return requireNonNull(values.encode(requireNonNull(value, "the value is null")), "the codec has returned null");
    }

    K decodeKey(byte[] key) {
        return decode(keys, suffix(key), "the key ", key);
    }

    V decodeValue(byte[] key, byte[] value) {
        return decode(values, value, "the value of ", key);
    }

    V value(KeyValue pair) {
        return decodeValue(pair.key().stored(), pair.value().bytes());
    }

    V value(Selection.Row row) {
        return decodeValue(row.key(), row.value());
    }

    Map.Entry<K, V> entry(KeyValue pair) {
        return Map.entry(decodeKey(pair.key().stored()), value(pair));
    }

    Event<K, V> event(WatchEvent event) {
        return switch (event) {
            case WatchEvent.Put put -> put(put.revision(), put.now());
            case WatchEvent.Deleted end ->
                event(new KeyEvent.Deleted(end.key(), end.revision(), end.ordinal(), end.stampMs(), end.author()));
        };
    }

    Event<K, V> event(KeyEvent event) {
        return switch (event) {
            case KeyEvent.Put put -> put(put.revision(), put.pair());
            case KeyEvent.Deleted end ->
                new Event<>(
                        decodeKey(end.key().stored()),
                        Optional.empty(),
                        end.isExpiry(),
                        end.revision(),
                        Instant.ofEpochMilli(end.stampMs()),
                        end.author());
        };
    }

    private Event<K, V> put(long revision, KeyValue pair) {
        Map.Entry<K, V> entry = entry(pair);
        KeyVersion version = pair.version();
        Instant time = Instant.ofEpochMilli(version.stampMs());
        return new Event<>(entry.getKey(), Optional.of(entry.getValue()), false, revision, time, version.author());
    }

    /// Returns the test whether a stored value is the same as this one.
    Predicate<Selection.Row> holding(@Nullable Object given) {
        return row -> isSame(value(row), given);
    }

    /// Returns bytes that are the same as a value when they are stored; null if it knows none.
    @SuppressWarnings("unchecked") // A value of another type fails in its codec.
    byte @Nullable [] bytesHolding(@Nullable Object given) {
        try {
            byte[] bytes = values.encode((V) requireNonNull(given));
            return isSame(values.decode(bytes.clone()), given) ? bytes : null;
        } catch (RuntimeException e) {
            return null;
        }
    }

    /// Bytes are compared too, because a copy never equals its original if their class has no
    /// `equals`.
    @SuppressWarnings("unchecked") // The classes are equal.
    boolean isSame(V stored, @Nullable Object given) {
        return given != null
                && (stored.equals(given)
                        || (stored.getClass() == given.getClass()
                                && Arrays.equals(encodeValue(stored), encodeValue((V) given))));
    }

    /// Returns a key as messages show it.
    String shown(byte[] key) {
        return prefix + new String(suffix(key), UTF_8);
    }

    /// Returns a key as the store's own methods take it.
    static byte[] whole(byte[] key) {
        return Key.ofStored(key).bytes();
    }

    private byte[] suffix(byte[] key) {
        return Arrays.copyOfRange(key, storedPrefix.length, key.length);
    }

    private <T> T decode(Codec<T> codec, byte[] bytes, String what, byte[] key) {
        try {
            return requireNonNull(codec.decode(bytes), "the codec has returned null");
        } catch (RuntimeException e) {
            throw new UndecodableEntryException(
                    what + shown(key) + " does not fit the codec of the map " + prefix
                            + "; set and keySet().remove do not read a value",
                    whole(key),
                    bytes,
                    e);
        }
    }
}

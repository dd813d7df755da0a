package dev.longboat.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.longboat.api.KeyValue;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.UndecodableEntryException;
import java.util.Arrays;
import java.util.Map;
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
        this.suffixBytesMax = KEY_BYTES_MAX - prefix.getBytes(UTF_8).length;
        this.keys = requireNonNull(keys, "the codec of the keys is null");
        this.values = requireNonNull(values, "the codec of the values is null");
    }

    @SuppressWarnings("unchecked") // The codec throws the ClassCastException that Map allows.
    byte[] encodeKey(Object key) {
        byte[] suffix = keys.encode((K) requireNonNull(key, "the key is null"));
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

    Map.Entry<K, V> entry(KeyValue pair) {
        byte[] key = pair.key().stored();
        return Map.entry(decodeKey(key), decodeValue(key, pair.value().bytes()));
    }

    /// Returns the test whether a stored value is the same as this one.
    Predicate<Selection.Row> holding(@Nullable Object given) {
        return row -> isSame(decodeValue(row.key(), row.value()), given);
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
    byte[] whole(byte[] key) {
        return Arrays.copyOfRange(key, storedPrefix.length - prefix.getBytes(UTF_8).length, key.length);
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

package dev.longboat.client;

import java.util.List;
import java.util.Optional;

/// Selects keys, either by a prefix or between two keys. Immutable.
public sealed interface KeyRange {
    /// Selects the keys that start with `prefix`. An empty prefix selects every key.
    record Prefix(Key prefix) implements KeyRange {}

    /// Selects the keys from `from`, inclusive, up to `to`, exclusive. An empty `from` stands for
    /// the first key of the store, and an empty `to` for its end.
    record Between(Key from, Key to) implements KeyRange {
        /// Returns the key if the range selects exactly one, as [KeyRange#only] does.
        public Optional<Key> single() {
            return from.size() > 0 && to.equals(KeyBounds.successor(from)) ? Optional.of(from) : Optional.empty();
        }
    }

    /// Returns the parts of this selection that lie outside some prefixes, in order. If it touches
    /// none of them, it is itself the only part.
    default List<KeyRange> without(List<Key> prefixes) {
        List<KeyRange> parts = List.of(this);
        for (Key prefix : prefixes) {
            parts = parts.stream()
                    .flatMap(part -> KeyBounds.without(part, prefix).stream())
                    .toList();
        }
        return parts;
    }

    /// Selects a single key.
    static KeyRange only(Key key) {
        return new Between(key, KeyBounds.successor(key));
    }

    /// Selects the keys that start with `prefix`.
    static KeyRange prefix(String prefix) {
        return new Prefix(Key.of(prefix));
    }

    /// Selects the keys from `from`, inclusive, up to `to`, exclusive.
    static KeyRange between(String from, String to) {
        return new Between(Key.of(from), Key.of(to));
    }
}

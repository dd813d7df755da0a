package dev.longboat.engine.internal.txn;

import dev.longboat.api.Key;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The new states of the keys that some transactions change. Most transactions name single keys,
/// so the states are in a hash table until a range needs their order. Confined to the store-journal
/// thread.
final class KeyStates {
    private Map<Key, KeyState> states = new HashMap<>();

    /// Makes room for about this many states, unless there are some already.
    void expect(int count) {
        if (states.isEmpty()) {
            states = HashMap.newHashMap(count);
        }
    }

    @Nullable
    KeyState get(Key key) {
        return states.get(key);
    }

    boolean containsKey(Key key) {
        return states.containsKey(key);
    }

    void put(Key key, KeyState state) {
        states.put(key, state);
    }

    /// Adds the states of a later transaction, which are not changed any more. They may be taken
    /// over without a copy.
    void addAll(KeyStates later) {
        if (states.isEmpty()) {
            states = later.states;
        } else {
            states.putAll(later.states);
        }
    }

    NavigableMap<Key, KeyState> sorted() {
        NavigableMap<Key, KeyState> sorted =
                states instanceof NavigableMap<Key, KeyState> already ? already : new TreeMap<>(states);
        states = sorted;
        return sorted;
    }
}

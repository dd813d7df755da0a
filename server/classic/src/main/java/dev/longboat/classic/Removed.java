package dev.longboat.classic;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.RefusedException;
import java.util.Map;
import java.util.Optional;

/// The newest versions of some keys from before their removal. Their values stay readable until
/// this is closed. Immutable.
///
/// @param before the snapshot that keeps the values readable
/// @param found the pairs of the keys that existed, in the order in which the keys were named
/// @param bytes what is taken from the connection's budget until this is closed
record Removed(GuardedSnapshot before, Map<Key, KeyValue> found, ConnectionBudget connectionBudget, long bytes)
        implements AutoCloseable {
    /// The bytes that a pair takes on the heap, without its key and value.
    private static final int PAIR_BYTES = 256;

    /// Takes room for the pairs, and for the longest answer with one of them.
    ///
    /// @throws RefusedException when the connection's budget has no such room
    static Removed reserving(GuardedSnapshot before, Map<Key, KeyValue> found, ConnectionBudget connectionBudget) {
        long pairBytes = 0;
        long valueBytesMax = 0;
        for (KeyValue pair : found.values()) {
            pairBytes += PAIR_BYTES + pair.key().size();
            valueBytesMax = Math.max(valueBytesMax, pair.value().size());
        }
        if (!connectionBudget.tryTake(pairBytes + valueBytesMax)) {
            throw new RefusedException(
                    connectionBudget.refusalOfAnswer(pairBytes + valueBytesMax).notApplied());
        }
        return new Removed(before, found, connectionBudget, pairBytes + valueBytesMax);
    }

    /// Returns the newest version of a key, if the key existed.
    Optional<KeyValue> of(Key key) {
        return Optional.ofNullable(found.get(key));
    }

    @Override
    public void close() {
        connectionBudget.give(bytes);
        before.close();
    }
}

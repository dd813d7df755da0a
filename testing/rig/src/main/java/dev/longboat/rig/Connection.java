package dev.longboat.rig;

import dev.longboat.api.Value;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/// One client's connection to a store, over any protocol. Confined to one thread at a time.
///
/// A read that fails throws an unchecked exception of the library that the client uses.
public interface Connection extends Closeable {
    /// Returns how many operations may be under way at once and still happen in their order.
    default int window() {
        return 1;
    }

    /// Makes one change, or several that happen together or not at all. The future never fails.
    CompletableFuture<Answer> write(List<Change> changes);

    /// Reads the current value of a key. The future fails when the key cannot be read.
    CompletableFuture<Optional<Held>> read(String key);

    /// Reads a key as it was at `revision`. The future fails when the key cannot be read.
    default CompletableFuture<Optional<Held>> readPast(String key, long revision) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("this store keeps no past"));
    }

    /// Passes every pair whose key starts with `prefix` to `pairs`.
    default void scan(String prefix, BiConsumer<String, Value> pairs) {
        throw new UnsupportedOperationException("this store lists no pairs");
    }

    /// Returns the keys that start with `prefix`, in order.
    default List<String> keys(String prefix) {
        List<String> keys = new ArrayList<>();
        scan(prefix, (key, _) -> keys.add(key));
        return keys;
    }

    /// Returns the revision of the newest write; 0 where the store has no revisions.
    default long revision() {
        return 0;
    }

    /// Closes the connection. Operations under way have an answer before this returns.
    @Override
    void close();
}

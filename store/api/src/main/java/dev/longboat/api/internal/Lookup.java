package dev.longboat.api.internal;

import dev.longboat.api.KeyValue;
import java.util.concurrent.CompletableFuture;

/// The answer to a read that looks at memory alone. Immutable.
public sealed interface Lookup {
    /// The key exists, and its value is in memory.
    ///
    /// @param revision the revision at which this is so
    record Found(KeyValue pair, long revision) implements Lookup {}

    /// The key does not exist.
    ///
    /// @param revision the revision at which this is so
    record Absent(long revision) implements Lookup {}

    /// Memory alone does not give the answer. `Store.get` finds it, but may block.
    record OnDisk() implements Lookup {}

    /// The store is one of several replicas, and must first make sure that it has everything which
    /// was acknowledged. A store that is opened alone never answers this.
    ///
    /// @param later completes with one of the other cases, or fails with a `StoreException`
    record Unconfirmed(CompletableFuture<Lookup> later) implements Lookup {}
}

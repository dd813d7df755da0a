package dev.longboat.concurrent;

import java.time.Duration;
import java.util.Map;

/// A read-only copy of a [StoreMap] on the heap, which a thread keeps up to date until it is
/// closed. Each call sees one whole revision, and `entrySet`, `keySet` and `values` stay at theirs.
/// All readers share the values, so do not change them. Safe for concurrent use.
///
/// While the store is away, the cache shows the last revision that it has. It loads the map again
/// if the store has forgotten a change that it needs, or was restored or replaced.
///
/// If the cache cannot go on, every read throws the reason: the store or the cache is closed, the
/// user may no longer read the map, the store is damaged, or a codec refuses an entry.
///
/// Its reads are never part of a transaction. To decide on a write, read the map itself.
public interface MapCache<K, V> extends Map<K, V>, AutoCloseable {
    /// Returns the revision that the cache shows.
    long revision();

    /// Returns what the cache shows now, for several reads of one revision. This copies nothing.
    Snapshot<K, V> snapshot();

    /// Waits until the cache shows a revision or a later one, and returns false if the time runs
    /// out first. To see your own writes, pass [StoreMap#revision] after them. This asks the store,
    /// because one that has been replaced uses the same numbers again.
    boolean awaitRevision(long revision, Duration timeout) throws InterruptedException;

    @Override
    void close();

    /// The entries of one revision, in the order of their map. Immutable.
    interface Snapshot<K, V> extends Map<K, V> {
        /// Returns the revision of the store at which the map had these entries.
        long revision();
    }
}

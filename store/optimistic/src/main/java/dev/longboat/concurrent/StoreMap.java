package dev.longboat.concurrent;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;

/// The keys of a prefix as a map, in the order of their bytes. It is also a queue, whose head is
/// its first key. It caches nothing, and takes no `null`. Safe for concurrent use.
///
/// - **Each change of a key is atomic across processes,** and durable when it returns. The function
///   of `compute`, `merge` and their kin may run several times. These and `replace` keep a key's
///   time to live; `put` and `set` replace it.
/// - **Inside `transact` or [TypedStore#atomically],** the map reads and writes through the
///   transaction of the calling thread. So it does inside the function of `compute`.
/// - **A call that changes many keys shares its commits.** Outside a transaction, `putAll`,
///   `clear`, `replaceAll`, and `removeIf`, `removeAll` and `retainAll` of the views commit in
///   batches, whose keys share a revision. A callback sees the call's earlier changes, and these
///   stay if it throws. Other threads see each batch when it is committed.
/// - **Iterators read in pages and need no closing.** Each page shows the store as it is then;
///   iterate a [#snapshot] to see one moment. `size` counts the keys at each call.
/// - **Values are copies.** To store a change of one, put it again. Two values are the same if
///   they are equal or have the same bytes. If the codec fills a missing field with the time or a
///   random id, two readings differ. Then use `compute` and `removeIf`, which compare no values,
///   and not `replace(key, old, value)` or `retainAll`.
///
/// A stored key or value that its codec refuses causes an [UndecodableEntryException].
public interface StoreMap<K, V> extends ConcurrentMap<K, V> {
    /// Like `put`, but does not read the old value, so it is faster and has no conflicts.
    void set(K key, V value);

    /// Like [#set(Object, Object)], for a key that is deleted when the store has run for `ttl`.
    /// The time for which the store is closed does not count.
    void set(K key, V value, Duration ttl);

    /// Returns the first entry; empty if there is none.
    Optional<Entry<K, V>> first();

    /// Removes the first entry and returns it; empty if there is none. No two callers get the same.
    Optional<Entry<K, V>> takeFirst();

    /// Like [#takeFirst()], but waits up to `timeout` for an entry, without polling.
    ///
    /// @throws InterruptedException only if nothing was taken
    /// @throws IllegalStateException inside a transaction, which cannot see later entries
    default Optional<Entry<K, V>> takeFirst(Duration timeout) throws InterruptedException {
        return takeFirst(timeout, entry -> {});
    }

    /// Like [#takeFirst(Duration)], and runs an action in the transaction that removes the entry.
    /// What it writes to maps happens exactly once for each entry, although it may run several
    /// times. If it throws, the entry stays.
    Optional<Entry<K, V>> takeFirst(Duration timeout, Consumer<? super Entry<K, V>> action) throws InterruptedException;

    /// Returns a view of this key and the greater ones. It refuses to store others.
    StoreMap<K, V> from(K key);

    /// Returns a view of the keys that are less than this one. It refuses to store others.
    StoreMap<K, V> below(K key);

    /// Returns a view of the keys whose bytes begin with those of this one. It refuses to store
    /// others. If the key has no bytes, it refuses `clear()`, and so does a view of [#from].
    StoreMap<K, V> startingWith(K key);

    /// Returns a view in the opposite order.
    StoreMap<K, V> reversed();

    /// Returns a read-only view of the map at a revision. It needs no closing, because it keeps
    /// nothing alive: its reads fail once the store has forgotten what they need.
    StoreMap<K, V> asOf(long revision);

    /// Like [#asOf(long)], with every commit up to and in the millisecond of a time. If the store
    /// knows that time only coarsely, the view is of an earlier one, which [#time] names.
    StoreMap<K, V> asOf(Instant time);

    /// Returns the time that a view from [#asOf(Instant)] shows; empty for any other map.
    Optional<Instant> time();

    /// Like [#asOf(long)], for what is committed now.
    StoreMap<K, V> snapshot();
}

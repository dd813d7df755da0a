package dev.longboat.concurrent;

import dev.longboat.api.LogEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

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
///   batches, which form one change. A callback sees the call's earlier writes, and these stay if
///   it throws. Other threads see each batch when it is committed.
/// - **Iterators read in pages and need no closing.** Each page shows the store as it is then;
///   iterate a [#snapshot] to see one moment. `size` counts the keys at each call.
/// - **Values are copies.** To store a change of one, put it again. Two values are the same if
///   they are equal or have the same bytes. If the codec fills a missing field with the time or a
///   random id, two readings differ. Then use `compute` and `removeIf`, which compare no values,
///   and not `replace(key, old, value)` or `retainAll`.
///
/// A stored key or value that its codec refuses causes an [UndecodableEntryException]. If `put`,
/// `replace` or `remove` has written by then, a second revision brings the value back.
public interface StoreMap<K, V> extends ConcurrentMap<K, V> {
    /// Like `put`, but does not fetch the old value. So it is faster, and inside a transaction it
    /// causes no conflict.
    void set(K key, V value);

    /// Like [#set(Object, Object)], for a key that is deleted after `ttl`.
    void set(K key, V value, Duration ttl);

    /// Like [#set(Object, Object, Duration)] unless the key exists. Returns whether it has stored.
    boolean putIfAbsent(K key, V value, Duration ttl);

    /// Starts the time to live of a key again, as [TypedStore#renew(String)] does.
    ///
    /// @return the time to live; empty if the key does not exist, has none, or is about to end
    Optional<Duration> renew(K key);

    /// Returns the time that a key has left; empty if it does not exist, or has no time to live.
    Optional<Duration> ttl(K key);

    /// Returns the first entry; empty if there is none.
    Optional<Entry<K, V>> first();

    /// Returns a page: the first entries, all of one revision. It is shorter than `limit` only if
    /// there are no more. For the next page, call this on the view [#after] its last key.
    List<Entry<K, V>> first(int limit);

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

    /// Returns a view of the keys that follow this one in the order of this map: the greater ones,
    /// or the lesser ones if it is [#reversed]. It refuses to store others.
    StoreMap<K, V> after(K key);

    /// Returns a view of the keys that are less than this one. It refuses to store others.
    StoreMap<K, V> below(K key);

    /// Returns a view of the keys whose bytes begin with those of this one. It refuses to store
    /// others. If the key has no bytes, it refuses `clear()`, and so do [#from] and [#after].
    StoreMap<K, V> startingWith(K key);

    /// Returns a view of the pairs that have one first part, with the second parts as its keys.
    ///
    /// @throws IllegalArgumentException if the codec of the keys is not from [Codec#pair]
    static <A, B, V> StoreMap<B, V> row(StoreMap<Entry<A, B>, V> pairs, A first) {
        if (!(pairs.keyCodec() instanceof PairCodec<A, B> codec)) {
            throw new IllegalArgumentException("only a map whose keys have a Codec.pair has rows");
        }
        Objects.requireNonNull(first, "the first part is null");
        return pairs.under(codec.head(first).toByteArray(), codec.second());
    }

    /// Returns the codec of the keys.
    ///
    /// @hidden
    Codec<K> keyCodec();

    /// Returns a view of the keys that begin with some bytes, with the rest as its keys.
    ///
    /// @hidden
    <B> StoreMap<B, V> under(byte[] head, Codec<B> rest);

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

    /// Returns the revision of the store that this map shows: that of a view of the past, or else
    /// [TypedStore#revision].
    long revision();

    /// Returns the puts and deletes of a key up to [#revision], newest first. The stream reads
    /// pages as it goes, and needs no closing.
    Stream<Event<K, V>> history(K key);

    /// Returns the changes of this map up to [#revision], newest first, with their messages. The
    /// stream reads pages as it goes, and needs no closing. It is refused inside a transaction.
    Stream<LogEntry> log();

    /// Like [#log()], for one key.
    Stream<LogEntry> log(K key);

    /// Returns the keys whose values differ between two revisions, in ascending order. The stream
    /// is read as that of [#log()] is.
    Stream<Difference<K, V>> diff(long from, long to);

    /// Like [#diff(long, long)], for what one change did, without what others wrote meanwhile.
    Stream<Difference<K, V>> diff(LogEntry change);

    /// Watches the changes after [#revision]. So the watch of a [#snapshot] reports exactly what
    /// that lacks. The caller must close it. It is refused inside a transaction.
    MapWatch<K, V> watch();

    /// Like [#watch()], for the changes after a [MapWatch#position].
    MapWatch<K, V> watch(String position);

    /// Loads all entries into a cache that follows this map. The caller must close it. It is
    /// refused inside a transaction, and by a view of the past.
    MapCache<K, V> cache();

    /// What a revision did to a key. Immutable.
    ///
    /// @param value the new value; empty if the key has ended
    /// @param isExpiry whether the key has ended because its time to live or its lease ran out
    /// @param author the user who did it; empty if it is not known
    record Event<K, V>(K key, Optional<V> value, boolean isExpiry, long revision, Instant time, String author) {}

    /// A key that has other values at two moments. Immutable.
    ///
    /// @param before empty if the key was added
    /// @param after empty if the key was deleted
    record Difference<K, V>(K key, Optional<V> before, Optional<V> after) {}
}

package dev.longboat.concurrent;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/// What an embedded `Store` and a `LongboatClient` have in common. A service that takes this type
/// runs on either. Safe for concurrent use.
///
/// ```java
/// StoreMap<String, Long> stock = store.map("stock/", Codec.TEXT, Codec.DECIMAL);
/// stock.merge("oars", 12L, Long::sum);
/// ```
///
/// A failure of the store is unchecked: a `StoreException` of the engine, or a `LongboatException`
/// of the client.
public interface TypedStore {
    /// Returns a map of all keys that begin with a prefix. This reads and writes nothing.
    ///
    /// @param prefix such as `user/`; it should not be the beginning of another map's prefix
    /// @throws IllegalArgumentException if the prefix is empty, or ends with a letter or digit
    <K, V> StoreMap<K, V> map(String prefix, Codec<K> keys, Codec<V> values);

    /// Returns a work queue. This reads and writes nothing.
    ///
    /// @param name the prefix of its keys, such as `mail/`; a missing last `/` is added
    <T> JobQueue<T> queue(String name, Codec<T> jobs);

    /// Sets whether this object refuses two mistakes from now on, for all threads, and returns it.
    /// Otherwise it logs a warning, once for each place in the program.
    ///
    /// - A write that bypasses the transaction which its thread is running throws an
    ///   `IllegalStateException` before it is sent, also from a method that returns a future.
    /// - A map, queue or lock whose keys overlap those of another one of this object throws an
    ///   `IllegalArgumentException`. The same map or queue may be asked for again.
    TypedStore strict(boolean refuses);

    /// Runs a function as one serializable transaction, and returns its result. It is `transact`
    /// for code that uses only maps: all that the calling thread does with the maps of this store
    /// is part of the transaction.
    ///
    /// After a conflict the function runs again, so it should have no other effects. If it throws,
    /// its writes are dropped. Inside another transaction, it becomes a part of that. A `transact`
    /// or a plain write inside it does not: each commits by itself, and the former cannot use maps.
    /// See [#strict].
    ///
    /// In Kotlin, name the type of the result, as in `atomically<Long> { … }`. Otherwise Kotlin
    /// chooses the overload without a result. The same holds for `transact`.
    <T> T atomically(Supplier<T> function);

    /// Like [#atomically(Supplier)], for a block that returns nothing.
    default void atomically(Runnable block) {
        atomically(() -> {
            block.run();
            return true;
        });
    }

    /// Takes a lock, and waits for it without a limit. The caller must close it.
    ///
    /// @param name the key of the lock, as for `lbclient lock`; not that of the guarded data
    /// @throws IllegalStateException inside a transaction, or if this thread has taken the lock and
    ///     so would wait for itself, or if the key exists without a lease
    FencedLock lock(String name) throws InterruptedException;

    /// Takes a lock; empty if somebody else still has it after `timeout`, which may be zero.
    default Optional<FencedLock> tryLock(String name, Duration timeout) throws InterruptedException {
        return tryLock(name, timeout, FencedLock.TTL_DEFAULT);
    }

    /// Like [#tryLock(String, Duration)], with another time to live.
    ///
    /// @param ttl how long the lock stays if this process dies or loses the store
    default Optional<FencedLock> tryLock(String name, Duration timeout, Duration ttl) throws InterruptedException {
        return tryLock(Codec.TEXT.encode(name), timeout, ttl);
    }

    /// Like [#tryLock(String, Duration, Duration)], for a key that is not text.
    Optional<FencedLock> tryLock(byte[] name, Duration timeout, Duration ttl) throws InterruptedException;
}

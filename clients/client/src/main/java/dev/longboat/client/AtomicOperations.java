package dev.longboat.client;

import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.optimistic.Structures;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Transactions as functions, counters, queues and keys that expire. An embedded store has the same
/// methods. Each blocks until its change is durable. Safe for concurrent use.
///
/// Those that read and write run in [#transact(TransactionFunction)], and fail as that does.
public sealed interface AtomicOperations extends TypedStore permits LongboatClient {
    /// Runs a function as one serializable transaction, and returns its result.
    ///
    /// ```java
    /// long left = store.transact(tx -> {
    ///     tx.increment("account/bob", 30);
    ///     return tx.increment("account/ada", -30);
    /// });
    /// ```
    ///
    /// If a key or a range that the function has read changes before the commit, the function runs
    /// again. So it should have no effects except through `tx` and maps. If it throws, nothing
    /// is written. It never runs again after a commit whose outcome is unknown: the caller gets
    /// the [LongboatException.OutcomeUnknown].
    ///
    /// A function that writes may read 25,000 keys and ranges. It may write 10,000 keys, and its
    /// commit must fit into a request of 8 MiB. Reads are linearizable, whatever the [Freshness].
    ///
    /// @throws LongboatException.Conflict after 30 seconds of conflicts
    /// @throws LongboatException.Cancelled if it is interrupted while it waits
    /// @throws IllegalStateException if the function changes what it has read in run after run,
    ///     by writes that go past `tx`; those writes stay
    @SuppressWarnings({"overloads", "FunctionalInterfaceClash"}) // This form is the more specific.
    default <T> T transact(TransactionFunction<T> function) {
        return transactAndReport(function).result();
    }

    /// Like [#transact(TransactionFunction)], for a block that returns nothing.
    @SuppressWarnings({"overloads", "FunctionalInterfaceClash"}) // The other is the more specific.
    default void transact(Consumer<TransactionContext> block) {
        transactAndReport(tx -> {
            block.accept(tx);
            return tx;
        });
    }

    /// Like [#transact(TransactionFunction)], and also returns the revision of the changes.
    <T> Transacted<T> transactAndReport(TransactionFunction<T> function);

    /// Replaces a value by a function of it, and returns the new one. The key keeps its lease, and
    /// so expires when it would have.
    ///
    /// @param change gets the value, or nothing if the key does not exist; it may run several times
    default Value update(Key key, Function<Optional<Value>, Value> change) {
        return transact(tx -> tx.update(key, change));
    }

    /// Like [#update(Key, Function)], for text.
    ///
    /// @throws IllegalArgumentException if the stored value is not UTF-8
    default String update(String key, Function<Optional<String>, String> change) {
        return transact(tx -> tx.update(key, change));
    }

    /// Adds to a counter, and returns the sum. A counter is decimal text, and 0 while its key does
    /// not exist. The key keeps its lease.
    ///
    /// @throws IllegalArgumentException if the stored value is not such a number
    /// @throws ArithmeticException if the sum does not fit into a `long`
    default long increment(Key key, long delta) {
        return transact(tx -> tx.increment(key, delta));
    }

    /// Adds to a counter, as [#increment(Key, long)] does.
    default long increment(String key, long delta) {
        return increment(Key.of(key), delta);
    }

    /// Adds 1 to a counter, as [#increment(Key, long)] does.
    default long increment(String key) {
        return increment(key, 1);
    }

    /// Stores a value unless its key exists, and returns whether it has done so.
    default boolean putIfAbsent(Operation.Put put) {
        return transact(tx -> tx.putIfAbsent(put));
    }

    /// Stores a text unless its key exists, and returns whether it has done so.
    default boolean putIfAbsent(String key, String value) {
        return putIfAbsent(Operation.put(key, value));
    }

    /// Like [#putIfAbsent(String, String)], for a key that ends when the store has run for `ttl`.
    default boolean putIfAbsent(String key, String value, Duration ttl) {
        return transact(tx -> tx.putIfAbsent(key, value, ttl));
    }

    /// Deletes the first key of a range, and returns it with its value; empty if there is none. No
    /// two callers get the same version.
    default Optional<KeyValue> takeFirst(KeyRange keys) {
        return transact(tx -> tx.takeFirst(keys));
    }

    /// Like [#takeFirst(KeyRange)], for the keys that begin with a text.
    ///
    /// @throws IllegalArgumentException if the prefix is empty
    default Optional<KeyValue> takeFirst(String prefix) {
        return transact(tx -> tx.takeFirst(prefix));
    }

    /// Like [#takeFirst(String)], but waits up to `timeout` for a key, without polling.
    ///
    /// @throws InterruptedException only if nothing was taken
    /// @throws IllegalStateException inside a transaction, which cannot see later keys
    default Optional<KeyValue> takeFirst(String prefix, Duration timeout) throws InterruptedException {
        return structures().takeFirst(prefix, timeout);
    }

    /// Stores a value with the options of `put`, such as a lifetime.
    OperationResult.Put put(Operation.Put put);

    /// Stores a value that is deleted after `ttl`, unless the key is renewed or put again. Only
    /// the time for which the store runs counts, so the key outlives a long stop. To end something
    /// by the calendar, also keep its end in the value.
    default KeyVersion put(Key key, Value value, Duration ttl) {
        return put(Operation.put(key, value).living(Lifetime.of(ttl))).written();
    }

    /// Like [#put(Key, Value, Duration)], for text: it ends when the store has run for `ttl`.
    default KeyVersion put(String key, String value, Duration ttl) {
        return put(Key.of(key), Value.of(value), ttl);
    }

    /// Gives a key its whole time to live again, and so all keys that share its lease. This takes
    /// no revision.
    ///
    /// @return the time to live; empty if the key does not exist, has none, or is about to end, and
    ///     if the caller may not use its lease
    Optional<Duration> renew(Key key);

    /// Gives a key its whole time to live again, as [#renew(Key)] does.
    default Optional<Duration> renew(String key) {
        return renew(Key.of(key));
    }

    @Override
    default <K, V> StoreMap<K, V> map(String prefix, Codec<K> keys, Codec<V> values) {
        return structures().map(prefix, keys, values);
    }

    @Override
    default <T> JobQueue<T> queue(String name, Codec<T> jobs) {
        return structures().queue(name, jobs);
    }

    @Override
    default LongboatClient strict(boolean refuses) {
        structures().strict(refuses);
        return (LongboatClient) this;
    }

    @Override
    default <T> T atomically(Supplier<T> function) {
        return structures().atomically(function);
    }

    @Override
    default FencedLock lock(String name) throws InterruptedException {
        return structures().lock(name);
    }

    @Override
    default Optional<FencedLock> tryLock(byte[] name, Duration timeout, Duration ttl) throws InterruptedException {
        return structures().tryLock(name, timeout, ttl);
    }

    private Structures<KeyValue> structures() {
        return ((LongboatClient) this).structures;
    }
}

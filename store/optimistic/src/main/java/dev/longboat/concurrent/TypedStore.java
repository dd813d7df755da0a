package dev.longboat.concurrent;

import dev.longboat.api.Commit;
import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.KeptLease;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.Lifetime;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.PointInTime;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.StoreException;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.UnfinishedChangeException;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchQuery;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// All calls for data. A `Store` in a directory or in memory, a `LongboatClient` and a `Quorum`
/// implement it, so a service that takes this type runs on each. Safe for concurrent use.
///
/// ```java
/// store.put("greeting", "hello");
/// StoreMap<String, Long> stock = store.map("stock/", Codec.TEXT, Codec.DECIMAL);
/// stock.merge("oars", 12L, Long::sum);
/// ```
///
/// A write is durable when it returns, and every later read sees it. A failure of the store is a
/// [StoreException], whose `outcome()` says whether a write has happened. Text is stored as UTF-8.
///
/// **Transactions.** While a thread runs the function of [#transact(TransactionFunction)] or
/// [#atomically(Supplier)], its reads and writes through this store and its maps and queues are
/// part of that transaction. The result of such a write has no revision yet, and throws if asked
/// for one. Reads of the past and renewals stay outside, and work. A lock or a kept lease that is
/// closed after a write is released when the transaction ends. Calls that cannot be part of it
/// throw an `IllegalStateException`; their comments say so.
public interface TypedStore extends AutoCloseable {
    // Reads

    /// Returns the version of a key that a view sees; empty if there is none.
    Optional<KeyValue> get(Key key, View view);

    /// Returns the newest version of a key; empty if it does not exist.
    default Optional<KeyValue> get(Key key) {
        return get(key, View.NEWEST);
    }

    /// Like [#get(Key)], for a key that is text.
    default Optional<KeyValue> get(String key) {
        return get(Key.of(key));
    }

    /// Writes the value that a view sees to a stream, without holding it in memory as a whole.
    ///
    /// @return its version; empty if there is none, and nothing is written then
    /// @throws IOException if the sink fails
    Optional<KeyVersion> getStream(Key key, View view, OutputStream sink) throws IOException;

    /// Returns the pairs that a query selects. The caller must close the cursor.
    RangeCursor range(RangeQuery query);

    /// Like [#range], for the newest pairs whose keys begin with a text.
    default RangeCursor prefix(String prefix) {
        return range(RangeQuery.prefix(prefix));
    }

    /// Returns the number of keys that a query selects. The limit of the query is ignored.
    long count(RangeQuery query);

    // Writes

    /// Stores a value with the options of `put`, such as a lifetime.
    OperationResult.Put put(Operation.Put put);

    /// Stores a value of any length. The key loses any time to live.
    default KeyVersion put(Key key, Value value) {
        return put(Operation.put(key, value)).written();
    }

    /// Like [#put(Key, Value)]. The caller must not change the array any more.
    default KeyVersion put(Key key, byte[] value) {
        return put(key, Value.wrap(value));
    }

    /// Like [#put(Key, Value)], for text.
    default KeyVersion put(String key, String value) {
        return put(Operation.put(key, value)).written();
    }

    /// Stores a value that is deleted after `ttl`, unless the key is renewed or put again. The
    /// time runs on while the store is stopped.
    default KeyVersion put(Key key, Value value, Duration ttl) {
        return put(Operation.put(key, value).living(Lifetime.of(ttl))).written();
    }

    /// Like [#put(Key, Value, Duration)], for text.
    default KeyVersion put(String key, String value, Duration ttl) {
        return put(Key.of(key), Value.of(value), ttl);
    }

    /// Stores all that a stream returns, without holding it in memory as a whole. It is refused
    /// inside a transaction.
    ///
    /// @throws IOException if the source fails; nothing is stored then
    KeyVersion putStream(Key key, InputStream source) throws IOException;

    /// Stores different keys at one revision, or none of them. A server takes 10,000 keys and 8
    /// MiB.
    Commit putAll(List<Operation.Put> puts);

    /// Deletes a key, and returns whether it existed. Its history stays.
    boolean delete(Key key);

    /// Like [#delete(Key)], for a key that is text.
    default boolean delete(String key) {
        return delete(Key.of(key));
    }

    /// Deletes, purges or trims all keys of a range, however many there are. Each batch of keys has
    /// a revision of its own, and stays if a later one fails. The batches of a delete are one
    /// change. Inside a transaction, it only deletes.
    ///
    /// @return how many keys it has changed
    long sweep(KeyRange range, Sweep sweep);

    // Transactions

    /// Checks conditions, and runs one of two lists of operations at one revision. This takes one
    /// round trip, and never has to run again.
    Commit commit(Transaction transaction);

    /// Like [#commit], without waiting. It is refused inside a transaction.
    CompletableFuture<Commit> commitAsync(Transaction transaction);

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
    /// again. So it should have no effects except on this store. If it throws, nothing is written.
    /// It never runs again after a commit whose outcome is unknown. Inside another transaction it
    /// becomes a part of that, and an exception drops only its own writes.
    ///
    /// A function that writes may read 25,000 keys and ranges.
    ///
    /// @throws StoreException of the kind `CONFLICT` after 30 seconds of conflicts
    default <T> T transact(TransactionFunction<T> function) {
        return transactAndReport(function).result();
    }

    /// Like [#transact(TransactionFunction)], for a block that returns nothing.
    ///
    /// @param <B> keeps Kotlin from choosing this form, and so from dropping the result of a lambda
    default <B extends Consumer<TransactionContext>> void transact(B block) {
        transactAndReport(tx -> {
            block.accept(tx);
            return tx;
        });
    }

    /// Like [#transact(TransactionFunction)], and also returns the revision of the changes.
    <T> Transacted<T> transactAndReport(TransactionFunction<T> function);

    /// Like [#transact(TransactionFunction)], for a function that uses only the store and its maps.
    default <T> T atomically(Supplier<T> function) {
        return transactAndReport(tx -> function.get()).result();
    }

    /// Like [#atomically(Supplier)], for a block that returns nothing.
    ///
    /// @param none is left out. It keeps Kotlin from choosing this form, and so from dropping the
    ///     result of a lambda
    default void atomically(Runnable block, Void... none) {
        atomically(() -> {
            block.run();
            return true;
        });
    }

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
    /// not exist. The key keeps its lease. The store itself adds, so this takes one round trip, and
    /// any number of callers share a sync.
    ///
    /// @throws IllegalArgumentException if the stored value is not such a number
    /// @throws ArithmeticException if the sum does not fit into a `long`
    long increment(Key key, long delta);

    /// Like [#increment(Key, long)], for a key that is text.
    default long increment(String key, long delta) {
        return increment(Key.of(key), delta);
    }

    /// Adds 1 to a counter, as [#increment(Key, long)] does.
    default long increment(String key) {
        return increment(key, 1);
    }

    /// Stores a value unless its key exists, and returns whether it has done so.
    boolean putIfAbsent(Operation.Put put);

    /// Like [#putIfAbsent(Operation.Put)], for text.
    default boolean putIfAbsent(String key, String value) {
        return putIfAbsent(Operation.put(key, value));
    }

    /// Like [#putIfAbsent(String, String)], for a key that ends after `ttl`.
    default boolean putIfAbsent(String key, String value, Duration ttl) {
        return putIfAbsent(Operation.put(key, value).living(Lifetime.of(ttl)));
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

    /// Like [#takeFirst(String)], but waits up to `timeout` for a key, without polling. It is
    /// refused inside a transaction.
    ///
    /// @throws InterruptedException only if nothing was taken
    Optional<KeyValue> takeFirst(String prefix, Duration timeout) throws InterruptedException;

    // Leases

    /// Grants a lease, which ends with its keys unless it is renewed. It is refused inside a
    /// transaction, where a put with a time to live works.
    ///
    /// @param ttl 1 ms to [Lease#TTL_MILLIS_MAX]
    Lease grant(Duration ttl);

    /// Like [#grant], and renews the lease in the background until the caller closes it.
    ///
    /// @param ttl how long the lease lives if this process dies or loses the store
    KeptLease keepLease(Duration ttl);

    /// Gives a lease its whole time to live again. This takes no revision.
    ///
    /// @return the time to live; empty if there is no such lease, or if it is about to end
    Optional<Duration> renew(long lease);

    /// Like [#renew(long)], for the lease of a key, and so for all keys that share it.
    ///
    /// @return the time to live; empty if the key does not exist, has none, or is about to end
    Optional<Duration> renew(Key key);

    /// Like [#renew(Key)], for a key that is text.
    default Optional<Duration> renew(String key) {
        return renew(Key.of(key));
    }

    /// Returns the state of a lease; empty if there is no such lease.
    Optional<LeaseStatus> lease(long id);

    /// Ends a lease, and deletes its keys, up to 1,024 in one revision. It is refused inside a
    /// transaction.
    ///
    /// @return how many keys were deleted
    /// @throws StoreException of the kind `INVALID` if there is no such lease
    long revoke(long lease);

    // The past

    /// Returns the revision of the newest change; 1 for a new store. Inside a transaction, it is
    /// the revision that the transaction reads.
    long revision();

    /// Returns the revision that was the newest at a time: that of the last commit up to and in its
    /// millisecond, by the store's clock.
    ///
    /// @throws StoreException of the kind `FORGOTTEN` if that revision can no longer be read, and
    ///     of the kind `INVALID` if the store knows the time too coarsely to tell one
    default long revisionAt(Instant time) {
        return findRevision(time).exactRevision();
    }

    /// Like [#revisionAt], but for a time that is known only coarsely it names the revisions that
    /// may be meant.
    PointInTime findRevision(Instant time);

    /// Returns one page of a key's history, newest event first. Inside a transaction, a query
    /// without a revision reads the key at the transaction's revision, and lacks its own writes.
    HistoryPage history(HistoryQuery query);

    /// Watches keys from the query's revision on, or else from the return of this call. The caller
    /// must close the watch. It is refused inside a transaction.
    Watch watch(WatchQuery query);

    /// Returns one page of the changes of some keys, newest first. It costs one scan of the keys,
    /// however many versions they have. It is refused inside a transaction.
    LogPage log(LogQuery query);

    /// Returns one page of the keys that differ between two revisions, or that a change has made
    /// differ. It is refused inside a transaction.
    ///
    /// @throws StoreException of the kind `FORGOTTEN` if a trim or the retention has removed a
    ///     version that it needs
    DiffPage diff(DiffQuery query);

    /// Like [#change(Note)], with a message alone.
    default ChangeScope change(String message) {
        return change(Note.of(message));
    }

    /// Begins a change. Until it is closed, the calling thread's writes through this store and its
    /// maps carry the note, and one number takes all of them back.
    ///
    /// ```java
    /// try (ChangeScope change = store.change("ends the trial")) {
    ///     flags.clear();
    ///     number = change.number();
    /// }
    /// ```
    ///
    /// It is no transaction: each write is durable and visible when it returns. Locks, claims and
    /// leases stay outside. A write that returns a future is refused, and so is this call inside a
    /// transaction.
    ChangeScope change(Note note);

    /// Removes the message of a change and the name of its person for good, also from the files.
    /// At a server this is for administrators. It is refused inside a transaction.
    ///
    /// @return false if the change has neither
    boolean eraseMessage(long change);

    /// Takes back a change whole; see [#undo(Undo, Consumer)].
    ///
    /// @param change its number, or any of its revisions
    default Undone undo(long change) {
        return undo(Undo.of(change));
    }

    /// Like [#undo(long)], for several changes or some keys.
    default Undone undo(Undo undo) {
        return undo(undo, sum -> {});
    }

    /// Takes changes back by a new one, which can itself be undone. It is refused inside a
    /// transaction.
    ///
    /// A key that has the wanted value or has expired is no conflict, and neither is one whose
    /// later changes were undone. A key that was put with a time to live returns with its deadline.
    /// Locks, claims and other keys of granted leases do not return.
    ///
    /// If the keys do not fit into one revision, it checks all of them, and goes on in several.
    ///
    /// @param progress is told what has been done after each revision but the last
    /// @throws StoreException of the kind `CONFLICT` if a key has changed since; nothing is written
    /// @throws UnfinishedChangeException if it stops after some of several revisions
    Undone undo(Undo undo, Consumer<Undone> progress);

    /// Makes a range exactly what it was at a revision; see [#revert(Revert, Consumer)].
    default Reverted revert(KeyRange range, long revision) {
        return revert(Revert.to(range, revision));
    }

    /// Like [#revert(KeyRange, long)], with further options.
    default Reverted revert(Revert revert) {
        return revert(revert, sum -> {});
    }

    /// Brings keys back to what they were, by a change that can be undone. Leases and many keys are
    /// treated as in [#undo(Undo, Consumer)]. A key that has been purged or erased since is left
    /// alone. It is refused inside a transaction.
    ///
    /// @throws StoreException of the kind `CONFLICT` if a key has changed after
    ///     [Revert#unchangedSince], and of the kind `FORGOTTEN` if a trim or the retention has
    ///     removed what a key was; nothing is written
    /// @throws UnfinishedChangeException if it stops after some of several revisions
    Reverted revert(Revert revert, Consumer<Reverted> progress);

    // Maps, queues and locks

    /// Returns a map of all keys that begin with a prefix. This reads and writes nothing.
    ///
    /// @param prefix such as `user/`
    /// @throws IllegalArgumentException if the prefix is empty, or ends with a letter or digit; or
    ///     if its keys overlap those of another map, a queue or a held lock of this object
    <K, V> StoreMap<K, V> map(String prefix, Codec<K> keys, Codec<V> values);

    /// Returns a work queue. This reads and writes nothing.
    ///
    /// @param name the prefix of its keys, such as `mail/`; a missing last `/` is added
    /// @throws IllegalArgumentException if its keys overlap others, as for [#map]
    <T> JobQueue<T> queue(String name, Codec<T> jobs);

    /// Takes a lock, and waits for it without a limit. The caller must close it.
    ///
    /// @param name the key of the lock, as for `lbclient lock`; not that of the guarded data
    /// @throws IllegalStateException inside a transaction, or if this thread has taken the lock and
    ///     so would wait for itself, or if the key exists without a lease
    default FencedLock lock(String name) throws InterruptedException {
        return lock(name, FencedLock.TTL_DEFAULT);
    }

    /// Like [#lock(String)], with another time to live.
    ///
    /// @param ttl how long the lock stays if this process dies or loses the store
    FencedLock lock(String name, Duration ttl) throws InterruptedException;

    /// Takes a lock; empty if somebody else still has it after `timeout`, which may be zero.
    default Optional<FencedLock> tryLock(String name, Duration timeout) throws InterruptedException {
        return tryLock(name, timeout, FencedLock.TTL_DEFAULT);
    }

    /// Like [#tryLock(String, Duration)], with another time to live.
    default Optional<FencedLock> tryLock(String name, Duration timeout, Duration ttl) throws InterruptedException {
        return tryLock(Codec.TEXT.encode(name), timeout, ttl);
    }

    /// Like [#tryLock(String, Duration, Duration)], for a key that is not text.
    Optional<FencedLock> tryLock(byte[] name, Duration timeout, Duration ttl) throws InterruptedException;

    /// Reports its locks and claimed jobs as lost, releases them, and refuses later calls.
    @Override
    void close();
}

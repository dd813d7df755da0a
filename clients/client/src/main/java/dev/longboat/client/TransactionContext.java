package dev.longboat.client;

import dev.longboat.optimistic.Attempt;
import dev.longboat.optimistic.Span;
import dev.longboat.optimistic.TextValues;
import dev.longboat.optimistic.Write;
import dev.longboat.proto.v1.ErrorReason;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// What the function of [AtomicOperations#transact(TransactionFunction)] reads and writes through.
/// Confined to the thread that runs the function, and usable only until that returns.
///
/// Reads see one revision, and the function's own writes. These have 0 as their revisions, version
/// and stamp, because they are not committed yet. Of several writes of a key, the last one counts.
public final class TransactionContext {
    private final Attempt<KeyValue> attempt;

    TransactionContext(Attempt<KeyValue> attempt) {
        this.attempt = attempt;
    }

    /// Reads a key; empty if it does not exist.
    public Optional<KeyValue> get(Key key) {
        return attempt.get(key.bytes());
    }

    /// Reads a key; empty if it does not exist.
    public Optional<KeyValue> get(String key) {
        return get(Key.of(key));
    }

    /// Reads the pairs that a query selects, without the writes that follow this call. Only the
    /// part that is taken from the stream can cause a conflict. The stream need not be closed.
    /// [RangeQuery#valueBytesMax()] has no effect.
    ///
    /// @throws IllegalArgumentException if the query has another view than the newest
    public Stream<KeyValue> range(RangeQuery query) {
        if (!query.view().equals(View.NEWEST)) {
            throw new IllegalArgumentException("a read in a transaction sees its revision, and takes no view");
        }
        return attempt.range(span(query.selector()), query.reverse(), query.keysOnly(), query.limit());
    }

    /// Like [#range], for the keys that begin with a text.
    public Stream<KeyValue> prefix(String prefix) {
        return range(RangeQuery.prefix(prefix));
    }

    /// Stores a value with the lifetime of `put`, and returns this context.
    public TransactionContext put(Operation.Put put) {
        attempt.write(write(put));
        return this;
    }

    /// Stores a value without a time to live, and returns this context.
    public TransactionContext put(Key key, Value value) {
        return put(Operation.put(key, value));
    }

    /// Stores a text without a time to live, and returns this context.
    public TransactionContext put(String key, String value) {
        return put(Operation.put(key, value));
    }

    /// Stores a text that ends when the store has run for `ttl`, and returns this context.
    public TransactionContext put(String key, String value, Duration ttl) {
        return put(Operation.put(key, value).living(Lifetime.of(ttl)));
    }

    /// Deletes a key if it exists, and returns this context.
    public TransactionContext delete(Key key) {
        attempt.write(new Write.Delete(written(key)));
        return this;
    }

    /// Deletes a key if it exists, and returns this context.
    public TransactionContext delete(String key) {
        return delete(Key.of(key));
    }

    /// Does [AtomicOperations#putIfAbsent(Operation.Put)] in this transaction.
    public boolean putIfAbsent(Operation.Put put) {
        return attempt.putIfAbsent(write(put));
    }

    /// Does [AtomicOperations#putIfAbsent(String, String)] in this transaction.
    public boolean putIfAbsent(String key, String value) {
        return putIfAbsent(Operation.put(key, value));
    }

    /// Does [AtomicOperations#putIfAbsent(String, String, Duration)] in this transaction.
    public boolean putIfAbsent(String key, String value, Duration ttl) {
        return putIfAbsent(Operation.put(key, value).living(Lifetime.of(ttl)));
    }

    /// Does [AtomicOperations#update(Key, Function)] in this transaction.
    public Value update(Key key, Function<Optional<Value>, Value> change) {
        return Value.of(attempt.update(
                key.bytes(), old -> change.apply(old.map(Value::of)).bytes()));
    }

    /// Does [AtomicOperations#update(String, Function)] in this transaction.
    public String update(String key, Function<Optional<String>, String> change) {
        return TextValues.update(attempt, Key.of(key).bytes(), key, change);
    }

    /// Does [AtomicOperations#increment(Key, long)] in this transaction.
    public long increment(Key key, long delta) {
        return TextValues.increment(attempt, key.bytes(), key.text(), delta);
    }

    /// Does [AtomicOperations#increment(String, long)] in this transaction.
    public long increment(String key, long delta) {
        return increment(Key.of(key), delta);
    }

    /// Does [AtomicOperations#increment(String)] in this transaction.
    public long increment(String key) {
        return increment(key, 1);
    }

    /// Does [AtomicOperations#takeFirst(KeyRange)] in this transaction.
    public Optional<KeyValue> takeFirst(KeyRange keys) {
        return attempt.takeFirst(span(keys));
    }

    /// Does [AtomicOperations#takeFirst(String)] in this transaction.
    public Optional<KeyValue> takeFirst(String prefix) {
        if (prefix.isEmpty()) {
            throw new IllegalArgumentException("an empty prefix takes any key; pass a KeyRange if that is meant");
        }
        return takeFirst(KeyRange.prefix(prefix));
    }

    static Span span(KeyRange keys) {
        return new Span(KeyBounds.from(keys).bytes(), KeyBounds.to(keys).bytes());
    }

    private static Write.Put write(Operation.Put put) {
        return new Write.Put(
                written(put.key()),
                put.value().bytes(),
                put.lifetime().lease(),
                put.lifetime().ttlMs());
    }

    /// Refuses an empty key at once, and not only at the commit.
    private static byte[] written(Key key) {
        if (key.size() == 0) {
            throw ServerBackend.invalid(ErrorReason.KEY_EMPTY, "the key is empty");
        }
        return key.bytes();
    }
}

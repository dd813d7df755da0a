package dev.longboat.concurrent;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Value;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// What the function of [TypedStore#transact(TransactionFunction)] reads and writes through.
/// Confined to the thread that runs the function, and usable only until that returns.
///
/// Reads see one revision, and the function's own writes, whose versions are pending. Of several
/// writes of a key, the last one counts.
public interface TransactionContext {
    /// Reads a key; empty if it does not exist.
    Optional<KeyValue> get(Key key);

    /// Reads a key; empty if it does not exist.
    default Optional<KeyValue> get(String key) {
        return get(Key.of(key));
    }

    /// Reads the pairs that a query selects, without the writes that follow this call. Only the
    /// part that is taken from the stream can cause a conflict. The stream need not be closed.
    ///
    /// @throws IllegalArgumentException if the query has another view than the newest
    Stream<KeyValue> range(RangeQuery query);

    /// Like [#range], for the keys that begin with a text.
    default Stream<KeyValue> prefix(String prefix) {
        return range(RangeQuery.prefix(prefix));
    }

    /// Stores a value with the lifetime of `put`, and returns this context.
    ///
    /// @throws IllegalArgumentException if the value comes from an upload
    TransactionContext put(Operation.Put put);

    /// Stores a value without a time to live, and returns this context.
    default TransactionContext put(Key key, Value value) {
        return put(Operation.put(key, value));
    }

    /// Stores a text without a time to live, and returns this context.
    default TransactionContext put(String key, String value) {
        return put(Operation.put(key, value));
    }

    /// Stores a text that ends after `ttl`, and returns this context.
    default TransactionContext put(String key, String value, Duration ttl) {
        return put(Operation.put(key, value).living(Lifetime.of(ttl)));
    }

    /// Deletes a key if it exists, and returns this context.
    TransactionContext delete(Key key);

    /// Deletes a key if it exists, and returns this context.
    default TransactionContext delete(String key) {
        return delete(Key.of(key));
    }

    /// Does [TypedStore#putIfAbsent(Operation.Put)] in this transaction.
    boolean putIfAbsent(Operation.Put put);

    /// Does [TypedStore#putIfAbsent(String, String)] in this transaction.
    default boolean putIfAbsent(String key, String value) {
        return putIfAbsent(Operation.put(key, value));
    }

    /// Does [TypedStore#putIfAbsent(String, String, Duration)] in this transaction.
    default boolean putIfAbsent(String key, String value, Duration ttl) {
        return putIfAbsent(Operation.put(key, value).living(Lifetime.of(ttl)));
    }

    /// Does [TypedStore#update(Key, Function)] in this transaction.
    Value update(Key key, Function<Optional<Value>, Value> change);

    /// Does [TypedStore#update(String, Function)] in this transaction.
    default String update(String key, Function<Optional<String>, String> change) {
        Function<Value, String> text = value -> {
            if (!value.isText()) {
                throw new IllegalArgumentException("the value of " + key + " is not text in UTF-8");
            }
            return value.text();
        };
        return update(
                        Key.of(key),
                        old -> Value.of(Objects.requireNonNull(
                                change.apply(old.map(text)),
                                "the function of update has returned null; to delete a key, use transact")))
                .text();
    }

    /// Does [TypedStore#increment(Key, long)] in this transaction.
    default long increment(Key key, long delta) {
        Operation.Increment increment = new Operation.Increment(key, delta);
        return Long.parseLong(update(key, old -> Value.of(Long.toString(sum(increment, old))))
                .text());
    }

    private static long sum(Operation.Increment increment, Optional<Value> old) {
        try {
            return increment.addTo(old);
        } catch (InvalidRequestException e) {
            throw e.reason() == InvalidRequestException.Reason.VALUE_NOT_NUMBER
                    ? new NumberFormatException(e.getMessage())
                    : new ArithmeticException(e.getMessage());
        }
    }

    /// Does [TypedStore#increment(String, long)] in this transaction.
    default long increment(String key, long delta) {
        return increment(Key.of(key), delta);
    }

    /// Does [TypedStore#increment(String)] in this transaction.
    default long increment(String key) {
        return increment(key, 1);
    }

    /// Does [TypedStore#takeFirst(KeyRange)] in this transaction.
    Optional<KeyValue> takeFirst(KeyRange keys);

    /// Does [TypedStore#takeFirst(String)] in this transaction.
    default Optional<KeyValue> takeFirst(String prefix) {
        if (prefix.isEmpty()) {
            throw new IllegalArgumentException("an empty prefix takes any key; pass KeyRange.all() if that is meant");
        }
        return takeFirst(KeyRange.prefix(prefix));
    }
}

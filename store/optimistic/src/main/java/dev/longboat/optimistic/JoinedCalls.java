package dev.longboat.optimistic;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Value;
import dev.longboat.concurrent.TransactionContext;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// An [Attempt] in the types of the API. Confined to the attempt's thread.
final class JoinedCalls implements TransactionContext {
    private final Attempt attempt;

    JoinedCalls(Attempt attempt) {
        this.attempt = attempt;
    }

    @Override
    public Optional<KeyValue> get(Key key) {
        return attempt.get(key.stored()).map(attempt::settled);
    }

    @Override
    public Stream<KeyValue> range(RangeQuery query) {
        if (!query.view().isNewest()) {
            throw new IllegalArgumentException("a read in a transaction sees its revision, and takes no view");
        }
        return attempt.range(Span.of(query.selector()), query.reverse(), query.keysOnly(), query.limit())
                .map(attempt::settled);
    }

    @Override
    public TransactionContext put(Operation.Put put) {
        attempt.write(Write.Put.of(put));
        return this;
    }

    @Override
    public TransactionContext delete(Key key) {
        attempt.write(new Write.Delete(key.stored()));
        return this;
    }

    @Override
    public boolean putIfAbsent(Operation.Put put) {
        Write write = Write.Put.of(put);
        boolean isAbsent = attempt.get(write.key()).isEmpty();
        if (isAbsent) {
            attempt.write(write);
        }
        return isAbsent;
    }

    @Override
    public Value update(Key key, Function<Optional<Value>, Value> change) {
        return attempt.nested(same -> {
            Optional<KeyValue> old = attempt.getForUpdate(key.stored());
            Write before = attempt.writes().get(key.stored());
            byte[] value = Objects.requireNonNull(
                            change.apply(old.map(pair -> Value.of(pair.value().bytes()))),
                            "the function of update has returned null; to delete a key, use transact")
                    .bytes();
            if (!Objects.equals(before, attempt.writes().get(key.stored()))) {
                throw new IllegalStateException("the function that updates " + key + " has itself changed that key");
            }
            attempt.replace(key.stored(), old, value.clone());
            return Value.of(value);
        });
    }

    @Override
    public Optional<KeyValue> takeFirst(KeyRange keys) {
        keys.requireNamed();
        Optional<KeyValue> first =
                range(RangeQuery.of(keys).limit(1)).findFirst().map(JoinedCalls::loaded);
        first.ifPresent(pair -> delete(pair.key()));
        return first;
    }

    /// Reads a value now, because the store may forget it with the commit.
    static KeyValue loaded(KeyValue pair) {
        return new KeyValue(pair.version(), Value.of(pair.value().bytes()));
    }
}

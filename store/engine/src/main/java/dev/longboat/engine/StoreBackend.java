package dev.longboat.engine;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.optimistic.Backend;
import dev.longboat.optimistic.ReadSet;
import dev.longboat.optimistic.Span;
import dev.longboat.optimistic.Transactor;
import dev.longboat.optimistic.Write;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the attempts of one transaction on a [Store], each on a snapshot. Confined to one thread.
final class StoreBackend implements Backend<KeyValue> {
    private final Store store;
    private final View view;
    private @Nullable Snapshot pinned;

    StoreBackend(Store store) {
        this(store, View.NEWEST);
    }

    StoreBackend(Store store, View view) {
        this.store = store;
        this.view = view;
    }

    <T> Transacted<T> run(Transactor<KeyValue> transactor, TransactionFunction<T> function) {
        Transactor.Result<T> done = transactor.run(this, attempt -> function.apply(new TransactionContext(attempt)));
        return new Transacted<>(done.value(), done.revision());
    }

    private Snapshot snapshot() {
        if (pinned == null) {
            pinned = store.snapshot(view);
        }
        return pinned;
    }

    @Override
    public Optional<KeyValue> get(byte[] key) {
        return snapshot().get(Key.ofStored(key));
    }

    @Override
    public Stream<KeyValue> range(Span span, boolean reverse, boolean keysOnly, int limit) {
        return new RangeCursor(snapshot(), new RangeQuery(keys(span), View.NEWEST, limit, reverse, keysOnly)).stream();
    }

    @Override
    public long revision() {
        return view.isNewest() ? snapshot().revision() : view.revision();
    }

    @Override
    public Optional<Long> commit(ReadSet reads, Collection<Write> writes) {
        List<Condition> unchanged = new ArrayList<>();
        reads.keys()
                .forEach((key, seen) ->
                        unchanged.add(Condition.on(Key.ofStored(key)).revision(Condition.Is.EQUAL, seen)));
        for (Span span : reads.spans()) {
            unchanged.add(
                    new Condition.Numeric(keys(span), Condition.Field.REVISION, Condition.Is.LESS, revision() + 1));
        }
        List<Operation> operations =
                writes.stream().map(StoreBackend::operation).toList();
        Commit commit = store.commit(new Transaction(unchanged, operations, List.of()));
        return commit.succeeded() ? Optional.of(commit.changed() ? commit.revision() : 0) : Optional.empty();
    }

    static KeyRange keys(Span span) {
        return KeyRange.ofStored(span.from(), span.to());
    }

    private static Operation operation(Write write) {
        Key key = Key.ofStored(write.key());
        return write instanceof Write.Put put
                ? new Operation.Put(key, NewValue.of(put.value()), put.lease(), put.ttlMillis())
                : Operation.delete(key);
    }

    @Override
    public void release() {
        try (Snapshot _ = pinned) {
            pinned = null;
        }
    }

    /// A snapshot keeps all that it sees.
    @Override
    public boolean isStale(RuntimeException failure) {
        return false;
    }

    @Override
    public Version version(KeyValue pair) {
        KeyVersion version = pair.version();
        return new Version(pair.key().stored(), version.revision(), version.lease(), version.valueBytes());
    }

    @Override
    public byte[] value(KeyValue pair) {
        return pair.value().bytes();
    }

    @Override
    public KeyValue pending(Write.Put put) {
        KeyVersion version =
                new KeyVersion(Key.ofStored(put.key()), 0, 0, 0, 0, 0, 0, put.lease(), "", put.value().length);
        return new KeyValue(version, Value.of(put.value()));
    }

    @Override
    public RuntimeException failure(Reason reason, String message) {
        return switch (reason) {
            case CONFLICT -> new InvalidRequestException(InvalidRequestException.Reason.CONFLICT, message);
            case TOO_LARGE ->
                new InvalidRequestException(InvalidRequestException.Reason.TRANSACTION_TOO_LARGE, message);
            case INTERRUPTED -> new CancellationException(message);
            case CLOSED -> new StoreClosedException(message);
        };
    }
}

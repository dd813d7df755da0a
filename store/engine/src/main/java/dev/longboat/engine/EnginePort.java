package dev.longboat.engine;

import dev.longboat.api.Commit;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchQuery;
import dev.longboat.optimistic.Backend;
import dev.longboat.optimistic.Countdown;
import dev.longboat.optimistic.Span;
import dev.longboat.optimistic.StorePort;
import dev.longboat.optimistic.Structures;
import dev.longboat.optimistic.Transactor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Connects a [Store] with its transactions, maps, locks and queues. Safe for concurrent use.
final class EnginePort implements StorePort<KeyValue> {
    private final Store store;
    private final Transactor<KeyValue> transactor = new Transactor<>();
    private final Structures<KeyValue> structures = new Structures<>(this);

    EnginePort(Store store) {
        this.store = store;
    }

    Structures<KeyValue> structures() {
        return structures;
    }

    @Override
    public Transactor<KeyValue> transactor() {
        return transactor;
    }

    @Override
    public Backend<KeyValue> backend(long revision) {
        return new StoreBackend(store, view(revision));
    }

    @Override
    public Backend<KeyValue> uninterruptibleBackend() {
        return new StoreBackend(store);
    }

    @Override
    public Span prefix(byte[] bytes) {
        return new Span(Key.of(bytes).stored(), KeyRange.prefix(bytes).storedTo());
    }

    @Override
    public byte @Nullable [] get(byte[] key, long revision) {
        Optional<KeyValue> found = store.get(Key.ofStored(key), view(revision));
        return found.isPresent() ? found.get().value().bytes() : null;
    }

    @Override
    public long count(Span span, long revision) {
        return store.count(RangeQuery.of(StoreBackend.keys(span)).in(view(revision)));
    }

    private static View view(long revision) {
        return revision == 0 ? View.NEWEST : View.at(revision);
    }

    @Override
    public long revisionAt(Instant time) {
        return store.revisionAt(time);
    }

    @Override
    public void deleteAll(Span span) {
        store.sweep(StoreBackend.keys(span), new Sweep.Delete());
    }

    @Override
    public boolean awaitChange(Span span, long revision, Countdown timeout) throws InterruptedException {
        try (Watch watch = store.watch(WatchQuery.of(StoreBackend.keys(span)).from(revision + 1))) {
            while (!timeout.isOver()) {
                try (WatchBatch batch = watch.next(Duration.ofNanos(timeout.leftNanos()))) {
                    if (Thread.interrupted()) {
                        throw new InterruptedException();
                    } else if (!batch.events().isEmpty()) {
                        return true;
                    }
                }
            }
            return false;
        }
    }

    @Override
    public RenewedLease keepLease(Duration ttl) {
        return LeaseRenewalDriver.grant(store, ttl);
    }

    @Override
    public FailureKind kindOf(RuntimeException failure) {
        return switch (failure) {
            case InvalidRequestException e
            when e.reason() == InvalidRequestException.Reason.CONFLICT -> FailureKind.CONFLICT;
            case NotLeadingException e -> e.perhapsDone() ? FailureKind.OUTCOME_UNKNOWN : FailureKind.UNAVAILABLE;
            case CancellationException _ -> FailureKind.ABORTED;
            default -> FailureKind.OTHER;
        };
    }

    @Override
    public boolean isOutage(Throwable failure) {
        return failure instanceof NotLeadingException || failure instanceof ResourceExhaustedException;
    }

    @Override
    public boolean isRefusal(RuntimeException failure) {
        return failure instanceof InvalidRequestException || failure instanceof ResourceExhaustedException;
    }

    /// Returns a transaction that is about to be sent, after [Transactor#beforeWrite].
    Transaction checked(Transaction transaction) {
        transactor.beforeUse();
        if (transactor.isRunning() && changesKeys(new Operation.Nested(transaction))) {
            transactor.beforeWrite();
        }
        return transaction;
    }

    private static boolean changesKeys(Operation operation) {
        return switch (operation) {
            case Operation.Nested(Transaction inner) ->
                Stream.concat(inner.then().stream(), inner.otherwise().stream()).anyMatch(EnginePort::changesKeys);
            case Operation.Get _, Operation.Range _, Operation.Count _, Operation.Grant _ -> false;
            default -> true;
        };
    }

    /// Tells the transactions of the calling thread of a commit that has bypassed them.
    Commit noted(Transaction transaction, Commit commit) {
        if (transactor.isRunning()) {
            transactor.noteWrite(() -> written(transaction, commit));
        }
        return commit;
    }

    /// Like [#noted(Transaction, Commit)], for a commit that is under way.
    CompletableFuture<Commit> noted(Transaction transaction, CompletableFuture<Commit> commit) {
        if (transactor.isRunning()) {
            transactor.noteWrite(() -> switch (commit.state()) {
                case SUCCESS -> written(transaction, commit.resultNow());
                case FAILED -> Stream.empty();
                case RUNNING, CANCELLED -> written(new Operation.Nested(transaction));
            });
        }
        return commit;
    }

    /// Like [#noted(Transaction, Commit)], for a change of a whole range.
    ///
    /// @param revision gives that of the change, or 0 if there was none
    <T> T noted(KeyRange keys, T result, ToLongFunction<T> revision) {
        if (revision.applyAsLong(result) != 0) {
            transactor.noteWrite(() -> spanOf(keys));
        }
        return result;
    }

    private static Stream<Span> written(Transaction transaction, Commit commit) {
        return commit.changed() ? written(transaction, commit.succeeded(), commit.results()) : Stream.empty();
    }

    /// Leaves out what has changed nothing, so that a rival's write is not blamed on it.
    private static Stream<Span> written(Transaction transaction, boolean succeeded, List<OperationResult> results) {
        List<Operation> branch = succeeded ? transaction.then() : transaction.otherwise();
        return IntStream.range(0, results.size()).boxed().flatMap(i -> written(branch.get(i), results.get(i)));
    }

    private static Stream<Span> written(Operation operation, OperationResult result) {
        if (operation instanceof Operation.Nested(Transaction inner) && result instanceof OperationResult.Nested done) {
            return written(inner, done.succeeded(), done.results());
        }
        boolean isIdle = (result instanceof OperationResult.Delete deleted
                        && deleted.previous().isEmpty())
                || (result instanceof OperationResult.Removed removed && removed.keys() == 0);
        return isIdle ? Stream.empty() : written(operation);
    }

    private static Stream<Span> written(Operation operation) {
        return switch (operation) {
            case Operation.Write write -> spanOf(KeyRange.only(write.key()));
            case Operation.Erase erase -> spanOf(KeyRange.only(erase.key()));
            case Operation.Delete delete -> spanOf(delete.keys());
            case Operation.Purge purge -> spanOf(purge.keys());
            case Operation.Nested(Transaction inner) ->
                Stream.concat(inner.then().stream(), inner.otherwise().stream()).flatMap(EnginePort::written);
            case Operation.Trim _, Operation.TrimBefore _, Operation.Grant _, Operation.Revoke _ -> Stream.empty();
            case Operation.Get _, Operation.Range _, Operation.Count _ -> Stream.empty();
        };
    }

    private static Stream<Span> spanOf(KeyRange keys) {
        return Stream.of(new Span(keys.storedFrom(), keys.storedTo()));
    }
}

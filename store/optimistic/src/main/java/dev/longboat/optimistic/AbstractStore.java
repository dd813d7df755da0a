package dev.longboat.optimistic;

import dev.longboat.api.Commit;
import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.api.internal.Batch;
import dev.longboat.api.internal.ChangeChain;
import dev.longboat.api.internal.SweptBatch;
import dev.longboat.concurrent.ChangeScope;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.Transacted;
import dev.longboat.concurrent.TransactionFunction;
import dev.longboat.concurrent.TypedStore;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The calls of [TypedStore] that are the same for every store. Each becomes part of the calling
/// thread's transaction, if there is one. Otherwise it goes to the method of the subclass whose
/// name ends with `Alone`, as a read of the past always does. A subclass begins each call that
/// cannot join with [Transactor#refuseInTransaction]. Safe for concurrent use.
public abstract class AbstractStore implements TypedStore {
    protected AbstractStore() {}

    /// The maps, locks, queues and transactions of this store. All views of one store share them.
    protected abstract Structures structures();

    protected abstract Optional<KeyValue> getAlone(Key key, View view);

    protected abstract Optional<KeyVersion> getStreamAlone(Key key, View view, OutputStream sink) throws IOException;

    protected abstract RangeCursor rangeAlone(RangeQuery query);

    protected abstract long countAlone(RangeQuery query);

    protected abstract HistoryPage historyAlone(HistoryQuery query);

    protected abstract long revisionAlone();

    protected abstract Commit commitAlone(Transaction transaction);

    /// Sweeps the first keys of a range. A delete that needs further batches opens a change.
    protected abstract SweptBatch sweepBatch(KeyRange range, Sweep sweep, Note note);

    protected abstract Batch<Undone> undoBatch(Undo undo, Batch.Start start);

    protected abstract Batch<Reverted> revertBatch(Revert revert, Batch.Start start);

    protected OperationResult.Put putAlone(Operation.Put put) {
        return (OperationResult.Put) commitNoted(Transaction.of(put)).results().getFirst();
    }

    protected Commit putAllAlone(List<Operation.Put> puts) {
        return commitNoted(Transaction.of(puts.toArray(Operation[]::new)));
    }

    protected boolean deleteAlone(Key key) {
        return commitNoted(Transaction.of(Operation.delete(key))).changed();
    }

    private Commit commitNoted(Transaction transaction) {
        checkKept(transaction.note());
        return changes().commit(transaction, this::commitAlone);
    }

    /// Refuses a note that the store would ignore.
    protected void checkKept(Note note) {}

    /// Returns the change that each thread is making.
    protected final OpenChanges changes() {
        return structures().transactor().changes();
    }

    @Override
    public final ChangeScope change(Note note) {
        structures().transactor().refuseInTransaction("the beginning of a change");
        checkKept(note);
        return changes().begin(new ChangeChain(note.opening()));
    }

    @Override
    public final Undone undo(Undo undo, Consumer<Undone> progress) {
        structures().transactor().refuseInTransaction("an undo");
        return changes().chain().undo(undo, this::undoBatch, progress);
    }

    @Override
    public final Reverted revert(Revert revert, Consumer<Reverted> progress) {
        structures().transactor().refuseInTransaction("a revert");
        return changes().chain().revert(revert, this::revertBatch, progress);
    }

    /// Begins a call, and returns the attempt that it joins; null if it stands alone.
    private @Nullable Attempt joined(View view) {
        Transactor transactor = structures().transactor();
        Attempt attempt = view.revision() == 0 ? transactor.current() : null;
        if (attempt == null) {
            transactor.beforeUse();
        } else if (!view.isNewest()) {
            throw new IllegalStateException("a view with a bound and no revision cannot be part of the running"
                    + " transaction: to read the past outside it, begin the view with View.at(store.revision())");
        }
        return attempt;
    }

    @Override
    public final Optional<KeyValue> get(Key key, View view) {
        Attempt attempt = joined(view);
        return attempt == null ? getAlone(key, view) : new JoinedCalls(attempt).get(key);
    }

    @Override
    public final Optional<KeyVersion> getStream(Key key, View view, OutputStream sink) throws IOException {
        Attempt attempt = joined(view);
        return attempt == null ? getStreamAlone(key, view, sink) : streamed(new JoinedCalls(attempt).get(key), sink);
    }

    /// Writes the value of a pair to a stream, and returns its version.
    protected static Optional<KeyVersion> streamed(Optional<KeyValue> found, OutputStream sink) throws IOException {
        if (found.isPresent()) {
            found.get().value().writeTo(sink);
        }
        return found.map(KeyValue::version);
    }

    @Override
    public final RangeCursor range(RangeQuery query) {
        Attempt attempt = joined(query.view());
        return attempt == null ? rangeAlone(query) : new JoinedCursor(attempt, query);
    }

    @Override
    public final long count(RangeQuery query) {
        Attempt attempt = joined(query.view());
        return attempt == null ? countAlone(query) : attempt.count(Span.of(query.selector()));
    }

    @Override
    public final HistoryPage history(HistoryQuery query) {
        Attempt attempt = joined(query.view());
        return attempt == null
                ? historyAlone(query)
                : attempt.history(query.key().stored(), view -> historyAlone(query.in(view)));
    }

    @Override
    public final long revision() {
        Attempt attempt = joined(View.NEWEST);
        return attempt == null ? revisionAlone() : attempt.revision();
    }

    @Override
    public final OperationResult.Put put(Operation.Put put) {
        Attempt attempt = joined(View.NEWEST);
        return attempt == null
                ? putAlone(put)
                : (OperationResult.Put)
                        JoinedCommit.run(attempt, Transaction.of(put)).results().getFirst();
    }

    @Override
    public final Commit putAll(List<Operation.Put> puts) {
        Attempt attempt = joined(View.NEWEST);
        return attempt == null
                ? putAllAlone(puts)
                : JoinedCommit.run(attempt, Transaction.of(puts.toArray(Operation[]::new)));
    }

    @Override
    public final boolean delete(Key key) {
        Attempt attempt = joined(View.NEWEST);
        return attempt == null ? deleteAlone(key) : attempt.delete(key.stored());
    }

    @Override
    public final long sweep(KeyRange range, Sweep sweep) {
        range.requireNamed();
        if (!(sweep instanceof Sweep.Delete)) {
            structures().transactor().refuseInTransaction("a sweep that purges or trims");
        }
        Attempt attempt = joined(View.NEWEST);
        return attempt == null ? sweepAlone(range, sweep) : attempt.deleteAll(Span.of(range));
    }

    private long sweepAlone(KeyRange range, Sweep sweep) {
        ChangeChain chain = changes().chain();
        long keys = 0;
        for (Optional<KeyRange> rest = Optional.of(range); rest.isPresent(); ) {
            SweptBatch batch = sweepBatch(rest.get(), sweep, chain.note());
            keys += batch.keys();
            rest = batch.rest();
            if (batch.keys() > 0 && SweptBatch.noteOf(sweep, rest, chain.note()).change() != 0) {
                chain.join(batch.revision());
            }
        }
        return keys;
    }

    @Override
    public final Commit commit(Transaction transaction) {
        Attempt attempt = joined(View.NEWEST);
        return attempt == null ? commitNoted(transaction) : JoinedCommit.run(attempt, transaction);
    }

    @Override
    public final boolean putIfAbsent(Operation.Put put) {
        Attempt attempt = joined(View.NEWEST);
        return attempt == null
                ? new DirectWrite(structures().port, put.key()).putIfAbsent(put)
                : new JoinedCalls(attempt).putIfAbsent(put);
    }

    @Override
    public final long increment(Key key, long delta) {
        return incrementAndReport(key, delta).result();
    }

    /// Like [#increment(Key, long)], and also returns the revision.
    ///
    /// @hidden
    public final Transacted<Long> incrementAndReport(Key key, long delta) {
        Attempt attempt = joined(View.NEWEST);
        return attempt == null
                ? new DirectWrite(structures().port, key).increment(delta)
                : Transacted.pending(new JoinedCalls(attempt).increment(key, delta));
    }

    @Override
    public final <T> Transacted<T> transactAndReport(TransactionFunction<T> function) {
        return structures().transact(attempt -> function.apply(new JoinedCalls(attempt)));
    }

    @Override
    public final Optional<KeyValue> takeFirst(String prefix, Duration timeout) throws InterruptedException {
        return structures().takeFirst(prefix, timeout);
    }

    @Override
    public final Optional<Duration> renew(Key key) {
        return structures().transactor().outside(() -> structures().port.askLease(key, 0, this::renew));
    }

    @Override
    public final <K, V> StoreMap<K, V> map(String prefix, Codec<K> keys, Codec<V> values) {
        return structures().map(prefix, keys, values);
    }

    @Override
    public final <T> JobQueue<T> queue(String name, Codec<T> jobs) {
        return structures().queue(name, jobs);
    }

    @Override
    public final FencedLock lock(String name, Duration ttl) throws InterruptedException {
        return structures().locks.lock(name, ttl);
    }

    @Override
    public final Optional<FencedLock> tryLock(byte[] name, Duration timeout, Duration ttl) throws InterruptedException {
        return structures().locks.tryLock(name, timeout, ttl);
    }
}

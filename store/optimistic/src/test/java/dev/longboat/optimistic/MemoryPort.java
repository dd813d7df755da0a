package dev.longboat.optimistic;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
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
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.NewValue;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Outcome;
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
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.Batch;
import dev.longboat.api.internal.SweptBatch;
import dev.longboat.concurrent.TypedStore;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/// A store in memory that keeps every revision, counts its reads, and fails on order. Guarded by
/// its monitor.
final class MemoryPort implements StorePort {
    /// A failure that was ordered.
    static final class Failure extends StoreException {
        private static final long serialVersionUID = 1L;
        private final Kind kind;
        private final Outcome outcome;

        Failure(Kind kind, Outcome outcome, String message) {
            super(message);
            this.kind = kind;
            this.outcome = outcome;
        }

        @Override
        public Kind kind() {
            return kind;
        }

        @Override
        public Outcome outcome() {
            return outcome;
        }
    }

    final AtomicInteger reads = new AtomicInteger();
    final Semaphore revocations = new Semaphore(0);
    final AtomicInteger commits = new AtomicInteger();
    final AtomicLong pausedNanos = new AtomicLong();
    final AtomicBoolean losesNextResponse = new AtomicBoolean();

    /// Whether it knows increments, unlike a store of release 1.5.0.
    volatile boolean adds = true;

    /// A commit with more writes is refused.
    volatile int writesMax = Integer.MAX_VALUE;

    /// Gets a permit for each watch that begins.
    final Semaphore watches = new Semaphore(0);

    volatile Runnable beforeWatch = () -> {};
    volatile LongFunction<Optional<Duration>> renewal = _ -> Optional.empty();
    final CompletableFuture<StoreException> leaseLoss = new CompletableFuture<>();

    private final AtomicLong leases = new AtomicLong();
    private final List<NavigableMap<Key, KeyValue>> revisions = new ArrayList<>(List.of(new TreeMap<>()));
    private final Transactor transactor = new Transactor(new Pacing() {
        @Override
        public long nanos() {
            return pausedNanos.get();
        }

        @Override
        public void pause(long nanosMax) {
            pausedNanos.addAndGet(nanosMax);
        }
    });
    private final Structures structures = new Structures(this);
    private final TypedStore store = new MemoryStore();

    /// Writes as another process would.
    void rivalPuts(String key, String value) {
        apply(List.of(Operation.put(key, value)));
    }

    synchronized void apply(List<? extends Operation> writes) {
        NavigableMap<Key, KeyValue> next = new TreeMap<>(revisions.getLast());
        revisions.add(next);
        for (Operation write : writes) {
            if (write instanceof Operation.Put(Key key, NewValue.Bytes(byte[] bytes), long lease, long _)) {
                KeyVersion version = new KeyVersion(key, newest(), 0, 1, 1, 1, 1, lease, "", bytes.length);
                next.put(key, new KeyValue(version, Value.wrap(bytes)));
            } else {
                next.keySet().removeIf(((Operation.Delete) write).keys()::contains);
            }
        }
        notifyAll();
    }

    private synchronized long newest() {
        return revisions.size();
    }

    private synchronized List<KeyValue> pairs(KeyRange keys, long revision) {
        return List.copyOf(revisions
                .get((int) (revision == 0 ? newest() : revision) - 1)
                .subMap(Key.ofStored(keys.storedFrom()), Key.ofStored(keys.storedTo()))
                .values());
    }

    private boolean holds(Condition condition) {
        List<KeyValue> found = pairs(condition.keys(), 0);
        if (condition instanceof Condition.Content content) {
            return !found.isEmpty() && Arrays.equals(found.getFirst().value().bytes(), content.operand());
        }
        Condition.Numeric wanted = (Condition.Numeric) condition;
        long highest = found.stream()
                .mapToLong(pair -> wanted.field().of(pair.version()))
                .max()
                .orElse(0);
        return wanted.is().holds(Long.compare(highest, wanted.operand()));
    }

    private synchronized Commit commitIf(Transaction transaction) {
        commits.incrementAndGet();
        if (transaction.then().size() > writesMax) {
            throw new Failure(StoreException.Kind.INVALID, Outcome.NOT_APPLIED, "too many writes");
        }
        boolean holds = transaction.conditions().stream().allMatch(this::holds);
        List<Operation> writes = new ArrayList<>();
        List<OperationResult> results = new ArrayList<>();
        for (Operation operation : holds ? transaction.then() : transaction.otherwise()) {
            results.add(evaluate(operation, writes));
        }
        if (!writes.isEmpty()) {
            apply(writes);
        }
        if (losesNextResponse.getAndSet(false)) {
            throw new Failure(StoreException.Kind.UNAVAILABLE, Outcome.UNKNOWN, "no response");
        }
        return new Commit(newest(), !writes.isEmpty(), holds, results);
    }

    private OperationResult evaluate(Operation operation, List<Operation> writes) {
        return switch (operation) {
            case Operation.Put put -> {
                writes.add(put);
                yield new OperationResult.Put(
                        next(put.key(), put.lease(), put.value().size()), pair(put.key()));
            }
            case Operation.Increment increment
            when adds -> {
                long sum = increment.addTo(pair(increment.key()).map(KeyValue::value));
                writes.add(Operation.put(increment.key(), Value.of("" + sum)));
                yield new OperationResult.Increment(next(increment.key(), 0, ("" + sum).length()), sum);
            }
            case Operation.Delete delete -> {
                writes.add(delete);
                yield new OperationResult.Delete(pairs(delete.keys(), 0));
            }
            case Operation.Nested(Transaction part) -> {
                boolean succeeded = part.conditions().stream().allMatch(this::holds);
                writes.addAll(succeeded ? part.then() : List.of());
                yield new OperationResult.Nested(succeeded, List.of());
            }
            case Operation.Get get -> new OperationResult.Get(pair(get.key()));
            default -> throw new Failure(StoreException.Kind.INVALID, Outcome.NOT_APPLIED, "no such operation");
        };
    }

    private Optional<KeyValue> pair(Key key) {
        return pairs(KeyRange.only(key), 0).stream().findFirst();
    }

    private KeyVersion next(Key key, long lease, long valueBytes) {
        return new KeyVersion(key, newest() + 1, 0, 1, 1, 1, 1, lease, "", valueBytes);
    }

    @Override
    public boolean keepsReplaced() {
        return true;
    }

    @Override
    public Transactor transactor() {
        return transactor;
    }

    @Override
    public TypedStore store() {
        return store;
    }

    @Override
    public Backend backend(long first) {
        return new Backend() {
            private long pinned = first;

            @Override
            public Optional<KeyValue> get(byte[] key) {
                return range(Span.only(key), false, false, 1).findFirst();
            }

            @Override
            public List<Optional<KeyValue>> getAll(List<byte[]> keys) {
                reads.addAndGet(1 - keys.size()); // They count as one round trip.
                return Backend.super.getAll(keys);
            }

            @Override
            public Stream<KeyValue> range(Span span, boolean reverse, boolean keysOnly, int limit) {
                reads.incrementAndGet();
                List<KeyValue> found = pairs(span.keys(), revision());
                return (reverse ? found.reversed() : found).stream().limit(limit);
            }

            @Override
            public long revision() {
                pinned = pinned == 0 ? newest() : pinned;
                return pinned;
            }
        };
    }

    private synchronized boolean awaitChange(KeyRange keys, long revision, Duration patience) {
        try {
            if (pairs(keys, revision).equals(pairs(keys, 0))) {
                TimeUnit.NANOSECONDS.timedWait(this, patience.toNanos());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return !pairs(keys, revision).equals(pairs(keys, 0));
    }

    private record Kept(MemoryPort port, Lease lease, CompletableFuture<StoreException> lost) implements KeptLease {
        @Override
        public boolean isHeld() {
            return !lost.isDone();
        }

        @Override
        public boolean hasEnded() {
            return false;
        }

        @Override
        public void close() {
            port.store.revoke(lease.id());
            port.revocations.release();
        }
    }

    /// Has the calls that a port needs, and all that join a transaction.
    private final class MemoryStore extends AbstractStore {
        @Override
        protected Structures structures() {
            return structures;
        }

        @Override
        protected Optional<KeyValue> getAlone(Key key, View view) {
            return backend(view.revision()).get(key.stored());
        }

        @Override
        protected long countAlone(RangeQuery query) {
            return pairs(query.selector(), query.view().revision()).size();
        }

        @Override
        protected RangeCursor rangeAlone(RangeQuery query) {
            return new JoinedCursor(new Attempt(backend(0), _ -> {}, List.of()), query);
        }

        @Override
        protected long revisionAlone() {
            return newest();
        }

        @Override
        protected Commit commitAlone(Transaction transaction) {
            return commitIf(transaction);
        }

        @Override
        public KeptLease keepLease(Duration ttl) {
            return new Kept(MemoryPort.this, new Lease(leases.incrementAndGet(), ttl, 1), leaseLoss);
        }

        @Override
        public Optional<Duration> renew(long lease) {
            return renewal.apply(lease);
        }

        @Override
        public long revoke(long lease) {
            transactor.refuseInTransaction("a revocation");
            synchronized (MemoryPort.this) {
                List<Operation.Delete> ends = pairs(KeyRange.all(), 0).stream()
                        .filter(pair -> pair.version().lease() == lease)
                        .map(pair -> Operation.delete(pair.key()))
                        .toList();
                apply(ends);
                return ends.size();
            }
        }

        /// Its batches tell only that something has changed.
        @Override
        public Watch watch(WatchQuery query) {
            beforeWatch.run();
            watches.release();
            long before = query.fromRevision() - 1;
            return new AbstractWatch(before) {
                @Override
                protected WatchBatch await(Duration patience) {
                    WatchEvent some = new WatchEvent.Deleted(before + 1, Key.of("some"), 0, 0, "", Optional.empty());
                    return new WatchBatch(
                            awaitChange(query.keys(), before, patience) ? List.of(some) : List.of(), before);
                }

                @Override
                public String positionOf(long revision) {
                    throw new UnsupportedOperationException();
                }

                @Override
                protected boolean isClosed() {
                    return false;
                }

                @Override
                public void close() {}
            };
        }

        @Override
        protected Optional<KeyVersion> getStreamAlone(Key key, View view, OutputStream sink) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected SweptBatch sweepBatch(KeyRange range, Sweep sweep, Note note) {
            throw new UnsupportedOperationException();
        }

        @Override
        public KeyVersion putStream(Key key, InputStream source) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Commit> commitAsync(Transaction transaction) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Lease grant(Duration ttl) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<LeaseStatus> lease(long id) {
            throw new UnsupportedOperationException();
        }

        @Override
        public PointInTime findRevision(Instant time) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected HistoryPage historyAlone(HistoryQuery query) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected Batch<Undone> undoBatch(Undo undo, Batch.Start start) {
            throw new UnsupportedOperationException();
        }

        @Override
        public LogPage log(LogQuery query) {
            throw new UnsupportedOperationException();
        }

        @Override
        public DiffPage diff(DiffQuery query) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean eraseMessage(long change) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected Batch<Reverted> revertBatch(Revert revert, Batch.Start start) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {
            structures.close(true);
        }
    }
}

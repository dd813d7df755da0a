package dev.longboat.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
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
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A store in memory that keeps every revision, counts its reads, and fails on order. Guarded by
/// its monitor.
final class MemoryPort implements StorePort<MemoryPort.Pair> {
    record Pair(Write.Put put, long revision) {}

    /// A failure that was ordered.
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final FailureKind kind;

        Failure(FailureKind kind, String message) {
            super(message);
            this.kind = kind;
        }
    }

    final AtomicInteger reads = new AtomicInteger();
    final AtomicLong pausedNanos = new AtomicLong();
    final AtomicBoolean losesNextResponse = new AtomicBoolean();

    /// A commit with more writes is refused.
    volatile int writesMax = Integer.MAX_VALUE;

    /// Gets a permit for each watch that begins.
    final Semaphore watches = new Semaphore(0);

    volatile Runnable beforeWatch = () -> {};
    final CompletableFuture<String> leaseLoss = new CompletableFuture<>();

    private final AtomicLong leases = new AtomicLong();
    private final List<NavigableMap<byte[], Pair>> revisions =
            new ArrayList<>(List.of(new TreeMap<>(Arrays::compareUnsigned)));
    private final Transactor<Pair> transactor = new Transactor<>(new Pacing() {
        @Override
        public long nanos() {
            return pausedNanos.get();
        }

        @Override
        public void pause(long nanosMax) {
            pausedNanos.addAndGet(nanosMax);
        }
    });

    /// Writes as another process would.
    void rivalPuts(String key, String value) {
        apply(List.of(new Write.Put(key.getBytes(UTF_8), value.getBytes(UTF_8), 0, 0)));
    }

    private synchronized long apply(Collection<? extends Write> writes) {
        NavigableMap<byte[], Pair> next = new TreeMap<>(revisions.getLast());
        revisions.add(next);
        writes.forEach(write ->
                next.compute(write.key(), (_, _) -> write instanceof Write.Put put ? new Pair(put, newest()) : null));
        notifyAll();
        return newest();
    }

    private synchronized long newest() {
        return revisions.size();
    }

    private synchronized List<Pair> pairs(Span span, long revision) {
        return List.copyOf(span.slice(revisions.get((int) (revision == 0 ? newest() : revision) - 1))
                .values());
    }

    private long revisionOf(byte[] key) {
        return pairs(Span.only(key), 0).stream().mapToLong(Pair::revision).sum();
    }

    private synchronized Optional<Long> commitIf(ReadSet seen, long revision, Collection<Write> writes) {
        if (writes.size() > writesMax) {
            throw new Failure(FailureKind.ABORTED, "too many writes");
        }
        boolean holds = seen.keys().entrySet().stream().allMatch(read -> revisionOf(read.getKey()) == read.getValue())
                && seen.spans().stream()
                        .flatMap(span -> pairs(span, 0).stream())
                        .allMatch(pair -> pair.revision() <= revision);
        Optional<Long> done = holds ? Optional.of(apply(writes)) : Optional.empty();
        if (losesNextResponse.getAndSet(false)) {
            throw new Failure(FailureKind.OUTCOME_UNKNOWN, "no response");
        }
        return done;
    }

    @Override
    public Transactor<Pair> transactor() {
        return transactor;
    }

    @Override
    public Backend<Pair> backend(long first) {
        return new Backend<>() {
            private long pinned = first;

            @Override
            public Optional<Pair> get(byte[] key) {
                return range(Span.only(key), false, false, 1).findFirst();
            }

            @Override
            public Stream<Pair> range(Span span, boolean reverse, boolean keysOnly, int limit) {
                reads.incrementAndGet();
                pinned = pinned == 0 ? newest() : pinned;
                return (reverse ? pairs(span, pinned).reversed() : pairs(span, pinned))
                        .stream().limit(limit);
            }

            @Override
            public long revision() {
                return pinned;
            }

            @Override
            public Optional<Long> commit(ReadSet seen, Collection<Write> writes) {
                return commitIf(seen, pinned, writes);
            }

            @Override
            public void release() {
                pinned = 0;
            }

            @Override
            public boolean isStale(RuntimeException failure) {
                return false;
            }

            @Override
            public Version version(Pair pair) {
                return new Version(pair.put().key(), pair.revision(), pair.put().lease(), value(pair).length);
            }

            @Override
            public byte[] value(Pair pair) {
                return pair.put().value();
            }

            @Override
            public Pair pending(Write.Put put) {
                return new Pair(put, 0);
            }

            @Override
            public RuntimeException failure(Reason reason, String message) {
                return new Failure(reason == Reason.CONFLICT ? FailureKind.CONFLICT : FailureKind.ABORTED, message);
            }
        };
    }

    @Override
    public Backend<Pair> uninterruptibleBackend() {
        return backend(0);
    }

    @Override
    public Span prefix(byte[] bytes) {
        byte[] end = bytes.clone();
        end[end.length - 1]++;
        return new Span(bytes, end);
    }

    @Override
    public byte @Nullable [] get(byte[] key, long revision) {
        return backend(revision).get(key).map(pair -> pair.put().value()).orElse(null);
    }

    @Override
    public long count(Span span, long revision) {
        return pairs(span, revision).size();
    }

    @Override
    public long revisionAt(Instant time) {
        throw new UnsupportedOperationException("this store has no clock");
    }

    @Override
    public void deleteAll(Span span) {
        delete(span, _ -> true);
    }

    private synchronized void delete(Span span, Predicate<Write.Put> filter) {
        apply(pairs(span, 0).stream()
                .map(Pair::put)
                .filter(filter)
                .map(put -> new Write.Delete(put.key()))
                .toList());
    }

    @Override
    public synchronized boolean awaitChange(Span span, long revision, Countdown timeout) throws InterruptedException {
        beforeWatch.run();
        watches.release();
        while (pairs(span, revision).equals(pairs(span, 0))) {
            if (timeout.isOver()) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, timeout.leftNanos());
        }
        return true;
    }

    @Override
    public RenewedLease keepLease(Duration ttl) {
        return new Lease(this, leases.incrementAndGet(), leaseLoss);
    }

    private record Lease(MemoryPort store, long id, CompletableFuture<String> lost) implements RenewedLease {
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
            store.delete(new Span(new byte[0], new byte[0]), put -> put.lease() == id);
        }
    }

    @Override
    public boolean isOutage(Throwable failure) {
        return failure instanceof Failure ordered
                && (ordered.kind == FailureKind.UNAVAILABLE || ordered.kind == FailureKind.OUTCOME_UNKNOWN);
    }

    @Override
    public FailureKind kindOf(RuntimeException failure) {
        return failure instanceof Failure ordered ? ordered.kind : FailureKind.OTHER;
    }
}

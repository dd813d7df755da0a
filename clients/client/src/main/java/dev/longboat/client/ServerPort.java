package dev.longboat.client;

import dev.longboat.optimistic.Backend;
import dev.longboat.optimistic.Countdown;
import dev.longboat.optimistic.Span;
import dev.longboat.optimistic.StorePort;
import dev.longboat.optimistic.Transactor;
import dev.longboat.proto.v1.ErrorReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Connects a client with its maps, locks and queues. All their reads are linearizable. Safe for
/// concurrent use.
final class ServerPort implements StorePort<KeyValue> {
    private static final Set<String> FULL = Set.of(
            ErrorReason.OVERLOADED.name(),
            ErrorReason.DISK_FULL.name(),
            ErrorReason.QUOTA_REACHED.name(),
            ErrorReason.TOO_MANY_FILES.name(),
            ErrorReason.TOO_MANY_LEASES.name());

    private final LongboatClient client;
    private final CallDriver calls;

    ServerPort(LongboatClient client, CallDriver calls) {
        this.client = client;
        this.calls = calls.reading(Freshness.NEWEST);
    }

    @Override
    public Transactor<KeyValue> transactor() {
        return calls.transactor();
    }

    @Override
    public Backend<KeyValue> backend(long revision) {
        return new ServerBackend(calls, revision, true);
    }

    @Override
    public Backend<KeyValue> uninterruptibleBackend() {
        return new ServerBackend(calls, 0, false);
    }

    @Override
    public Span prefix(byte[] bytes) {
        return TransactionContext.span(new KeyRange.Prefix(Key.of(bytes)));
    }

    @Override
    public byte @Nullable [] get(byte[] key, long revision) {
        View view = View.at(revision);
        return LargeGet.whole(calls, view, calls.run(UnaryCall.get(Key.of(key), view, false)))
                .map(pair -> pair.value().bytes())
                .orElse(null);
    }

    @Override
    public long count(Span span, long revision) {
        RangeQuery query = RangeQuery.of(ServerBackend.keys(span)).in(View.at(revision));
        return calls.run(() -> RangeCount.read(calls, query));
    }

    @Override
    public long revisionAt(Instant time) {
        return client.revisionAt(time);
    }

    @Override
    public void deleteAll(Span span) {
        client.sweep(ServerBackend.keys(span), new Sweep.Delete());
    }

    @Override
    public boolean awaitChange(Span span, long revision, Countdown timeout) throws InterruptedException {
        WatchQuery query =
                WatchQuery.of(ServerBackend.keys(span)).from(revision + 1).withoutValues();
        return WaitDriver.within(timeout.leftNanos(), () -> firstChange(query, timeout))
                .isPresent();
    }

    /// Only a wait that has an end of its own outlasts any outage.
    private WatchEvent firstChange(WatchQuery query, Countdown timeout) {
        try (Watch watch = timeout.isEndless() ? client.watch(query) : client.watchForever(query)) {
            List<WatchEvent> events = List.of();
            while (events.isEmpty()) {
                events = watch.next().events();
            }
            return events.getFirst();
        }
    }

    @Override
    public RenewedLease keepLease(Duration ttl) {
        return new Kept(client.keepLease(ttl));
    }

    private record Kept(KeptLease kept) implements RenewedLease {
        @Override
        public long id() {
            return kept.lease().id();
        }

        @Override
        public boolean isHeld() {
            return kept.isHeld();
        }

        @Override
        public CompletableFuture<String> lost() {
            return kept.lost().thenApply(failure -> String.valueOf(failure.getMessage()));
        }

        @Override
        public boolean hasEnded() {
            return kept.lost().thenApply(RenewalDriver::isGone).getNow(false);
        }

        @Override
        public void close() {
            kept.close();
        }
    }

    @Override
    public boolean isOutage(Throwable failure) {
        return failure instanceof LongboatException.Unavailable
                || failure instanceof LongboatException.DeadlineExceeded
                || failure instanceof LongboatException.OutcomeUnknown
                || (failure instanceof LongboatException.ResourceExhausted refusal && FULL.contains(refusal.reason()));
    }

    @Override
    public FailureKind kindOf(RuntimeException failure) {
        if (failure instanceof LongboatException.Conflict) {
            return FailureKind.CONFLICT;
        } else if (failure instanceof LongboatException known && Failures.mayRepeat(known)) {
            return FailureKind.UNAVAILABLE;
        } else if (failure instanceof LongboatException known) {
            return known.outcome() == Outcome.NOT_APPLIED ? FailureKind.ABORTED : FailureKind.OUTCOME_UNKNOWN;
        }
        return FailureKind.OTHER;
    }
}

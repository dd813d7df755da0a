package dev.longboat.client;

import dev.longboat.api.Commit;
import dev.longboat.api.Freshness;
import dev.longboat.api.KeptLease;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.optimistic.Backend;
import dev.longboat.optimistic.StorePort;
import dev.longboat.optimistic.Transactor;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Deadline;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Connects a client with its maps, locks and queues. All their reads are linearizable. Safe for
/// concurrent use.
final class ServerPort implements StorePort {
    private static final Set<String> FULL = Set.of(
            ErrorReason.OVERLOADED.name(),
            ErrorReason.DISK_FULL.name(),
            ErrorReason.QUOTA_REACHED.name(),
            ErrorReason.TOO_MANY_FILES.name(),
            ErrorReason.TOO_MANY_LEASES.name());

    private final LongboatClient client;
    private final CallDriver calls;

    /// What the server has last said of its retention, and until when that is believed.
    private volatile boolean keepsReplaced;

    private volatile Deadline retentionKnown = Deadline.after(0, TimeUnit.SECONDS);

    ServerPort(LongboatClient client, CallDriver calls) {
        this.client = client;
        this.calls = calls.reading(Freshness.NEWEST);
    }

    @Override
    public Transactor transactor() {
        return calls.transactor();
    }

    @Override
    public TypedStore store() {
        return client.linearizable();
    }

    @Override
    public Backend backend(long revision) {
        return new ServerBackend(calls, revision);
    }

    @Override
    public RuntimeException failure(Reason reason, String message) {
        return switch (reason) {
            case CONFLICT ->
                new LongboatException.Conflict(Failures.cause(Code.ABORTED, ErrorReason.CONFLICT, message));
            case TOO_LARGE -> Failures.invalid(ErrorReason.TRANSACTION_TOO_LARGE, message);
            case INTERRUPTED, CLOSED -> Failures.local(Code.CANCELLED, message);
        };
    }

    @Override
    public Commit commit(Transaction transaction, boolean isInterruptible) {
        Supplier<Commit> sending = () -> calls.run(UnaryCall.transact(calls, transaction));
        return isInterruptible ? sending.get() : WaitDriver.uninterruptibly(sending);
    }

    @Override
    public boolean keepsReplaced() {
        if (retentionKnown.isExpired()) {
            keepsReplaced = LogCalls.horizons(calls).getKeepsReplaced();
            retentionKnown = Deadline.after(1, TimeUnit.SECONDS);
        }
        return keepsReplaced;
    }

    @Override
    public boolean mayWait() {
        return !Delivery.isRunning();
    }

    /// Only a wait that has an end of its own outlasts any outage.
    @Override
    public Watch watch(WatchQuery query, boolean isEndless) {
        return isEndless ? client.watch(query) : client.watchForever(query);
    }

    @Override
    public KeptLease keepLease(Duration ttl) {
        return RenewalDriver.begin(calls, ttl, RenewalDriver::now);
    }

    @Override
    public boolean mayRepeat(StoreException failure) {
        return failure instanceof LongboatException known && Failures.mayRepeat(known);
    }

    @Override
    public boolean isOutage(Throwable failure) {
        return failure instanceof LongboatException.Unavailable
                || failure instanceof LongboatException.DeadlineExceeded
                || failure instanceof LongboatException.OutcomeUnknown
                || (failure instanceof LongboatException.ResourceExhausted refusal && FULL.contains(refusal.reason()));
    }
}

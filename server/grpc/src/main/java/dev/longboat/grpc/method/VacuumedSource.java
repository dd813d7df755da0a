package dev.longboat.grpc.method;

import dev.longboat.access.GuardedStore;
import dev.longboat.access.Right;
import dev.longboat.api.BackupException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.calls.Reply;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Holds a copy of the store back until it would lack what was purged or erased before the call. No
/// thread waits meanwhile. Confined to one thread at a time.
public final class VacuumedSource implements ReplySource {
    private final GuardedStore store;
    private final Runnable signal;
    private final ReplySource copy;
    private @Nullable CompletableFuture<Void> ready;
    private boolean isWaiting;

    /// @param copy takes its image when it is first asked for a message
    public VacuumedSource(GuardedStore store, Runnable signal, ReplySource copy) {
        this.store = store;
        this.signal = signal;
        this.copy = copy;
    }

    @Override
    public Optional<Reply> next() {
        if (ready == null) {
            store.requireOnAll(Right.ADMIN, "copy the whole store");
            ready = store.space().readyForCopy();
            var _ = ready.whenComplete((_, _) -> signal.run());
        }
        isWaiting = !ready.isDone();
        if (isWaiting) {
            return Optional.empty();
        }
        if (ready.isCompletedExceptionally() && ready.exceptionNow() instanceof BackupException refusal) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.CONFLICT, String.valueOf(refusal.getMessage()));
        }
        ready.join();
        return copy.next();
    }

    @Override
    public boolean isWaiting() {
        return isWaiting;
    }

    @Override
    public void close() {
        copy.close();
    }
}

package dev.longboat.engine.internal.commit;

import dev.longboat.engine.internal.shared.Caller;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// What one write has taken from the [Caller.Purse] of its caller. A caller without a purse has
/// room for everything. Confined to one thread at a time.
public final class Copies {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine.Copies");

    private final Optional<Caller.Purse> purse;
    private long bytes;

    public Copies(Caller caller) {
        this.purse = caller.purse();
    }

    /// Takes room for a copy, and returns whether there was any.
    boolean tryKeep(long more) {
        if (more == 0 || purse.isEmpty()) {
            return true;
        }
        if (!purse.get().tryTake(more)) {
            return false;
        }
        bytes += more;
        return true;
    }

    /// Returns the exception for a write whose copies found no room.
    RuntimeException refusal() {
        return purse.orElseThrow().refusal();
    }

    /// Returns the outcome of a write that makes no more copies. Their room is given back before
    /// the result completes.
    public <T> CompletableFuture<T> releasedAfter(CompletableFuture<T> write) {
        return bytes == 0 ? write : write.whenComplete((_, _) -> release());
    }

    /// Gives back all the room. A purse that throws does not change the outcome of the write.
    void release() {
        long taken = bytes;
        bytes = 0;
        try {
            if (taken > 0) {
                purse.orElseThrow().give(taken);
            }
        } catch (RuntimeException e) {
            LOGGER.log(System.Logger.Level.WARNING, "the purse of a caller has not taken its bytes back", e);
        }
    }
}

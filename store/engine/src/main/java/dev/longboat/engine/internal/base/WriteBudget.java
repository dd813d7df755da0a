package dev.longboat.engine.internal.base;

import dev.longboat.api.ResourceExhaustedException;
import java.util.concurrent.atomic.AtomicLong;

/// Backpressure: limits the heap that is taken by work for which callers do not wait, because they
/// could ask for more and more of it. Memory is taken when such work is let in, and given back when
/// it has been answered.
///
/// A caller that waits for an answer asks for nothing else meanwhile. It needs no budget, and so it
/// is never refused. Nor does an accounted `Caller` need any.
///
/// Safe for concurrent use.
public final class WriteBudget {
    private static final long BYTES_MAX = MemoryBudget.QUEUED_BYTES_MAX;

    private final AtomicLong taken = new AtomicLong();

    /// Takes memory if there is any left, and returns whether there was. The last work that is let
    /// in may take more than is left, so that work of any size is let in by a store that has little
    /// to do. Work that needs no memory is always let in.
    public boolean tryTake(long bytes) {
        if (bytes > 0 && taken.get() > BYTES_MAX) {
            return false;
        }
        take(bytes);
        return true;
    }

    /// Takes memory, whether or not there is any left.
    public void take(long bytes) {
        taken.addAndGet(bytes);
    }

    public void release(long bytes) {
        taken.addAndGet(-bytes);
    }

    /// Returns the exception for a caller that found the budget used up.
    public ResourceExhaustedException refusal() {
        return new ResourceExhaustedException(
                ResourceExhaustedException.Reason.OVERLOADED,
                "writes that nobody waits for take " + taken.get() + " bytes, at most " + BYTES_MAX
                        + " may: wait for some of them, or try again later");
    }
}

package dev.longboat.grpc.method;

import dev.longboat.calls.ConnectionBudget;

/// How a [BatchedMethod] gathers requests. Immutable.
///
/// @param start when a batch begins that is not full
/// @param itemsMax the number of requests that fill a batch
/// @param itemBytes the heap that a request takes besides its bytes on the wire
public record BatchPolicy(Start start, int itemsMax, int itemBytes) {
    /// The heap of a request that is only read.
    private static final int READ_BYTES = 64;

    /// The heap of a request that shares its transaction with others, for a condition and an
    /// operation.
    private static final int PART_BYTES = 512;

    /// Gathers the requests that arrive while the last batch is carried out. So no request waits
    /// for another that may never come, and requests that are sent together share commits.
    public static BatchPolicy asTheyCome(int itemsMax) {
        return new BatchPolicy(Start.AT_ONCE, itemsMax, ConnectionBudget.WRITE_BYTES);
    }

    /// Gathers batches of `itemsMax` requests. The last batch begins when the caller has
    /// half-closed, or has sent nothing for a moment.
    public static BatchPolicy inChunksOf(int itemsMax) {
        return new BatchPolicy(Start.AFTER_A_PAUSE, itemsMax, PART_BYTES);
    }

    /// Gathers all requests into one batch, which begins when the caller has half-closed.
    public static BatchPolicy toTheEnd() {
        return new BatchPolicy(Start.AT_THE_END, Integer.MAX_VALUE, READ_BYTES);
    }

    /// When a batch begins that is not full.
    public enum Start {
        AT_ONCE,
        AFTER_A_PAUSE,
        AT_THE_END
    }
}

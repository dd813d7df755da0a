package dev.longboat.web;

import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.proto.v1.ErrorReason;

/// How long something may be that a connection holds in memory, at a server without other work. It
/// tells what can never fit from what does not fit now. Immutable.
///
/// @param heapShare how many bytes of memory each of its bytes takes
public record MemoryLimit(ConnectionBudget budget, int heapShare) {
    /// One part in so many of a connection's share is left for heads and idle connections.
    private static final int MARGIN_PARTS = 16;

    /// Returns the longest length for which it is worth trying again.
    public long bytesMax() {
        return (budget.roomMax() - budget.roomMax() / MARGIN_PARTS) / heapShare;
    }

    /// Returns the refusal of something for which there was no room. It is final if there never is.
    ///
    /// @param what its name, such as `the request`
    public Failure refusal(String what, long bytes) {
        if (bytes <= bytesMax()) {
            return budget.refusal();
        }
        return Failure.of(
                ErrorReason.VALUE_TOO_LARGE,
                what + " is longer than " + bytesMax() + " bytes, which is all that this server's --call-budget"
                        + " allows over HTTP; lbclient sends and reads long values in pieces",
                "bytes_max",
                bytesMax());
    }
}

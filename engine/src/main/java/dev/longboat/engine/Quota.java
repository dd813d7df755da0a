package dev.longboat.engine;

import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreException;
import java.util.function.LongSupplier;

/// Limits how many bytes a store's live files may take. The quota is exceeded from when they take
/// more until they take 5 % less than it allows, or until housekeeping comes to rest below it. What
/// was admitted before may exceed it by one step of the journal. Safe for concurrent use.
final class Quota {
    private static final int HYSTERESIS = 20;

    private final long bytes;
    private final LongSupplier usedBytes;
    private volatile boolean exceeded;

    /// @param bytes the quota; 0 for none
    /// @param usedBytes counts the bytes of live files; called often
    Quota(long bytes, LongSupplier usedBytes) {
        this.bytes = bytes;
        this.usedBytes = usedBytes;
    }

    /// The quota in bytes; 0 for none.
    long bytes() {
        return bytes;
    }

    long usedBytes() {
        return usedBytes.getAsLong();
    }

    /// Returns how many more bytes the files may take.
    long bytesLeft() {
        return bytes == 0 ? Long.MAX_VALUE : Math.max(0, bytes - usedBytes());
    }

    boolean isExceeded() {
        if (bytes == 0) {
            return false;
        }
        long used = usedBytes();
        if (used > bytes) {
            exceeded = true;
        } else if (used <= bytesToReturn()) {
            exceeded = false;
        }
        return exceeded;
    }

    /// Notes that no more space will be freed. The files may have exceeded the quota only for a
    /// while, as during a move of values, and waiting for less would then be in vain.
    void noteRest() {
        if (usedBytes() < bytes) {
            exceeded = false;
        }
    }

    /// Whether the files take more than they must go back to when the quota is exceeded.
    boolean isNear() {
        return bytes > 0 && usedBytes() > bytesToReturn();
    }

    /// Returns the exception for new values while the quota is exceeded.
    StoreException refusal() {
        return ResourceExhaustedException.overQuota(usedBytes(), bytes, bytesToReturn());
    }

    private long bytesToReturn() {
        return bytes - bytes / HYSTERESIS;
    }
}

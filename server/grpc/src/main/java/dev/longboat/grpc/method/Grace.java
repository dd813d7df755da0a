package dev.longboat.grpc.method;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// The time for which the answers to a group of writes may keep files that the store needs. It
/// lasts as long as they are read fast enough, so a long delete is not cut off while it frees a
/// full store. The time that `StallTimeout` gives comes after it. Safe for concurrent use.
final class Grace {
    /// The time at the beginning. It is longer than the time between two looks of `StallTimeout`,
    /// which therefore counts anew for each group.
    private static final int FIRST_MILLIS = 2500;

    /// How many bytes must be sent to earn another millisecond.
    private static final int BYTES_PER_MILLI = 600;

    /// The most time that a caller can save up by reading faster.
    private static final int SAVED_MILLIS_MAX = 5000;

    private final LongSupplier uptimeMillis;
    private final AtomicLong endMillis = new AtomicLong();

    Grace(LongSupplier uptimeMillis) {
        this.uptimeMillis = uptimeMillis;
    }

    /// Gives at least the first time again: for another group, or because nobody needs the room.
    void renew() {
        endMillis.accumulateAndGet(uptimeMillis.getAsLong() + FIRST_MILLIS, Math::max);
    }

    /// Adds the time that the caller may take to read an answer. The end never moves back.
    void lengthenFor(int bytes) {
        long savedEndMax = uptimeMillis.getAsLong() + SAVED_MILLIS_MAX;
        endMillis.updateAndGet(end -> Math.max(end, Math.min(end, savedEndMax) + bytes / BYTES_PER_MILLI));
    }

    boolean isOver() {
        return uptimeMillis.getAsLong() >= endMillis.get();
    }
}

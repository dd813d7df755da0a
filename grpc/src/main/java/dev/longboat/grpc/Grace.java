package dev.longboat.grpc;

import java.util.concurrent.atomic.AtomicLong;

/// The time for which the answers to a group of writes may keep files that the store needs. It
/// lasts as long as they are read briskly, so a long delete is not cut off while it frees a full
/// store. Safe for concurrent use.
final class Grace {
    /// The time at the beginning. [Patience] looks at least once meanwhile.
    private static final int FIRST_MILLIS = 2500;

    /// How many bytes must be sent to earn another millisecond.
    private static final int BRISK_BYTES_A_MILLI = 600;

    private final DoorStatistics statistics;

    /// When the grace ends, by the server's uptime.
    private final AtomicLong endMillis = new AtomicLong();

    Grace(DoorStatistics statistics) {
        this.statistics = statistics;
    }

    /// Begins anew, for another group.
    void begin() {
        endMillis.set(statistics.uptimeMillis() + FIRST_MILLIS);
    }

    /// Adds the time that a brisk caller needs to read an answer.
    void lengthenFor(Reply sent) {
        endMillis.addAndGet(sent.bytes() / BRISK_BYTES_A_MILLI);
    }

    boolean isOver() {
        return statistics.uptimeMillis() >= endMillis.get();
    }
}

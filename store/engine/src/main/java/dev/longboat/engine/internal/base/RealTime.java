package dev.longboat.engine.internal.base;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.Clock;
import dev.longboat.rows.DeadlineRows.Reading;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/// The clock of the deadlines that puts give their keys. While the store runs, it goes by the
/// monotonic clock, so a jump of the wall clock ends nothing. The wall clock only measures a stop:
/// from the last stored [Reading] to the start. Safe for concurrent use.
///
/// A follower keeps this time too, and corrects it by the readings of its leader. So a new leader
/// goes on with the time of the old one, even if their wall clocks differ.
public final class RealTime {
    /// Wall clocks differ, and entries take time. Less than this is no reason to set the time back.
    private static final long SLACK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Clock clock;

    /// The last entry that the store had at its start. A node may apply it only later.
    private final long startIndex;

    /// How far this time is ahead of the monotonic clock.
    @GuardedBy("this")
    private long aheadNanos;

    /// Whether the time goes back to a reading, and not only to the wall clock.
    @GuardedBy("this")
    private boolean isSet;

    /// Whether the last reading agreed with this time. If the next one seems old, it was applied
    /// late, as after an election, and a slow wall clock must not set the time back to it.
    @GuardedBy("this")
    private boolean hasAgreed;

    /// When this follower last had all that was committed, by the monotonic clock.
    @GuardedBy("this")
    private OptionalLong currentNanos = OptionalLong.empty();

    RealTime(Clock clock, long startIndex) {
        this.startIndex = startIndex;
        this.clock = clock;
        this.aheadNanos = ahead(Math.max(1, clock.wallMillis()), clock.monotonicNanos());
    }

    public synchronized long millis() {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() + aheadNanos);
    }

    /// Returns what is to be stored of this moment.
    public Reading read() {
        return new Reading(millis(), Math.max(0, clock.wallMillis()));
    }

    /// Takes the newest stored reading, at the start and whenever one is applied.
    ///
    /// @param index that of the entry with the reading
    public synchronized void take(Reading stored, long index) {
        if (stored.equals(Reading.NONE)) {
            return;
        }
        long now = clock.monotonicNanos();
        long byWall = ahead(stored.realMillis() + Math.max(0, clock.wallMillis() - stored.wallMillis()), now);
        boolean isAhead = !hasAgreed && byWall < aheadNanos - SLACK_NANOS;
        if (!isSet || index <= startIndex || isAhead) {
            isSet = true;
            aheadNanos = byWall;
        }
        // The reading was made before now, and after this node last had all entries.
        if (currentNanos.isPresent()) {
            aheadNanos = Math.min(aheadNanos, ahead(stored.realMillis() + 1, currentNanos.getAsLong()));
        }
        aheadNanos = Math.max(aheadNanos, ahead(stored.realMillis(), now));
        hasAgreed = index > startIndex && aheadNanos - ahead(stored.realMillis(), now) <= SLACK_NANOS;
    }

    /// Notes that a follower has applied all that was committed by a time of the monotonic clock.
    public synchronized void caughtUp(long nanos) {
        currentNanos = OptionalLong.of(nanos);
    }

    private static long ahead(long millis, long monotonicNanos) {
        return TimeUnit.MILLISECONDS.toNanos(millis) - monotonicNanos;
    }
}

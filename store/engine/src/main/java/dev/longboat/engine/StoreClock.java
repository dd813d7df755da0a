package dev.longboat.engine;

import dev.longboat.engine.internal.lsm.ClockCorrections;
import dev.longboat.engine.internal.read.ClockCheck;
import java.time.Duration;
import java.time.Instant;

/// The time with which a store stamps its commits. It never goes back by itself. So after one start
/// with a clock that was ahead, it stands still in the future until somebody corrects it. Safe for
/// concurrent use.
///
/// ```java
/// StoreClock clock = StoreClock.of(store);
/// if (clock.ahead().isPositive()) {
///     clock.correct();    // only if the clock of this machine is right
/// }
/// ```
public final class StoreClock {
    private final Store store;
    private final ClockCheck check;

    private StoreClock(Store store) {
        this.store = store;
        this.check = store.parts.reads().clockCheck();
    }

    /// Returns the clock of a store.
    public static StoreClock of(Store store) {
        return new StoreClock(store);
    }

    /// Returns what the clock of this machine says.
    public Instant now() {
        return Instant.ofEpochMilli(check.clock().wallMillis());
    }

    /// Returns how far the last commit is ahead of that; zero up to five seconds. Never blocks.
    public Duration ahead() {
        return Duration.ofMillis(check.aheadMillis());
    }

    /// Gives new commits the time of this machine, and waits until that is durable. Stored stamps
    /// stay, and still grow along each key. [Store#revisionAt] refuses the times between the last
    /// commit with an earlier stamp and now. No history, lease or token ends early.
    ///
    /// @return by how much the time went back; zero if it was not ahead
    public Duration correct() {
        store.parts.reads().barrier().awaitCurrent();
        Duration ahead = ahead();
        if (ahead.isPositive()) {
            var _ = store.commit(ClockCorrections.request(check.clock().accept()));
        }
        return ahead;
    }
}

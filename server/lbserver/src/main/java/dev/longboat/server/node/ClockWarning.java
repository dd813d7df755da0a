package dev.longboat.server.node;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreClock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// Says that the commits of a store are stamped ahead of the clock. Immutable; holds no state.
public final class ClockWarning {
    private ClockWarning() {}

    /// Returns the sentences for a log or a verdict; empty if all is well.
    public static Optional<String> of(Store store) {
        StoreClock clock = StoreClock.of(store);
        return Optional.of(clock.ahead())
                .filter(Duration::isPositive)
                .map(
                        ahead ->
                                "Commits are stamped " + clock.now().plus(ahead).truncatedTo(ChronoUnit.SECONDS)
                                        + ", which is ahead of this server's clock. If the clock is right now, run lbclient clock correct.");
    }
}

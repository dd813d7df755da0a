package dev.longboat.server.health;

import dev.longboat.calls.ConditionType;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreClock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Compares the clock of this server with its last commit, and with those of the other nodes.
/// Immutable.
///
/// @param offsets tells how far the clock of each node that answers is ahead, by its name
public record ClockCheck(Store store, Supplier<Map<String, Duration>> offsets) implements HealthCheck {
    /// From here on, the node that is behind takes the other's commits for those of a wrong clock.
    private static final Duration SKEW_MAX = Duration.ofSeconds(5);

    @Override
    public List<HealthFinding> check() {
        Map<String, Duration> others = offsets.get();
        List<HealthFinding> skewed = others.entrySet().stream()
                .filter(other -> other.getValue().abs().compareTo(SKEW_MAX) > 0)
                .map(other -> skew(other.getKey(), other.getValue()))
                .toList();
        boolean agreesWithMajority = 2 * skewed.size() <= others.size();
        return Stream.concat(commitsAhead(store).stream(), agreesWithMajority ? Stream.empty() : skewed.stream())
                .toList();
    }

    static HealthFinding skew(String other, Duration ahead) {
        return new HealthFinding(
                ConditionType.CLOCK_SKEW,
                other,
                "This server's clock is " + ahead.abs().plusMillis(500).toSeconds() + " s "
                        + (ahead.isPositive() ? "behind" : "ahead of") + " that of " + other + ".",
                "Set the wrong clock right, and keep it so with NTP.");
    }

    /// Says if the commits of a store are stamped ahead of the clock.
    public static Optional<HealthFinding> commitsAhead(Store store) {
        StoreClock clock = StoreClock.of(store);
        return Optional.of(clock.ahead())
                .filter(Duration::isPositive)
                .map(ahead -> new HealthFinding(
                        ConditionType.COMMITS_AHEAD,
                        "Commits are stamped " + clock.now().plus(ahead).truncatedTo(ChronoUnit.SECONDS)
                                + ", which is ahead of this server's clock.",
                        "If the clock is right now, run `lbclient clock correct`."));
    }
}

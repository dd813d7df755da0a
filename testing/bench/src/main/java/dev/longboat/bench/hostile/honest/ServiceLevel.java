package dev.longboat.bench.hostile.honest;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// How well honest clients were served during some time. Immutable.
///
/// @param perSecond how many calls were answered in a second
/// @param p99Millis the 99th percentile of the times of all calls, including those that were never
///     answered
/// @param refusals  how many calls were refused
/// @param calls     how many calls were made
/// @param refusal   the message of one of the refusals; empty when there was none
public record ServiceLevel(double perSecond, double p99Millis, long refusals, long calls, String refusal) {
    /// The least share of the throughput that is measured beside honest clients.
    private static final double THROUGHPUT_MIN = 0.25;

    /// By what factor hostile clients may make the 99th percentile grow.
    private static final double P99_FACTOR_MAX = 10;

    /// A 99th percentile that is always allowed, because a busy machine alone can cause it.
    private static final double P99_FREE_MILLIS = 250;

    /// The largest share of calls that may be refused.
    private static final double REFUSALS_MAX = 0.01;

    public boolean hasFewRefusals() {
        return refusals <= REFUSALS_MAX * calls;
    }

    /// Describes what was too slow.
    ///
    /// @param beside the service when there were as many honest clients in place of the hostile
    ///     ones
    public List<String> delays(ServiceLevel beside) {
        List<String> delays = new ArrayList<>();
        if (perSecond < THROUGHPUT_MIN * beside.perSecond()) {
            delays.add(String.format(
                    Locale.ROOT,
                    "honest clients are answered %,.0f calls a second, and %,.0f beside honest ones",
                    perSecond,
                    beside.perSecond()));
        }
        if (p99Millis > Math.max(P99_FREE_MILLIS, P99_FACTOR_MAX * beside.p99Millis())) {
            delays.add(String.format(
                    Locale.ROOT,
                    "the p99 of honest clients is %,.0f ms, and %,.0f ms beside honest ones",
                    p99Millis,
                    beside.p99Millis()));
        }
        return delays;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%,.0f calls/s, p99 %,.0f ms, %,d refused", perSecond, p99Millis, refusals);
    }
}

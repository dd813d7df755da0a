package dev.longboat.optimistic;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// What the workers of one queue object remember, so that they do not pass over the same jobs in
/// each search. It may all be forgotten. Guarded by its monitor.
final class SearchHints {
    /// Searches from the oldest job take about one part in so many of the time.
    private static final int SHORTCUT_FACTOR = 20;

    private static final int SWEEP_SIZE_MIN = 1024;

    final JobFeed feed = new JobFeed();

    /// The jobs that the codec has refused, each with the time until it is asked again.
    private final Map<String, Countdown> refused = new HashMap<>();

    private int sweepSize = SWEEP_SIZE_MIN;
    private String shortcut = "";
    private Countdown shortcutLife = new Countdown(Duration.ZERO);

    /// Returns the id at which a search may begin; empty for the oldest job.
    synchronized String shortcut() {
        return shortcutLife.isOver() ? "" : shortcut;
    }

    /// Notes where a search from the oldest job has found the first one that it could take.
    synchronized void openShortcut(String id, Duration searchTime) {
        shortcut = id;
        shortcutLife = new Countdown(searchTime.multipliedBy(SHORTCUT_FACTOR));
    }

    synchronized void moveShortcut(String id) {
        shortcut = id;
    }

    /// Lets the next search begin at the oldest job, because one before the shortcut may be free.
    synchronized void closeShortcut() {
        shortcut = "";
    }

    synchronized void refuse(String id, Duration time) {
        if (refused.size() >= sweepSize) {
            refused.values().removeIf(Countdown::isOver);
            sweepSize = Math.max(SWEEP_SIZE_MIN, 2 * refused.size());
        }
        refused.put(id, new Countdown(time));
    }

    /// Returns for how long the codec need not be asked about a job.
    synchronized Duration refusedFor(String id) {
        Countdown left = refused.get(id);
        return Duration.ofNanos(left == null ? 0 : left.leftNanos());
    }
}

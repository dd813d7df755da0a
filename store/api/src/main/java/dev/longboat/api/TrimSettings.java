package dev.longboat.api;

import java.time.Duration;
import java.util.Optional;

/// What a store forgets besides what its [Retention] says. Like [StoreSettings], these are kept by
/// the store, and are the same on every node. Immutable.
///
/// @param compactedHistory for how long the past below the store's compacted revision is kept;
///     empty for ever. The age of a revision is measured as for [Retention.Age]
/// @param dropsDeletedKeys whether a key of a program counts as never seen once it has been
///     deleted and its last change is below the oldest readable revision. It then takes no space,
///     and if it is put again, its ordinal and stamp begin anew
public record TrimSettings(Optional<Duration> compactedHistory, boolean dropsDeletedKeys) {
    private static final TrimSettings DEFAULTS = new TrimSettings(Optional.empty(), false);

    /// @throws IllegalArgumentException when the history is negative
    public TrimSettings {
        if (compactedHistory.filter(Duration::isNegative).isPresent()) {
            throw new IllegalArgumentException("a history of " + compactedHistory.get() + " is negative");
        }
    }

    /// Returns the settings of a new store, which forgets nothing.
    public static TrimSettings defaults() {
        return DEFAULTS;
    }

    /// Returns these settings with another history below the compacted revision; empty for ever.
    public TrimSettings withCompactedHistory(Optional<Duration> age) {
        return new TrimSettings(age, dropsDeletedKeys);
    }

    /// Returns these settings with deleted keys dropped or kept.
    public TrimSettings withDropsDeletedKeys(boolean drops) {
        return new TrimSettings(compactedHistory, drops);
    }

    @Override
    public String toString() {
        return "compactedHistory " + compactedHistory.map(Duration::toString).orElse("all") + ", dropsDeletedKeys "
                + dropsDeletedKeys;
    }
}

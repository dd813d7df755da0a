package dev.longboat.client;

import dev.longboat.proto.v1.ListHorizonsResponse;
import java.time.Duration;
import java.util.Optional;

/// A prefix whose history is shorter than that of the store. Immutable.
///
/// @param prefix what its keys start with
/// @param age for how long its history is kept; empty if its rule has been removed
/// @param oldestRevision its horizon: the oldest revision at which its keys can be read
public record PrefixHorizon(Key prefix, Optional<Duration> age, long oldestRevision) {
    static PrefixHorizon of(ListHorizonsResponse.Entry wire) {
        return new PrefixHorizon(
                Key.of(wire.getPrefix()),
                Optional.of(Duration.ofMillis(wire.getAgeMs())).filter(Duration::isPositive),
                wire.getOldestRevision());
    }

    /// Returns whether some keys touch this prefix at a revision below its horizon.
    ///
    /// @param revision 0 for the newest
    public boolean hasForgotten(KeyRange keys, long revision) {
        return revision != 0 && revision < oldestRevision && KeyBounds.touches(keys, prefix);
    }
}

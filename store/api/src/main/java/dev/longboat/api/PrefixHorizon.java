package dev.longboat.api;

import java.time.Duration;
import java.util.Optional;

/// How far back the keys under a prefix can be read, because of a [RetentionRule]. Immutable.
///
/// @param age that of the rule; empty if the rule has been removed. Its horizon stays until that
///     of the store has passed it
/// @param oldestRevision the oldest readable revision, which is at least that of the store
public record PrefixHorizon(Key prefix, Optional<Duration> age, long oldestRevision) {
    /// Returns the keys under the prefix.
    public KeyRange keys() {
        return KeyRange.prefix(prefix.bytes());
    }
}

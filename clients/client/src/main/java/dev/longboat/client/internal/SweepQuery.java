package dev.longboat.client.internal;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Sweep;
import java.util.Optional;

/// Selects the keys of a sweep and says what it does to them, for `LongboatClient.sweepBatch`.
/// Immutable.
///
/// @param keys   which keys the sweep handles
/// @param sweep  what it does to them
/// @param dryRun whether the sweep only counts the keys that it would change, and changes nothing
public record SweepQuery(KeyRange keys, Sweep sweep, boolean dryRun) {
    public SweepQuery {
        keys.requireNamed();
    }

    /// The result of one batch.
    ///
    /// @param keys     the number of keys that were changed
    /// @param revision the revision of the change, or the store's newest revision if nothing
    ///     changed
    /// @param next     where the next batch begins; empty if this was the last batch
    public record Batch(long keys, long revision, Optional<Key> next) {}
}

package dev.longboat.engine;

import dev.longboat.api.Finding;
import java.util.List;
import java.util.UUID;

/// What a new store has taken over from its source. Immutable.
///
/// @param store the id of the store, which is the same as in the source
/// @param committedRevision the newest revision that the source's log proves to be committed
/// @param lastRevision the newest revision of the source
/// @param lastCommitMillis when that revision was made, in milliseconds since 1970; 0 for never
/// @param revision the revision at which the new store goes on
/// @param index the index of the last entry
/// @param note the last note; empty if there is none
/// @param damage the damage that the new store has inherited
public record Recovered(
        UUID store,
        long committedRevision,
        long lastRevision,
        long lastCommitMillis,
        long revision,
        long index,
        String note,
        List<Finding> damage) {
    public Recovered {
        damage = List.copyOf(damage);
    }
}

package dev.longboat.rig;

import dev.longboat.api.Value;

/// What a read finds under a key. Immutable.
///
/// @param revision the revision of the write that stored the value; 0 where the store has no
///     revisions
public record Held(Value value, long revision) {
    @Override
    public String toString() {
        return value.size() + " bytes " + value + (revision == 0 ? "" : " of revision " + revision);
    }
}

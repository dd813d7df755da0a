package dev.longboat.raft;

import dev.longboat.engine.internal.core.ReplicaEntry;

/// Names an entry. Two logs that have an entry with the same id are equal up to there. Of two logs,
/// the one whose last id is higher is the more recent. Immutable.
record EntryId(int term, long index) {
    /// Stands before the first entry.
    static final EntryId NONE = new EntryId(0, 0);

    static EntryId of(ReplicaEntry entry) {
        return new EntryId(Math.toIntExact(entry.term()), entry.index());
    }

    boolean isBefore(EntryId other) {
        return term != other.term ? term < other.term : index < other.index;
    }
}

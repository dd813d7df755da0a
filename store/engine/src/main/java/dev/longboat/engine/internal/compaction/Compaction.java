package dev.longboat.engine.internal.compaction;

import dev.longboat.engine.internal.lsm.LiveTable;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// A merge that is worth doing. Immutable.
///
/// @param inputs the tables that are replaced, newest first
/// @param run the run to which the new tables belong; empty for a run of their own
/// @param bottom whether no older table holds a row of their keys
/// @param reason why the merge was chosen
/// @param border an older table, at whose first key a new table is begun
public record Compaction(
        List<LiveTable> inputs, OptionalLong run, boolean bottom, Reason reason, Optional<LiveTable> border) {
    /// The reason for a merge.
    public enum Reason {
        /// The merge leaves fewer runs for reads to search.
        FEWER_RUNS,
        /// The merge removes rows that no read can see.
        LESS_GARBAGE,
        /// The merge removes most of a table that one key has made too large for other merges.
        LONG_HISTORY,
        /// The merge moves values out of segments that are mostly garbage.
        VALUES_MOVE
    }

    public Compaction {
        inputs = List.copyOf(inputs);
    }

    Compaction(List<LiveTable> inputs, OptionalLong run, boolean bottom, Reason reason) {
        this(inputs, run, bottom, reason, Optional.empty());
    }

    public long fileBytes() {
        return LiveTable.bytesOf(inputs);
    }
}

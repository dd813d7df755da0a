package dev.longboat.manifest;

import dev.longboat.journal.ChainedSegment;
import java.util.List;

/// One step from a state of the manifest to the next. A power cut leaves all of it or nothing.
/// Immutable.
public sealed interface ManifestEdit {
    /// Replaces everything by a whole state. Every file begins with such an edit.
    record Whole(ManifestState state) implements ManifestEdit {}

    /// Ends the last segment, and adds the next one to the chain.
    ///
    /// @param endOfLast the end of the last segment in bytes; [ChainedSegment#OPEN] when `next` is
    ///     the first one
    record Chained(int endOfLast, ChainedSegment next) implements ManifestEdit {}

    /// Adds the table to which a memtable was flushed, as the newest one.
    record Flushed(ManifestState.TableEntry table, Applied applied) implements ManifestEdit {}

    /// Replaces tables by others that hold what is left of their rows.
    ///
    /// @param replaced the ids of the tables that are replaced
    /// @param tables the new tables in key order, all of one run; there may be none. A table that
    ///     only moves to this run is in both lists
    record Merged(List<Long> replaced, List<ManifestState.TableEntry> tables) implements ManifestEdit {
        public Merged {
            replaced = List.copyOf(replaced);
            tables = List.copyOf(tables);
        }
    }

    /// Removes segments of the journal to which nothing refers any more from the chain.
    ///
    /// @param segments the ids of the segments
    record Retired(List<Integer> segments) implements ManifestEdit {
        public Retired {
            segments = List.copyOf(segments);
        }
    }
}

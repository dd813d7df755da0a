package dev.longboat.api;

import java.util.List;
import java.util.Optional;

/// One page of the keys that differ. Immutable.
///
/// @param differences in the order of their keys
/// @param revision the second of the two revisions, or the last one of the change
/// @param next the query for the further keys, at the same revisions; empty if there are none
public record DiffPage(List<Difference> differences, long revision, Optional<DiffQuery> next) {
    /// Copies the list.
    public DiffPage {
        differences = List.copyOf(differences);
    }
}

package dev.longboat.api;

import java.util.List;
import java.util.Optional;

/// One page of the changes of some keys. Immutable.
///
/// @param entries newest first
/// @param next the query for the older changes; empty if the store has none
public record LogPage(List<LogEntry> entries, Optional<LogQuery> next) {
    /// Copies the list.
    public LogPage {
        entries = List.copyOf(entries);
    }
}

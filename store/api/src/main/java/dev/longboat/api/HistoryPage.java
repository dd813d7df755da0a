package dev.longboat.api;

import java.util.List;

/// One page of a key's history, newest event first. Immutable.
///
/// @param events the events, newest first
/// @param more   whether there are older events; [HistoryQuery#before] the last event asks for them
public record HistoryPage(List<KeyEvent> events, boolean more) {
    /// Copies the list.
    public HistoryPage {
        events = List.copyOf(events);
    }
}

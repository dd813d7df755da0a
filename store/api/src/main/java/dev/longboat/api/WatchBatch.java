package dev.longboat.api;

import java.util.List;

/// What a [Watch] returns at once: all events of one or more revisions, or none. Immutable.
///
/// @param events the events in the order of their revisions, and within a revision in the order of
///     the transaction's operations
/// @param revision every change up to this one has been reported. A watch that begins at the next
///     revision continues without a gap or a repetition
public record WatchBatch(List<WatchEvent> events, long revision) {
    public WatchBatch {
        events = List.copyOf(events);
    }
}

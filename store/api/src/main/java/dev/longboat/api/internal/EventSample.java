package dev.longboat.api.internal;

import dev.longboat.api.KeyEvent;
import java.util.List;

/// Some of the events of a range that has too many to look at all of them. Immutable.
///
/// @param events in any order
/// @param times how many events of the range each of these stands for
public record EventSample(List<KeyEvent> events, double times) {
    public EventSample {
        events = List.copyOf(events);
    }
}

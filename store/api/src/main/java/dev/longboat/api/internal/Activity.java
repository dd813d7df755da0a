package dev.longboat.api.internal;

import java.util.List;

/// How much has changed, and when. Immutable.
///
/// @param parts the changes in equal parts of the time, the oldest first
/// @param large the changes of many keys at once, the oldest first. If there are very many, those
///     of most keys
/// @param isExact false if the parts are estimated from a sample
public record Activity(List<Part> parts, List<LargeChange> large, boolean isExact) {
    public Activity {
        parts = List.copyOf(parts);
        large = List.copyOf(large);
    }

    /// What happened in one part of the time.
    ///
    /// @param puts how often a key got a value
    /// @param deletes how often a key was deleted
    public record Part(long puts, long deletes) {}
}

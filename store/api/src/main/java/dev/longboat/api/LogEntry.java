package dev.longboat.api;

import java.time.Instant;
import java.util.Optional;

/// A change, as far as it has touched the keys of a [LogQuery]. Immutable.
///
/// @param change its number, which `undo` takes
/// @param revision the last of its revisions that has touched these keys
/// @param time when it first touched one of them
/// @param author the authenticated user, or the author of an embedded transaction; may be empty
/// @param onBehalfOf as in [Note]
/// @param message as in [Note]
/// @param undoes what it has taken back, if it is an undo; of a long list, the first 64 spans
/// @param revertsTo the revision to which it has gone back, if it is a revert; otherwise 0
/// @param added how many of the keys it has created
/// @param changed how many it has written again
/// @param deleted how many it has deleted
public record LogEntry(
        long change,
        long revision,
        Instant time,
        String author,
        String onBehalfOf,
        String message,
        Optional<Revisions> undoes,
        long revertsTo,
        long added,
        long changed,
        long deleted) {}

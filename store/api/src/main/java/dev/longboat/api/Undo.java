package dev.longboat.api;

import java.util.List;
import java.util.stream.Stream;

/// A request to take back what some revisions did. Each key that they wrote becomes what it was
/// before the first of these writes, unless another revision has changed it since. Immutable.
///
/// ```java
/// Undo.of(Revisions.between(41, 44)).within(KeyRange.prefix("config/"))
/// ```
///
/// @param revisions the revisions to take back
/// @param keys other keys are neither changed nor counted
/// @param leftOut prefixes whose keys are neither changed nor counted either
public record Undo(Revisions revisions, KeyRange keys, List<Key> leftOut) {
    public Undo {
        leftOut = List.copyOf(leftOut);
    }

    /// Returns the request to take back these revisions for all keys.
    public static Undo of(Revisions revisions) {
        return new Undo(revisions, KeyRange.all(), List.of());
    }

    /// Returns this request for the keys of a range only.
    public Undo within(KeyRange range) {
        return new Undo(revisions, range, leftOut);
    }

    /// Returns this request without the keys under some prefixes, usually those whose retention has
    /// forgotten the revisions. A transaction may then be taken back only in part.
    public Undo without(List<Key> prefixes) {
        return new Undo(
                revisions,
                keys,
                Stream.concat(leftOut.stream(), prefixes.stream()).toList());
    }

    /// Returns what remains of this request from a key on.
    public Undo from(Key next) {
        return within(keys.startingAt(next.bytes()));
    }
}

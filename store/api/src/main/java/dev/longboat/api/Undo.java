package dev.longboat.api;

import java.util.List;
import java.util.stream.Stream;

/// A request to take back some changes. Each key that they wrote becomes what it was before the
/// first of these writes. If somebody has changed one of the keys since, nothing is done.
/// Immutable.
///
/// ```java
/// Undo.of(Revisions.between(41, 44)).within(KeyRange.prefix("config/"))
/// ```
///
/// @param revisions each of them names its whole change
/// @param keys other keys are neither changed nor counted
/// @param leftOut prefixes whose keys are neither changed nor counted either
/// @param skipsConflicts see [#skippingConflicts]
public record Undo(Revisions revisions, KeyRange keys, List<Key> leftOut, boolean skipsConflicts) {
    public Undo {
        leftOut = List.copyOf(leftOut);
    }

    /// Creates a request that skips no conflicts.
    public Undo(Revisions revisions, KeyRange keys, List<Key> leftOut) {
        this(revisions, keys, leftOut, false);
    }

    /// Returns the request to take back one change for all keys.
    public static Undo of(long change) {
        return of(Revisions.of(change));
    }

    /// Returns the request to take back these changes for all keys.
    public static Undo of(Revisions revisions) {
        return new Undo(revisions, KeyRange.all(), List.of());
    }

    /// Returns this request for the keys of a range only.
    public Undo within(KeyRange range) {
        return new Undo(revisions, range, leftOut, skipsConflicts);
    }

    /// Returns this request without the keys under some prefixes, usually those whose retention has
    /// forgotten the revisions. A transaction may then be taken back only in part.
    public Undo without(List<Key> prefixes) {
        List<Key> all = Stream.concat(leftOut.stream(), prefixes.stream()).toList();
        return new Undo(revisions, keys, all, skipsConflicts);
    }

    /// Returns a request that leaves [conflicts][LeftKey#isConflict] alone, and takes back the
    /// other keys. That may be half of a transaction, so a sum or an index may then be wrong.
    public Undo skippingConflicts() {
        return new Undo(revisions, keys, leftOut, true);
    }

    /// Returns what remains of this request from a key on.
    public Undo from(Key next) {
        return within(keys.startingAt(next.bytes()));
    }
}

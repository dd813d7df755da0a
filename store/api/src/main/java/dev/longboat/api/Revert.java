package dev.longboat.api;

import java.util.List;
import java.util.stream.Stream;

/// A request to bring keys back to what they were. Immutable.
///
/// @param keys the keys
/// @param revision the revision at which they were so
/// @param keepsNewer whether keys stay that did not exist then. Otherwise they are deleted
/// @param unchangedSince the revision after which none of the keys may have changed. If one has,
///     the revert is refused. 0 stands for no such condition
/// @param leftOut prefixes whose keys are neither changed nor counted
public record Revert(KeyRange keys, long revision, boolean keepsNewer, long unchangedSince, List<Key> leftOut) {
    public Revert {
        leftOut = List.copyOf(leftOut);
    }

    /// Creates a request that leaves no prefix out.
    public Revert(KeyRange keys, long revision, boolean keepsNewer, long unchangedSince) {
        this(keys, revision, keepsNewer, unchangedSince, List.of());
    }

    /// Returns the request to make a range exactly what it was at a revision.
    public static Revert to(KeyRange keys, long revision) {
        return new Revert(keys, revision, false, 0);
    }

    /// Returns this request, on the condition that none of the keys has changed after a revision.
    /// With the revision of a preview, what that has shown is done, or nothing.
    public Revert ifUnchangedSince(long seen) {
        return new Revert(keys, revision, keepsNewer, seen, leftOut);
    }

    /// Returns what remains of this request from a key on.
    public Revert from(Key next) {
        return new Revert(keys.startingAt(next.bytes()), revision, keepsNewer, unchangedSince, leftOut);
    }

    /// Returns this request without the keys under some prefixes, usually those whose retention has
    /// forgotten the revision. A transaction may then be taken back only in part.
    public Revert without(List<Key> prefixes) {
        List<Key> all = Stream.concat(leftOut.stream(), prefixes.stream()).toList();
        return new Revert(keys, revision, keepsNewer, unchangedSince, all);
    }
}

package dev.longboat.client;

import java.util.List;
import java.util.stream.Stream;

/// What an undo of a revision has done. Immutable.
///
/// @param revision  the revision of the undo, or 0 if nothing changed
/// @param keys      how many keys were changed back to what they were before the revision
/// @param unchanged how many keys of the revision had the same value before it
/// @param left      how many keys were left alone, because somebody has changed them since, because
///     their lease has ended, or because it can no longer be told what they were
/// @param leftKeys  the first 100 of these keys
public record Undone(long revision, long keys, long unchanged, long left, List<Key> leftKeys) {
    private static final int KEYS_NAMED_MAX = 100;

    /// Copies the list.
    public Undone {
        leftKeys = List.copyOf(leftKeys);
    }

    /// Returns the sum of this and a later batch, with the revision of the last change.
    public Undone plus(Undone later) {
        return new Undone(
                Math.max(revision, later.revision),
                keys + later.keys,
                unchanged + later.unchanged,
                left + later.left,
                Stream.concat(leftKeys.stream(), later.leftKeys.stream())
                        .limit(KEYS_NAMED_MAX)
                        .toList());
    }
}

package dev.longboat.api;

import java.util.List;

/// What a revert has done to the keys of a range, or would do. Immutable.
///
/// @param change the number that takes this revert back; 0 when nothing changed, and in a preview
/// @param revision its last revision, which is higher if it has taken several. In a preview it is
///     the revision at which the keys were read, for [Revert#ifUnchangedSince]
/// @param created how many keys exist again that had been deleted
/// @param changed how many keys have another value again
/// @param deleted how many keys were deleted, because they did not exist at the earlier revision
/// @param unchanged how many keys already had the value of the earlier revision
/// @param leftAlone the keys that did not return, and why
public record Reverted(
        long change, long revision, long created, long changed, long deleted, long unchanged, LeftAlone leftAlone) {
    private static final int UNKNOWN_KEYS_MAX = 10;

    /// How many keys the revert changes.
    public long keys() {
        return created + changed + deleted;
    }

    /// How many keys did not return.
    public long unknown() {
        return leftAlone.total();
    }

    /// The first ten keys that did not return.
    public List<Key> unknownKeys() {
        return leftAlone.keys().stream().limit(UNKNOWN_KEYS_MAX).toList();
    }

    /// Returns the same counts and keys with another revision.
    public Reverted at(long other) {
        return new Reverted(change, other, created, changed, deleted, unchanged, leftAlone);
    }

    /// Returns the sum of this and a later part.
    public Reverted plus(Reverted later) {
        return new Reverted(
                change == 0 ? later.change : change,
                Math.max(revision, later.revision),
                created + later.created,
                changed + later.changed,
                deleted + later.deleted,
                unchanged + later.unchanged,
                leftAlone.plus(later.leftAlone));
    }
}

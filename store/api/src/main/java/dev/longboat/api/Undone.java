package dev.longboat.api;

import java.util.List;

/// What an undo has done. Immutable.
///
/// @param change the number that takes this undo back; 0 when nothing changed
/// @param revision its last revision, which is higher if it has taken several
/// @param keys how many keys were changed back
/// @param unchanged how many keys had the wanted value already
/// @param leftAlone the keys that did not return, and why
public record Undone(long change, long revision, long keys, long unchanged, LeftAlone leftAlone) {
    /// How many keys did not return.
    public long left() {
        return leftAlone.total();
    }

    /// The first keys that did not return.
    public List<Key> leftKeys() {
        return leftAlone.keys();
    }

    /// Returns the sum of this and a later part.
    public Undone plus(Undone later) {
        return new Undone(
                change == 0 ? later.change : change,
                Math.max(revision, later.revision),
                keys + later.keys,
                unchanged + later.unchanged,
                leftAlone.plus(later.leftAlone));
    }
}

package dev.longboat.table;

/// Says which rows a cursor is interested in. The cursor skips blocks that hold none of them
/// according to the index, without reading them. It may still return other rows. Immutable.
///
/// @param changedFrom the lowest revision of the rows of interest
/// @param changedTo the highest revision of the rows of interest
/// @param aliveAt a revision: only keys that a view at it may find alive are of interest. If it is
///     0, these are the keys that any view may find alive; if it is negative, all keys
public record Interest(long changedFrom, long changedTo, long aliveAt) {
    /// An interest in every row.
    public static final Interest ALL = new Interest(Long.MIN_VALUE, Long.MAX_VALUE, -1);

    /// Returns an interest in the rows that changed at this revision or later.
    public static Interest changedFrom(long revision) {
        return new Interest(revision, Long.MAX_VALUE, -1);
    }

    /// Returns an interest in the keys that a view may find alive.
    ///
    /// @param revision the view's revision; 0 when the view also has other bounds
    public static Interest aliveAt(long revision) {
        return new Interest(Long.MIN_VALUE, Long.MAX_VALUE, revision);
    }

    /// Returns an interest in those of these rows that changed at this revision or earlier.
    public Interest upTo(long revision) {
        return new Interest(changedFrom, Math.min(changedTo, revision), aliveAt);
    }

    /// Whether some revision between these two, inclusive, is of interest.
    public boolean overlaps(long revisionMin, long revisionMax) {
        return revisionMax >= changedFrom && revisionMin <= changedTo;
    }

    /// Whether no row is left out.
    boolean isAll() {
        return changedFrom == Long.MIN_VALUE && changedTo == Long.MAX_VALUE && aliveAt < 0;
    }

    boolean isIn(Contents contents) {
        return overlaps(contents.revisionMin(), contents.revisionMax()) && contents.endedFrom() > aliveAt;
    }
}

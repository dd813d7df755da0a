package dev.longboat.rows;

/// Says when a change of a key happened, by the store's clock and by the key's own, and what came
/// before it. Immutable.
///
/// @param revision the revision of the change; 0 only in [#NEVER]
/// @param subRevision its place among the changes of its revision
/// @param ordinal how often the key has been put so far, including this change
/// @param stamp the time in milliseconds, which strictly increases along the key
/// @param previousRevision the revision of the key's previous change; 0 for none
/// @param removalRevision the revision of the key's newest [Change.Removal], which may be this
///     change; 0 for none; the same on every node
/// @param author the number of the [Author] who made the change; 0 for nobody
/// @param settled whether merges on this node have carried out all these removals
public record Moment(
        long revision,
        int subRevision,
        long ordinal,
        long stamp,
        long previousRevision,
        long removalRevision,
        long author,
        boolean settled) {
    /// The moment of a key that was never seen.
    public static final Moment NEVER = new Moment(0, 0, 0, 0, 0, 0);

    /// Creates a moment without an author, whose removals have not been settled by a merge.
    public Moment(
            long revision, int subRevision, long ordinal, long stamp, long previousRevision, long removalRevision) {
        this(revision, subRevision, ordinal, stamp, previousRevision, removalRevision, 0, false);
    }

    public Moment by(long number) {
        return new Moment(revision, subRevision, ordinal, stamp, previousRevision, removalRevision, number, settled);
    }

    /// The revision of the newest removal that a reader still has to consider; 0 for none. If it is
    /// 0, the first row that the reader meets decides, and newer rows need not be looked at.
    public long openRemoval() {
        return settled ? 0 : removalRevision;
    }

    /// Whether this is the moment of a removal, or of the delete into which a merge has turned one.
    public boolean isOfRemoval() {
        return removalRevision == revision;
    }

    /// Returns the same moment for a key along which no removal is left.
    Moment asSettled() {
        return openRemoval() == 0
                ? this
                : new Moment(revision, subRevision, ordinal, stamp, previousRevision, removalRevision, author, true);
    }
}

package dev.longboat.api;

/// Selects one page of the keys that differ between two revisions, or that one change has made
/// differ. Immutable.
///
/// @param from the first revision; 0 if `change` is given
/// @param to the second revision; 0 stands for the newest
/// @param change any revision of a change; 0 if `from` is given
/// @param limit the most keys in the page, up to [#LIMIT_MAX], which 0 means too
public record DiffQuery(KeyRange keys, long from, long to, long change, int limit) {
    /// The most keys in a page.
    public static final int LIMIT_MAX = 1000;

    /// Checks the numbers, and brings the limit within its bounds.
    public DiffQuery {
        if (from < 0 || to < 0 || change < 0 || limit < 0 || (change == 0 ? from == 0 : from + to != 0)) {
            throw InvalidRequestException.outOfRange(
                    "a diff takes either revisions from 1 or the number of a change, and no negative limit");
        }
        limit = limit == 0 ? LIMIT_MAX : Math.min(limit, LIMIT_MAX);
    }

    /// Selects what differs between two revisions.
    ///
    /// @param to 0 stands for the newest
    public static DiffQuery between(KeyRange keys, long from, long to) {
        return new DiffQuery(keys, from, to, 0, 0);
    }

    /// Selects what one change has done, without what others have written meanwhile.
    public static DiffQuery ofChange(KeyRange keys, long change) {
        return new DiffQuery(keys, 0, 0, change, 0);
    }

    /// Returns this query with another limit on the number of keys in a page.
    public DiffQuery limit(int most) {
        return new DiffQuery(keys, from, to, change, most);
    }

    /// Returns what remains of this query from a key on.
    ///
    /// @param revision the [DiffPage#revision] of the previous page
    public DiffQuery startingAt(Key next, long revision) {
        return new DiffQuery(keys.startingAt(next.bytes()), from, change == 0 ? revision : 0, change, limit);
    }
}

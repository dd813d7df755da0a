package dev.longboat.api;

/// Selects one page of the changes of some keys, newest first. Immutable.
///
/// ```java
/// LogPage page = store.log(LogQuery.prefix("config/").limit(20));
/// while (page.next().isPresent()) {
///     page = store.log(page.next().get());
/// }
/// ```
///
/// @param keys only changes of these keys are listed and counted
/// @param before only changes with lower numbers are listed; 0 begins with the newest
/// @param revision later revisions are not counted; 0 stands for the one below `before`, or the
///     newest. It is higher only if a long change reaches beyond the end of the previous page
/// @param limit the most changes in the page, up to [#LIMIT_MAX]; 0 means 100
public record LogQuery(KeyRange keys, long before, long revision, int limit) {
    /// The most changes in a page.
    public static final int LIMIT_MAX = 1000;

    private static final int LIMIT_DEFAULT = 100;

    /// Checks that no number is negative, and brings the limit within its bounds.
    public LogQuery {
        if (before < 0 || revision < 0 || limit < 0) {
            throw new IllegalArgumentException(
                    "never negative: before " + before + ", revision " + revision + ", limit " + limit);
        }
        limit = limit == 0 ? LIMIT_DEFAULT : Math.min(limit, LIMIT_MAX);
    }

    /// Selects the newest changes of some keys.
    public static LogQuery of(KeyRange keys) {
        return new LogQuery(keys, 0, 0, 0);
    }

    /// Selects the newest changes of the keys that begin with a text.
    public static LogQuery prefix(String prefix) {
        return of(KeyRange.prefix(prefix));
    }

    /// Returns this query for the changes with lower numbers than this one.
    public LogQuery before(long change) {
        return new LogQuery(keys, change, revision, limit);
    }

    /// Returns this query for the store as it was at a revision.
    public LogQuery at(long moment) {
        return new LogQuery(keys, before, moment, limit);
    }

    /// Returns this query with another limit on the number of changes in a page.
    public LogQuery limit(int changes) {
        return new LogQuery(keys, before, revision, changes);
    }
}

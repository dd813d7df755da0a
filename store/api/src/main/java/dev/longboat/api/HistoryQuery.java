package dev.longboat.api;

/// Selects one page of a key's history, newest event first. Immutable.
///
/// ```java
/// HistoryQuery query = HistoryQuery.of(Key.of("config")).limit(100);
/// HistoryPage page = store.history(query);
/// while (page.more()) {
///     page = store.history(query.before(page.events().getLast()));
/// }
/// ```
///
/// @param key            the key
/// @param view           which versions are included; [View#NEWEST] includes everything that is
///     kept
/// @param beforeRevision only events at lower revisions are included; 0 starts at the newest event
/// @param limit          the most events in the page, up to 1,000; 0 means 1,000
/// @param keysOnly       whether no values are read ahead, because the caller needs none
public record HistoryQuery(Key key, View view, long beforeRevision, int limit, boolean keysOnly) {
    /// Checks that no number is negative.
    public HistoryQuery {
        if (beforeRevision < 0 || limit < 0) {
            throw new IllegalArgumentException("never negative: revision " + beforeRevision + ", limit " + limit);
        }
    }

    /// Selects the newest page of a key's history.
    public static HistoryQuery of(Key key) {
        return new HistoryQuery(key, View.NEWEST, 0, 0, false);
    }

    /// Like [#of(Key)], for the key that has this text in UTF-8.
    public static HistoryQuery of(String key) {
        return of(Key.of(key));
    }

    /// Returns this query, limited to the versions that `other` sees.
    public HistoryQuery in(View other) {
        return new HistoryQuery(key, other, beforeRevision, limit, keysOnly);
    }

    /// Returns the query for the next page: the events that are older than `last`.
    public HistoryQuery before(KeyEvent last) {
        return new HistoryQuery(key, view, last.revision(), limit, keysOnly);
    }

    /// Returns this query with another limit on the number of events in a page.
    public HistoryQuery limit(int events) {
        return new HistoryQuery(key, view, beforeRevision, events, keysOnly);
    }

    /// Returns this query for a caller who needs no values.
    public HistoryQuery withoutValues() {
        return new HistoryQuery(key, view, beforeRevision, limit, true);
    }
}

package dev.longboat.api;

import dev.longboat.api.internal.WatchPosition;

/// Says which changes a watch reports, and from which revision. Immutable.
///
/// ```java
/// WatchQuery.prefix("user/").after(savedPosition).withPrevious()
/// ```
///
/// @param keys the keys whose changes are reported
/// @param fromRevision the first revision to report, at least `Store.oldestRevision`. It may be in
///     the future. 0 stands for everything that is committed from now on
/// @param previous whether each event has the version before it
/// @param puts whether to report keys that got a value
/// @param deletes whether to report keys that ended
/// @param keysOnly whether no values are read ahead, because the caller needs none
/// @param skipsForgotten whether the watch passes over changes that a trim of a key or the
///     retention `newest-N` has removed. Otherwise it fails
/// @param position a [Watch#position] that the store must have come through; empty for any store
public record WatchQuery(
        KeyRange keys,
        long fromRevision,
        boolean previous,
        boolean puts,
        boolean deletes,
        boolean keysOnly,
        boolean skipsForgotten,
        String position) {
    public WatchQuery {
        if (fromRevision < 0) {
            throw InvalidRequestException.outOfRange("the revision " + fromRevision + " is negative");
        }
    }

    /// Creates a query whose values are read ahead.
    public WatchQuery(KeyRange keys, long fromRevision, boolean previous, boolean puts, boolean deletes) {
        this(keys, fromRevision, previous, puts, deletes, false);
    }

    /// Creates a query for every change, in any store.
    public WatchQuery(
            KeyRange keys, long fromRevision, boolean previous, boolean puts, boolean deletes, boolean keysOnly) {
        this(keys, fromRevision, previous, puts, deletes, keysOnly, false, "");
    }

    /// Returns a query for everything that happens to these keys from now on.
    public static WatchQuery of(KeyRange keys) {
        return new WatchQuery(keys, 0, false, true, true, false);
    }

    /// Returns a query for everything that happens to one key from now on.
    public static WatchQuery key(String key) {
        return of(KeyRange.only(Key.of(key)));
    }

    /// Returns a query for everything that happens from now on to keys that begin with this text in
    /// UTF-8.
    public static WatchQuery prefix(String prefix) {
        return of(KeyRange.prefix(prefix));
    }

    /// Returns this query, beginning with the changes of this revision.
    public WatchQuery from(long revision) {
        return new WatchQuery(keys, revision, previous, puts, deletes, keysOnly, skipsForgotten, position);
    }

    /// Returns this query, with the previous version in each event.
    public WatchQuery withPrevious() {
        return new WatchQuery(keys, fromRevision, true, puts, deletes, keysOnly, skipsForgotten, position);
    }

    /// Returns this query, without keys that got a value.
    public WatchQuery withoutPuts() {
        return new WatchQuery(keys, fromRevision, previous, false, deletes, keysOnly, skipsForgotten, position);
    }

    /// Returns this query, without keys that ended.
    public WatchQuery withoutDeletes() {
        return new WatchQuery(keys, fromRevision, previous, puts, false, keysOnly, skipsForgotten, position);
    }

    /// Returns this query for a caller who needs no values.
    public WatchQuery withoutValues() {
        return new WatchQuery(keys, fromRevision, previous, puts, deletes, true, skipsForgotten, position);
    }

    /// Returns this query for a caller who needs only the newest version of each key. The watch
    /// does not fail if a trim of a key or the retention `newest-N` has removed older ones.
    public WatchQuery skippingForgotten() {
        return new WatchQuery(keys, fromRevision, previous, puts, deletes, keysOnly, true, position);
    }

    /// Returns this query, going on after a [Watch#position]. Any other store refuses it, and so
    /// does a copy that has gone its own way before that position.
    public WatchQuery after(String reached) {
        long next = Math.max(fromRevision, WatchPosition.parse(reached).revision() + 1);
        return new WatchQuery(keys, next, previous, puts, deletes, keysOnly, skipsForgotten, reached);
    }
}

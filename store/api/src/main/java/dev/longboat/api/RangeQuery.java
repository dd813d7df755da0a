package dev.longboat.api;

import java.util.Objects;

/// Selects the pairs that a range read returns. Immutable.
///
/// ```java
/// var lastTen = RangeQuery.prefix("log/").reversed().limit(10);
/// ```
///
/// @param selector which keys are read
/// @param view which version of each key is read
/// @param limit the most pairs to return; 0 returns all
/// @param reverse whether the pairs come in descending order of their keys
/// @param keysOnly whether no values are read ahead, because the caller needs none
/// @param valueBytesMax longer values need not be read ahead. Any value is read on demand
public record RangeQuery(
        KeyRange selector, View view, long limit, boolean reverse, boolean keysOnly, int valueBytesMax) {
    public RangeQuery {
        Objects.requireNonNull(selector, "selector");
        Objects.requireNonNull(view, "view");
        if (limit < 0) {
            throw new IllegalArgumentException("a limit is never negative: " + limit);
        }
        if (valueBytesMax < 0) {
            throw new IllegalArgumentException("valueBytesMax is never negative: " + valueBytesMax);
        }
    }

    /// Selects the newest version of every key of a range, in key order.
    public static RangeQuery of(KeyRange selector) {
        return new RangeQuery(selector, View.NEWEST, 0, false, false, Integer.MAX_VALUE);
    }

    /// Selects the keys that begin with a text.
    public static RangeQuery prefix(String prefix) {
        return of(KeyRange.prefix(prefix));
    }

    /// Selects the keys at or after `from` and before `to`. An empty `to` stands for no end.
    public static RangeQuery between(String from, String to) {
        return of(to.isEmpty() ? KeyRange.from(from) : KeyRange.between(from, to));
    }

    /// Returns this query with another view, for example of an earlier revision.
    public RangeQuery in(View other) {
        return new RangeQuery(selector, other, limit, reverse, keysOnly, valueBytesMax);
    }

    /// Returns this query, limited to a number of pairs.
    public RangeQuery limit(long pairs) {
        return new RangeQuery(selector, view, pairs, reverse, keysOnly, valueBytesMax);
    }

    /// Returns this query in descending order of the keys.
    public RangeQuery reversed() {
        return new RangeQuery(selector, view, limit, true, keysOnly, valueBytesMax);
    }

    /// Returns this query for a caller who needs no values.
    public RangeQuery withoutValues() {
        return new RangeQuery(selector, view, limit, reverse, true, valueBytesMax);
    }

    /// Returns this query for a caller who needs no values that are longer than this.
    public RangeQuery valueBytesMax(int bytes) {
        return new RangeQuery(selector, view, limit, reverse, keysOnly, bytes);
    }
}

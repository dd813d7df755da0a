package dev.longboat.rows;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The revisions of one key that removals have taken away. Ranges that overlap or touch are kept as
/// one, so that there are few and lookups are fast, however many versions were erased one by one.
/// Confined to one thread.
public final class Removals {
    /// The last revision of each range, by its first revision. No two ranges touch.
    private NavigableMap<Long, Long> ranges = Collections.emptyNavigableMap();

    /// Adds all revisions between these two, both included.
    public void add(long from, long to) {
        if (ranges.isEmpty()) {
            ranges = new TreeMap<>(); // Most keys have no removals.
        }
        long first = from;
        long last = to;
        Map.Entry<Long, Long> near = ranges.floorEntry(last == Long.MAX_VALUE ? last : last + 1);
        while (near != null && near.getValue() >= first - 1) {
            first = Math.min(first, near.getKey());
            last = Math.max(last, near.getValue());
            ranges.remove(near.getKey());
            near = ranges.lowerEntry(near.getKey());
        }
        ranges.put(first, last);
    }

    public void add(Change.Removal removal) {
        add(removal.from(), removal.to());
    }

    /// Whether the change of this revision was taken away.
    public boolean cover(long revision) {
        if (ranges.isEmpty()) {
            return false;
        }
        Map.Entry<Long, Long> nearest = ranges.floorEntry(revision);
        return nearest != null && nearest.getValue() >= revision;
    }

    /// Returns the first revision of the range that covers this one.
    ///
    /// @param revision a revision that is covered
    public long firstWith(long revision) {
        return ranges.floorKey(revision);
    }

    /// Returns the last revision of the range that covers this one.
    public long lastWith(long revision) {
        return ranges.floorEntry(revision).getValue();
    }

    void clear() {
        ranges = Collections.emptyNavigableMap();
    }
}

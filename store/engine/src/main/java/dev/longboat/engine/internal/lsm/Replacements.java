package dev.longboat.engine.internal.lsm;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.journal.Pointer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Says where the good copies of damaged bytes lie in the journal. Reads and merges use these
/// instead, until a merge has moved the values. Nothing of this is stored: after a restart the
/// copies are fetched again. Safe for concurrent use.
public final class Replacements {
    private final Map<Pointer, Replacement> byDamaged = new ConcurrentHashMap<>();

    /// One pin for each segment with a copy.
    @GuardedBy("this")
    private final Map<Integer, SegmentPins.Range> pinned = new HashMap<>();

    @GuardedBy("this")
    private long count;

    private record Replacement(Pointer copy, Set<Integer> segments, long number) {}

    /// Returns where the bytes of a pointer are to be read.
    public Pointer placeOf(Pointer pointer) {
        Replacement found = byDamaged.isEmpty() ? null : byDamaged.get(pointer);
        return found == null ? pointer : found.copy();
    }

    /// Adds a copy, which must be durable.
    ///
    /// @param segments those with the copy and, if it is a map, with its pieces
    public synchronized void add(Pointer damaged, Pointer copy, Set<Integer> segments, SegmentPins pins) {
        segments.forEach(
                segment -> pinned.computeIfAbsent(segment, _ -> pins.pin()).cover(segment));
        byDamaged.put(damaged, new Replacement(copy, segments, ++count));
    }

    /// How many copies have been added so far.
    public synchronized long count() {
        return count;
    }

    /// Gives up the copies that were there when [#count] returned this number.
    public synchronized void dropUpTo(long number) {
        if (byDamaged.values().removeIf(each -> each.number() <= number)) {
            Set<Integer> unused = new HashSet<>(pinned.keySet());
            byDamaged.values().forEach(each -> unused.removeAll(each.segments()));
            unused.forEach(
                    segment -> Objects.requireNonNull(pinned.remove(segment)).close());
        }
    }
}

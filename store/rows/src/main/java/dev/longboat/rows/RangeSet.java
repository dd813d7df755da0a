package dev.longboat.rows;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A set of keys that consists of ranges. Immutable.
///
/// @param ranges in order; none is empty, and no two touch
public record RangeSet(List<KeyRange> ranges) {
    public static final RangeSet NONE = new RangeSet(List.of());

    /// All keys of programs.
    public static final RangeSet ALL = of(KeyRange.all());

    public RangeSet {
        List<KeyRange> joined = new ArrayList<>();
        ranges.stream()
                .filter(range -> !range.isEmpty())
                .sorted(Comparator.comparing(KeyRange::storedFrom, Arrays::compareUnsigned))
                .forEachOrdered(range -> append(joined, range));
        ranges = List.copyOf(joined);
    }

    public static RangeSet of(KeyRange... ranges) {
        return new RangeSet(List.of(ranges));
    }

    private static void append(List<KeyRange> joined, KeyRange next) {
        if (joined.isEmpty() || Arrays.compareUnsigned(joined.getLast().storedTo(), next.storedFrom()) < 0) {
            joined.add(next);
        } else if (!joined.getLast().contains(next)) {
            joined.add(KeyRange.ofStored(joined.removeLast().storedFrom(), next.storedTo()));
        }
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    public boolean contains(Key key) {
        for (KeyRange range : ranges) {
            if (range.contains(key)) {
                return true;
            }
        }
        return false;
    }

    public RangeSet union(RangeSet other) {
        return new RangeSet(
                Stream.concat(ranges.stream(), other.ranges.stream()).toList());
    }

    public RangeSet intersection(RangeSet other) {
        return minus(minus(other));
    }

    public RangeSet minus(RangeSet other) {
        List<KeyRange> left = new ArrayList<>();
        for (KeyRange range : ranges) {
            byte[] from = range.storedFrom();
            for (KeyRange hole : other.ranges) {
                if (hole.overlaps(range)) {
                    left.add(KeyRange.ofStored(from, hole.storedFrom()));
                    from = hole.storedTo();
                }
            }
            left.add(KeyRange.ofStored(from, range.storedTo()));
        }
        return new RangeSet(left);
    }
}

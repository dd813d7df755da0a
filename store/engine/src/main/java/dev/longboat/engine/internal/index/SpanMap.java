package dev.longboat.engine.internal.index;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The [KeySpan]s of the present, in order and within a budget. They do not overlap, and nothing is
/// known of the gaps between them. Listed spans split and join like the leaves of a B-tree.
/// Guarded by the [LiveIndex].
final class SpanMap {
    /// A span does not give up its keys for a neighbour that has this many times fewer rows.
    private static final int JOINED_RATIO_MAX = 4;

    private final NavigableMap<byte[], KeySpan> spans = new TreeMap<>(Arrays::compareUnsigned);
    private final long bytesMax;
    private long keyBytes;
    private long ownBytes;

    /// The span of the last change, unless any has been removed since. Keys that come in order need
    /// no search.
    private @Nullable KeySpan changed;

    SpanMap(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    long bytes() {
        return keyBytes + ownBytes;
    }

    Optional<KeySpan> containing(byte[] key) {
        Map.Entry<byte[], KeySpan> floor = spans.floorEntry(key);
        return floor != null && Arrays.compareUnsigned(key, floor.getValue().to()) < 0
                ? Optional.of(floor.getValue())
                : Optional.empty();
    }

    /// Returns a view of the spans that overlap a range, which must not be empty.
    Collection<KeySpan> overlapping(KeyRange range, Order order) {
        byte[] first = containing(range.storedFrom()).map(KeySpan::from).orElse(range.storedFrom());
        NavigableMap<byte[], KeySpan> part = spans.subMap(first, true, range.storedTo(), false);
        return (order == Order.ASCENDING ? part : part.descendingMap()).values();
    }

    /// Applies a change to the span of its key, if there is one.
    ///
    /// @return whether there was one
    boolean apply(KeyLog.Entry change) {
        KeySpan span = changed;
        if (span == null
                || Arrays.compareUnsigned(change.key(), span.from()) < 0
                || Arrays.compareUnsigned(change.key(), span.to()) >= 0) {
            span = containing(change.key()).orElse(null);
            changed = span;
        }
        if (span != null) {
            apply(change, span);
        }
        return span != null;
    }

    private void apply(KeyLog.Entry change, KeySpan span) {
        long before = span.keyBytes();
        if (!span.tryApply(change)) { // A repair may have left this node without rows that its leader has.
            remove(span);
            return;
        }
        keyBytes += span.keyBytes() - before;
        if (change.delta() < 0) {
            joinIfSmall(span);
        } else if (span.keyBytes() > KeySpan.KEY_BYTES_MAX && span.count() > 1) {
            remove(span);
            span.halves().forEach(this::add);
        }
    }

    /// Replaces what is known of a range.
    ///
    /// @param listed spans that together are the range
    /// @param later what has changed in the range since they were read
    void replace(KeyRange range, List<KeySpan> listed, List<KeyLog.Entry> later) {
        List<KeySpan> old = List.copyOf(overlapping(range, Order.ASCENDING));
        old.forEach(this::remove);
        listed.forEach(this::add);
        later.forEach(this::apply);
        old.forEach(span -> keepOutside(range, span));
        listed.forEach(span -> containing(span.from()).ifPresent(this::joinIfSmall));
    }

    /// Keeps the parts of a replaced span that lie outside the range. A count cannot be divided
    /// between two such parts.
    private void keepOutside(KeyRange range, KeySpan old) {
        List<KeyRange> parts = Stream.of(
                        KeyRange.ofStored(old.from(), range.storedFrom()),
                        KeyRange.ofStored(range.storedTo(), old.to()))
                .filter(part -> !part.isEmpty())
                .toList();
        if (old.isListed()) {
            parts.forEach(part -> add(old.part(part)));
        } else if (parts.size() == 1) {
            long inside = overlapping(old.range(), Order.ASCENDING).stream()
                    .mapToLong(span -> span.keysIn(old.range()).size())
                    .sum();
            add(old.part(parts.getFirst(), old.count() - inside));
        }
    }

    private void joinIfSmall(KeySpan span) {
        if (span.isListed() && span.keyBytes() <= KeySpan.KEY_BYTES_MAX / 4) {
            for (KeySpan other : neighbours(span)) {
                if (other.isListed() && other.keyBytes() <= KeySpan.KEY_BYTES_MAX / 2) {
                    joinIfSmall(join(span, other));
                    return;
                }
            }
        }
    }

    /// Returns the spans that touch this one.
    private List<KeySpan> neighbours(KeySpan span) {
        List<KeySpan> found = new ArrayList<>(2);
        Map.Entry<byte[], KeySpan> before = spans.lowerEntry(span.from());
        if (before != null && Arrays.equals(before.getValue().to(), span.from())) {
            found.add(before.getValue());
        }
        KeySpan after = spans.get(span.to());
        if (after != null) {
            found.add(after);
        }
        return found;
    }

    private KeySpan join(KeySpan one, KeySpan other) {
        KeySpan both = Arrays.equals(one.to(), other.from()) ? one.joined(other) : other.joined(one);
        remove(one);
        remove(other);
        add(both);
        return both;
    }

    /// Frees a quarter of the budget if it is exceeded, by giving up what saves the fewest rows.
    /// Recency plays no part: a span that is in use is read again at most once for each quarter.
    void evictIfFull() {
        if (bytes() > bytesMax) {
            while (ownBytes > bytesMax / 2) {
                coarsen(bytesMax / 8 * 3);
            }
            dropKeys(bytesMax / 4 * 3);
        }
    }

    /// Makes one counted span of two neighbours, and forgets spans that have no fitting neighbour.
    private void coarsen(long ownBytesMax) {
        List<KeySpan> victims = new ArrayList<>(spans.values());
        victims.sort(Comparator.comparingDouble(span -> (double) span.rows() / span.ownBytes()));
        for (KeySpan span : victims) {
            if (ownBytes > ownBytesMax && span.equals(spans.get(span.from()))) {
                neighbours(span).stream()
                        .filter(other -> !other.isListed() || other.rows() <= JOINED_RATIO_MAX * span.rows())
                        .min(Comparator.comparingLong(KeySpan::rows))
                        .ifPresentOrElse(other -> dropKeys(join(span, other)), () -> remove(span));
            }
        }
    }

    private void dropKeys(long bytesLeft) {
        List<KeySpan> victims = spans.values().stream()
                .filter(span -> span.keyBytes() > 0)
                .sorted(Comparator.comparingDouble(span -> (double) span.deadRows() / span.keyBytes()))
                .toList();
        for (int i = 0; i < victims.size() && bytes() > bytesLeft; i++) {
            dropKeys(victims.get(i));
        }
    }

    private void dropKeys(KeySpan span) {
        keyBytes -= span.keyBytes();
        span.dropKeys();
    }

    private void add(KeySpan span) {
        spans.put(span.from(), span);
        keyBytes += span.keyBytes();
        ownBytes += span.ownBytes();
    }

    private void remove(KeySpan span) {
        changed = null;
        spans.remove(span.from());
        keyBytes -= span.keyBytes();
        ownBytes -= span.ownBytes();
    }
}

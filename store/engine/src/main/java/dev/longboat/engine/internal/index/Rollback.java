package dev.longboat.engine.internal.index;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/// Turns the present keys of a range into those of a recent revision, by taking back the entries of
/// the [KeyLog] after it. Needs no lock. Immutable; holds no state.
final class Rollback {
    /// If more keys than this come back, only a part of the range with about this many changes is
    /// rolled back, so that a page does not sort them all.
    private static final int CHANGES_ENOUGH = 2048;

    /// The end of that part is chosen from one change in this many.
    private static final int SAMPLED_EACH = 64;

    private Rollback() {}

    /// Returns the keys in the first part of a range.
    ///
    /// @param present the keys of the range in ascending order
    /// @param later the changes of the range after the revision of the read, oldest first
    static Stretch.Listed keys(
            KeyRange range, List<byte[]> present, List<KeyLog.Entry> later, Order order, LiveIndex.AsOf asOf) {
        if (later.isEmpty()) {
            return shortened(range, LiveIndex.inOrder(present, order), order);
        }
        KeyRange part = -growth(later) > CHANGES_ENOUGH ? firstPart(range, later, order) : range;
        List<KeyLog.Entry> changes = later.stream()
                .filter(each -> part.contains(Key.ofStored(each.key())))
                .toList();
        NavigableSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
        present.stream().filter(key -> part.contains(Key.ofStored(key))).forEach(keys::add);
        for (KeyLog.Entry change : changes.reversed()) {
            if (change.delta() > 0) {
                keys.remove(change.key());
            } else if (change.delta() < 0) {
                keys.add(change.key());
            }
        }
        keys.addAll(rewrittenKeys(changes, asOf));
        return shortened(part, LiveIndex.inOrder(new ArrayList<>(keys), order), order);
    }

    /// Returns how many more keys there are after these changes.
    static long growth(List<KeyLog.Entry> changes) {
        return changes.stream().mapToLong(KeyLog.Entry::delta).sum();
    }

    /// Returns the smallest range with all keys whose past these changes have altered for a read.
    static Optional<KeyRange> rewritten(List<KeyLog.Entry> later, LiveIndex.AsOf asOf) {
        List<byte[]> keys = rewrittenKeys(later, asOf);
        return keys.stream()
                .max(Arrays::compareUnsigned)
                .map(last -> KeyRange.ofStored(
                        Collections.min(keys, Arrays::compareUnsigned), Arrays.copyOf(last, last.length + 1)));
    }

    private static List<byte[]> rewrittenKeys(List<KeyLog.Entry> later, LiveIndex.AsOf asOf) {
        return later.stream().filter(asOf::isRewrittenBy).map(KeyLog.Entry::key).toList();
    }

    private static KeyRange firstPart(KeyRange range, List<KeyLog.Entry> changes, Order order) {
        List<byte[]> sample = new ArrayList<>();
        for (int i = 0; i < changes.size(); i += SAMPLED_EACH) {
            sample.add(changes.get(i).key());
        }
        sample.sort(Arrays::compareUnsigned);
        return Stretch.through(LiveIndex.inOrder(sample, order).get(CHANGES_ENOUGH / SAMPLED_EACH), range, order);
    }

    private static Stretch.Listed shortened(KeyRange range, List<byte[]> keys, Order order) {
        long bytes = 0;
        for (int i = 0; i < keys.size(); i++) {
            bytes += KeySpan.bytesOf(keys.get(i));
            if (bytes > LiveIndex.STRETCH_BYTES_MAX && i > 0) {
                return new Stretch.Listed(
                        Stretch.through(keys.get(i - 1), range, order), List.copyOf(keys.subList(0, i)));
            }
        }
        return new Stretch.Listed(range, keys);
    }
}

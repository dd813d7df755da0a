package dev.longboat.etcd;

import dev.longboat.api.KeyRange;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The keys that some operations write, as sorted ranges that do not overlap. A Txn can have tens
/// of thousands of operations, so none is compared with all the others. Confined to one thread.
final class WrittenRanges {
    private final NavigableMap<byte[], KeyRange> byStart = new TreeMap<>(Arrays::compareUnsigned);

    void add(KeyRange keys) {
        if (keys.isEmpty()) {
            return;
        }
        byte[] from = keys.storedFrom();
        byte[] to = keys.storedTo();
        for (KeyRange joined : overlapping(keys)) {
            byStart.remove(joined.storedFrom());
            from = Arrays.compareUnsigned(joined.storedFrom(), from) < 0 ? joined.storedFrom() : from;
            to = Arrays.compareUnsigned(joined.storedTo(), to) > 0 ? joined.storedTo() : to;
        }
        byStart.put(from, KeyRange.ofStored(from, to));
    }

    /// Returns the ranges that share a key with this one, in order.
    List<KeyRange> overlapping(KeyRange keys) {
        if (keys.isEmpty()) {
            return List.of();
        }
        byte[] before = byStart.floorKey(keys.storedFrom());
        return byStart.subMap(before == null ? keys.storedFrom() : before, keys.storedTo()).values().stream()
                .filter(keys::overlaps)
                .toList();
    }

    boolean overlaps(WrittenRanges other) {
        return isSmallerThan(other)
                ? other.overlaps(this)
                : other.byStart.values().stream()
                        .anyMatch(keys -> !overlapping(keys).isEmpty());
    }

    /// Adds the smaller of the two to the larger, and returns that.
    WrittenRanges joinedWith(WrittenRanges other) {
        if (isSmallerThan(other)) {
            return other.joinedWith(this);
        }
        other.byStart.values().forEach(this::add);
        return this;
    }

    private boolean isSmallerThan(WrittenRanges other) {
        return byStart.size() < other.byStart.size();
    }
}

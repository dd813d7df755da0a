package dev.longboat.engine.internal.index;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import java.util.Arrays;
import java.util.List;

/// What the [LiveIndex] says of the first part of a range, in the order of a read. Immutable.
public sealed interface Stretch {
    /// The part, which is never empty.
    KeyRange range();

    /// The keys are known.
    ///
    /// @param keys all keys that are alive there, in the order of the read. If it reads the past,
    ///     also those whose versions were removed since, which it may or may not see
    record Listed(KeyRange range, List<byte[]> keys) implements Stretch {}

    /// The number of keys is known.
    ///
    /// @param count how many keys are alive there
    /// @param spans how many counts were added up
    record Counted(KeyRange range, long count, int spans) implements Stretch {}

    /// The rows must be scanned.
    ///
    /// @param isEvicted whether the index has given up the keys that are asked for, and has their
    ///     count
    record Unknown(KeyRange range, boolean isEvicted) implements Stretch {}

    /// Returns the part of a range that a read has passed when it comes to a boundary in it.
    static KeyRange before(byte[] boundary, KeyRange range, Order order) {
        return order == Order.ASCENDING
                ? KeyRange.ofStored(range.storedFrom(), boundary)
                : KeyRange.ofStored(boundary, range.storedTo());
    }

    /// Returns the part of a range that a read has passed when it is done with a key in it.
    static KeyRange through(byte[] key, KeyRange range, Order order) {
        return before(order == Order.ASCENDING ? Arrays.copyOf(key, key.length + 1) : key, range, order);
    }

    /// Returns what is left of a range behind a part of it.
    static KeyRange behind(KeyRange part, KeyRange range, Order order) {
        return order == Order.ASCENDING
                ? KeyRange.ofStored(part.storedTo(), range.storedTo())
                : KeyRange.ofStored(range.storedFrom(), part.storedFrom());
    }
}

package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The keys as one step of a request sees them. A Txn changes no key twice, so what its earlier
/// steps have written is as after the Txn, and the rest is as before. Immutable; the snapshots
/// belong to the caller.
///
/// @param written the keys of the earlier puts and deletes, in order
record StepView(GuardedSnapshot before, GuardedSnapshot after, List<KeyRange> written) {
    /// Returns the view of a step that follows no write.
    static StepView of(GuardedSnapshot snapshot) {
        return new StepView(snapshot, snapshot, List.of());
    }

    /// Keys that are read from one snapshot. Immutable.
    private record Part(GuardedSnapshot snapshot, KeyRange keys) {}

    Optional<KeyValue> get(Key key) {
        return (written.stream().anyMatch(keys -> keys.contains(key)) ? after : before).get(key);
    }

    long count(KeyRange range) {
        return parts(range).stream()
                .mapToLong(part -> part.snapshot().count(part.keys()))
                .sum();
    }

    /// Returns a cursor that reads no values ahead.
    KeyCursor keys(KeyRange range, Order order) {
        return chain(range, order, part -> part.snapshot().keys(part.keys(), order));
    }

    /// Returns the cursor that a query wants.
    KeyCursor cursor(KeyRange range, RangeQuery query) {
        return chain(range, query.order(), part -> query.cursor(part.snapshot(), part.keys()));
    }

    private KeyCursor chain(KeyRange range, Order order, Function<Part, KeyCursor> open) {
        List<Part> parts = parts(range);
        return parts.size() == 1
                ? open.apply(parts.getFirst())
                : new Chain((order == Order.ASCENDING ? parts : parts.reversed()).iterator(), open);
    }

    /// Splits a range into at least one part, in ascending order.
    private List<Part> parts(KeyRange range) {
        if (written.isEmpty() || range.isEmpty()) {
            return List.of(new Part(before, range));
        }
        List<Part> parts = new ArrayList<>();
        KeyRange rest = range;
        for (KeyRange keys : written) {
            rest = split(rest, keys.storedFrom(), before, parts);
            rest = split(rest, keys.storedTo(), after, parts);
        }
        var _ = split(rest, rest.storedTo(), before, parts);
        return parts;
    }

    /// Adds the keys of a range that are below `end` as a part, and returns the others.
    private static KeyRange split(KeyRange range, byte[] end, GuardedSnapshot snapshot, List<Part> parts) {
        KeyRange head =
                Arrays.compareUnsigned(end, range.storedTo()) < 0 ? KeyRange.ofStored(range.storedFrom(), end) : range;
        if (head.isEmpty()) {
            return range;
        }
        parts.add(new Part(snapshot, head));
        return KeyRange.ofStored(head.storedTo(), range.storedTo());
    }

    /// Walks one part after the other. Confined to one thread at a time.
    private static final class Chain implements KeyCursor {
        private final Iterator<Part> parts;
        private final Function<Part, KeyCursor> open;
        private KeyCursor cursor;

        Chain(Iterator<Part> parts, Function<Part, KeyCursor> open) {
            this.parts = parts;
            this.open = open;
            this.cursor = open.apply(parts.next());
        }

        @Override
        public boolean next() {
            while (!cursor.next()) {
                if (!parts.hasNext()) {
                    return false;
                }
                KeyCursor finished = cursor;
                cursor = open.apply(parts.next());
                finished.close();
            }
            return true;
        }

        @Override
        public KeyValue current() {
            return cursor.current();
        }

        @Override
        public void close() {
            cursor.close();
        }
    }
}

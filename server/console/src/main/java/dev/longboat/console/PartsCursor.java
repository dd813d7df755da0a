package dev.longboat.console;

import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/// Walks several ranges in ascending order, one after the other. Confined to one thread at a time.
/// Lifetime: the snapshot that opens them must outlast it.
final class PartsCursor implements KeyCursor {
    private final Iterator<KeyRange> parts;
    private final BiFunction<KeyRange, Order, KeyCursor> opening;
    private Optional<KeyCursor> part = Optional.empty();

    PartsCursor(List<KeyRange> parts, BiFunction<KeyRange, Order, KeyCursor> opening) {
        this.parts = parts.iterator();
        this.opening = opening;
    }

    @Override
    public boolean next() {
        while (part.isEmpty() || !part.get().next()) {
            if (!parts.hasNext()) {
                return false;
            }
            close();
            part = Optional.of(opening.apply(parts.next(), Order.ASCENDING));
        }
        return true;
    }

    @Override
    public KeyValue current() {
        return part.orElseThrow().current();
    }

    @Override
    public void dropAhead() {
        part.ifPresent(KeyCursor::dropAhead);
    }

    @Override
    public void close() {
        part.ifPresent(KeyCursor::close);
        part = Optional.empty();
    }
}

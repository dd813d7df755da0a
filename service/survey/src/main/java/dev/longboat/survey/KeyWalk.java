package dev.longboat.survey;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.engine.internal.shared.Cancellation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Walks the keys of several ranges, each with its newest event, and can leap over those that do
/// not matter. Confined to one thread at a time. It must be closed, because it keeps files open.
final class KeyWalk implements AutoCloseable {
    private final Function<KeyRange, EventCursor> opening;

    /// What is left to be walked. The cursor is in the first of these ranges.
    private final List<KeyRange> left;

    private Optional<EventCursor> cursor = Optional.empty();
    private Optional<KeyEvent> current = Optional.empty();
    private Optional<Key> stoppedAt = Optional.empty();

    /// @param ranges in order
    /// @param opening opens a cursor over one of them
    KeyWalk(List<KeyRange> ranges, Function<KeyRange, EventCursor> opening) {
        this.left = new ArrayList<>(ranges);
        this.opening = opening;
    }

    /// Moves to the next key.
    ///
    /// @return false when no key is left, or a cursor has stopped
    boolean next() {
        Cancellation.check();
        stoppedAt = Optional.empty();
        current = Optional.empty();
        while (!left.isEmpty()) {
            EventCursor events = cursor.orElseGet(() -> opening.apply(left.getFirst()));
            cursor = Optional.of(events);
            if (events.next()) {
                current = Optional.of(events.current());
                events.skipKey();
                return true;
            }
            stoppedAt = events.stoppedAt();
            if (stoppedAt.isPresent()) {
                return false;
            }
            close();
            left.removeFirst();
        }
        return false;
    }

    /// Whether the last move has come to a key.
    boolean isOnKey() {
        return current.isPresent();
    }

    /// The newest event of the key that the walk has come to.
    KeyEvent current() {
        return current.orElseThrow(() -> new IllegalStateException("the walk stands on no key"));
    }

    /// The key that the walk has come to, or at which a cursor has stopped; empty at the end.
    Optional<Key> place() {
        return current.map(KeyEvent::key).or(() -> stoppedAt);
    }

    /// Moves to the first key that is not before these bytes.
    void leap(byte[] place) {
        close();
        left.replaceAll(range -> range.startingAt(place));
        left.removeIf(KeyRange::isEmpty);
        next();
    }

    @Override
    public void close() {
        cursor.ifPresent(EventCursor::close);
        cursor = Optional.empty();
    }
}

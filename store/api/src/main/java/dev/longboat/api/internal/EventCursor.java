package dev.longboat.api.internal;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import java.util.Optional;

/// Walks what has happened to the keys of a range: in the order of the keys, and for each key the
/// newest event first. Values are read when they are asked for. It begins before the first event.
/// It must be closed, because it keeps files open. Confined to one thread at a time.
public interface EventCursor extends AutoCloseable {
    /// Moves to the next event. May block on disk.
    ///
    /// @return false when no event is left
    /// @throws CorruptionException when rows on disk are damaged; so does every later call
    boolean next();

    /// The event at the cursor.
    ///
    /// @throws IllegalStateException unless the last [#next()] returned true
    KeyEvent current();

    /// Passes over the older events of the present key, so that [#next()] moves to another key.
    void skipKey();

    /// Where the cursor has stopped because its [SearchBudget] is spent: the first key that it has
    /// not told. Empty if it has not stopped before its end.
    Optional<Key> stoppedAt();

    @Override
    void close();
}

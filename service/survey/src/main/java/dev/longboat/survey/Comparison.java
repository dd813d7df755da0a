package dev.longboat.survey;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.CompressionException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RevisionException;
import dev.longboat.api.View;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.api.internal.SearchBudget;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// A store at the moment that is looked at, beside the store as it is now. Confined to one thread
/// at a time. It must be closed, because it keeps files open.
///
/// @param then the store at that moment; the same object as `now` if the moment is now
record Comparison(GuardedSnapshot then, GuardedSnapshot now) implements AutoCloseable {
    /// The longest values that are compared byte by byte. A longer one counts as another value as
    /// soon as it has been written again.
    static final int VALUE_BYTES_MAX = 64 << 10;

    /// @param revision the moment; 0 for now
    static Comparison of(GuardedStore store, long revision) {
        GuardedSnapshot then = store.snapshot(View.at(revision));
        if (revision == 0) {
            return new Comparison(then, then);
        }
        try {
            return new Comparison(then, store.snapshot());
        } catch (RuntimeException e) {
            then.close();
            throw e;
        }
    }

    /// Returns the parts of a range that the principal may read, and whose history reaches back to
    /// a snapshot.
    static List<KeyRange> visible(GuardedSnapshot snapshot, KeyRange range) {
        return snapshot.readable(range).stream()
                .flatMap(part -> snapshot.prefixHorizons().keptAt(part, snapshot.revision()).stream())
                .toList();
    }

    /// Whether the store has changed since the moment.
    boolean isPast() {
        return then.revision() < now.revision();
    }

    /// Walks the keys of a range that have changed since the moment.
    EventCursor changes(KeyRange range, SearchBudget budget) {
        return now.events(range, then.revision(), budget);
    }

    /// Returns what a key was at the moment.
    ///
    /// @throws RevisionException when the store has forgotten it
    Optional<KeyValue> before(Key key) {
        return then.get(key);
    }

    /// Returns an answer, or nothing if the store has forgotten what the answer depends on.
    static <T> Optional<T> ifRemembered(Supplier<Optional<T>> answer) {
        try {
            return answer.get();
        } catch (RevisionException e) {
            if (e.reason() != RevisionException.Reason.FORGOTTEN) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /// Returns a key for a list.
    ///
    /// @param event the newest thing that had happened to it at the moment
    Child.Leaf leaf(KeyEvent event) {
        return new Child.Leaf(
                event, isPast() ? since(value(event), now.get(event.key()), VALUE_BYTES_MAX) : Optional.empty());
    }

    /// Returns what a key has after an event; empty if the event is a delete.
    static Optional<KeyValue> value(KeyEvent event) {
        return event instanceof KeyEvent.Put(KeyValue pair) ? Optional.of(pair) : Optional.empty();
    }

    /// Returns what has become of a key.
    ///
    /// @param comparedBytesMax the longest values that are compared byte by byte
    static Optional<Since> since(Optional<KeyValue> before, Optional<KeyValue> after, int comparedBytesMax) {
        if (before.isEmpty()) {
            return after.map(_ -> Since.CREATED);
        }
        if (after.isEmpty()) {
            return Optional.of(Since.DELETED);
        }
        if (before.get().version().lease() == 0 && after.get().version().lease() != 0) {
            return Optional.of(Since.CHANGED);
        }
        return isSame(before.get(), after.get(), comparedBytesMax) ? Optional.empty() : Optional.of(Since.CHANGED);
    }

    /// Whether two versions of a key have the same value. A value that is damaged, or was removed
    /// meanwhile, counts as another one, so that it does not spoil a whole list.
    private static boolean isSame(KeyValue one, KeyValue other, int comparedBytesMax) {
        if (one.version().revision() == other.version().revision()) {
            return true;
        }
        long bytes = one.version().valueBytes();
        if (bytes != other.version().valueBytes() || bytes > comparedBytesMax) {
            return false;
        }
        try {
            return Arrays.equals(one.value().bytes(), other.value().bytes());
        } catch (CorruptionException | CompressionException | RevisionException _) {
            return false;
        }
    }

    @Override
    public void close() {
        then.close();
        now.close();
    }
}

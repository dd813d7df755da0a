package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.StoreException;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.api.internal.SearchBudget;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.rows.Change;
import dev.longboat.rows.RowSource;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An [EventCursor] over the rows of a table set. It tells of each key what the key's history
/// tells, and passes over keys of which that is nothing. Blocks of rows without anything new enough
/// are not read, nor, in the past, blocks with newer rows alone. Confined to one thread at a time.
/// Lifetime: its creator holds the set until the cursor is closed.
public final class HistoryCursor implements EventCursor {
    private final RowCursor rows;
    private final SkipAhead skipAhead;
    private final VersionReader reader;
    private final ValueReader values;
    private final byte[] from;
    private final byte[] to;
    private final long after;
    private final SearchBudget budget;

    private byte @Nullable [] key;

    /// What is left of the present key's history; empty before the first key, and when the rest of
    /// a key is passed over.
    private Optional<VersionReader.Events> events = Optional.empty();

    private Optional<Change> found = Optional.empty();

    /// The event at the cursor, made when it is first asked for. A caller who only counts needs
    /// none.
    private @Nullable KeyEvent current;

    private Optional<Key> stoppedAt = Optional.empty();

    /// Why a read has failed, if one has. The rows then have no position, as at their end.
    private @Nullable StoreException failure;

    /// @param after only events of higher revisions are told; 0 for all
    public HistoryCursor(
            RowSource set, VersionReader reader, ValueReader values, KeyRange range, long after, SearchBudget budget)
            throws IOException {
        Interest interest = after == 0 ? Interest.ALL : Interest.changedFrom(after + 1);
        this.rows = set.cursor(interest);
        this.reader = reader;
        this.values = values;
        this.from = range.storedFrom();
        this.to = range.storedTo();
        this.after = after;
        this.budget = budget;
        this.skipAhead = new SkipAhead(set, reader, interest, to);
    }

    @Override
    public boolean next() {
        current = null;
        if (failure != null) {
            throw failure;
        }
        try {
            found = events.isPresent() ? events.get().next() : Optional.empty();
            for (boolean isFirst = true; found.isEmpty() && stoppedAt.isEmpty() && moveToKey(); isFirst = false) {
                if (!isFirst && budget.isSpent()) {
                    stoppedAt = Optional.of(Key.ofStored(place()));
                } else {
                    look();
                }
            }
            return found.isPresent();
        } catch (IOException e) {
            failure = Failures.ofRead(e);
            throw failure;
        }
    }

    /// Moves to the rows of the next key that may have changed.
    ///
    /// @return false when there is no such key in the range
    private boolean moveToKey() throws IOException {
        events = Optional.empty();
        if (key == null) {
            rows.seek(from, Long.MAX_VALUE);
        } else {
            ScanCursor.skipRowsOf(key, rows);
        }
        skipAhead.from(rows);
        if (!rows.valid() || Arrays.compareUnsigned(rows.key(), to) >= 0) {
            return false;
        }
        key = rows.key().clone();
        return true;
    }

    /// Looks at the history of the key at the cursor.
    private void look() throws IOException {
        if (rows.revision() > after) {
            byte[] at = place();
            if (rows.revision() > reader.began()) {
                rows.seek(at, reader.began());
            }
            VersionReader.Events whole = reader.events(rows, at, after);
            events = Optional.of(whole);
            found = whole.next();
        }
        skipAhead.looked(found.isEmpty());
        if (found.isEmpty()) {
            budget.spend();
        }
    }

    @Override
    public KeyEvent current() {
        if (current == null) {
            current = values.event(
                    place(), found.orElseThrow(() -> new IllegalStateException("the cursor stands on no event")));
        }
        return current;
    }

    private byte[] place() {
        if (key == null) {
            throw new IllegalStateException("the cursor stands on no key");
        }
        return key;
    }

    @Override
    public void skipKey() {
        events = Optional.empty();
    }

    @Override
    public Optional<Key> stoppedAt() {
        return stoppedAt;
    }

    @Override
    public void close() {
        rows.close();
        skipAhead.close();
    }
}

package dev.longboat.engine.internal.read;

import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.internal.EventSample;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.rows.Change;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Picks some of what has happened to the keys of a range, from [RowPlaces]. Each row there is an
/// event, unless something has removed it. Confined to one thread. Lifetime: borrows the table set.
///
/// @param after only events of higher revisions are picked
public record HistorySample(TableSet set, VersionReader reader, ValueReader values, KeyRange range, long after) {
    /// How many rows are looked at in each place.
    private static final int ROWS_EACH = 32;

    /// The number of places to sample is the caller's limit of rows divided by this.
    private static final int ROWS_FOR_A_PLACE = 200;

    private static final int PLACES_MIN = 4;
    private static final int PLACES_MAX = 128;

    /// How many partitions of a table are searched for rows of interest block by block. This is
    /// much, because a few changes lately among millions of old ones should be told exactly.
    private static final int CLOSE_MAX = 1000;

    /// Does what `Snapshot.sample` says.
    public Optional<EventSample> pick(long rowsMax) throws IOException {
        Interest interest = Interest.changedFrom(after + 1).upTo(reader.revisionMax());
        RowPlaces places = new RowPlaces(set, range.storedFrom(), range.storedTo(), interest, CLOSE_MAX);
        if (places.rows() <= rowsMax) {
            return Optional.empty();
        }
        int count = Math.clamp(rowsMax / ROWS_FOR_A_PLACE, PLACES_MIN, PLACES_MAX);
        List<KeyEvent> events = new ArrayList<>();
        try (RowCursor rows = set.cursor(interest);
                RowCursor all = set.cursor()) {
            History history = new History(reader, all);
            for (int place = 0; place < count; place++) {
                Cancellation.check();
                if (places.seek(rows, place, count)) {
                    look(rows, history, events);
                }
            }
        }
        return Optional.of(new EventSample(events, (double) places.rows() / (count * ROWS_EACH)));
    }

    /// Looks at the next rows from that at the cursor on, and adds the events among them.
    private void look(RowCursor rows, History history, List<KeyEvent> events) throws IOException {
        byte[] to = range.storedTo();
        byte[] key = {};
        Optional<Change> newest = Optional.empty();
        for (int looked = 0; looked < ROWS_EACH && rows.valid(); looked++) {
            if (Arrays.compareUnsigned(rows.key(), to) >= 0) {
                return;
            }
            Change change = VersionReader.changeAt(rows);
            if (!Arrays.equals(rows.key(), key)) {
                key = rows.key().clone();
                newest = looked > 0 ? Optional.of(change) : reader.newestChange(key);
            }
            if (change.at().revision() > after && history.has(key, change, newest)) {
                events.add(values.event(key, change));
            }
            rows.next();
        }
    }

    /// Follows the history of the key that was asked about last. So the removals of a key are read
    /// once for all of its rows, as long as those come newest first. Confined to one thread.
    private static final class History {
        private final VersionReader reader;
        private final RowCursor rows;
        private byte[] key = {};
        private VersionReader.@Nullable Events events;

        /// The revision that was asked about last.
        private long asked;

        /// The revision of the newest event that is not above `asked`; 0 when there is none.
        private long found;

        History(VersionReader reader, RowCursor rows) {
            this.reader = reader;
            this.rows = rows;
        }

        /// Whether the history of a key has a change.
        boolean has(byte[] storedKey, Change change, Optional<Change> newest) throws IOException {
            if (newest.isPresent() && reader.surelyReturns(storedKey, change, newest.get())) {
                return true;
            }
            long revision = change.at().revision();
            if (events == null || revision > asked || !Arrays.equals(storedKey, key)) {
                key = storedKey;
                rows.seek(key, reader.began());
                events = reader.events(rows, key, 0);
                found = Long.MAX_VALUE;
            }
            asked = revision;
            if (found > revision) {
                found = events.nextBefore(revision + 1)
                        .map(event -> event.at().revision())
                        .orElse(0L);
            }
            return found == revision;
        }
    }
}

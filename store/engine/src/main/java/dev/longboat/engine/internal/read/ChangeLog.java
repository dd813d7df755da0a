package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.View;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.api.internal.SearchBudget;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.shared.Cancellation;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Makes one page of the log in one scan of the keys. It keeps the newest changes so far, and of
/// each key it reads only the versions that are newer than the oldest of these. Confined to one
/// thread. Lifetime: borrows the read.
public final class ChangeLog {
    private static final int KNOWN_REVISIONS_MAX = 1 << 14;

    private final ReadState read;
    private final ValueReader values;
    private final Notes notes;
    private final LogQuery query;
    private final boolean hasLongChanges;

    /// The newest changes by their numbers. One more than the page has tells that there are others.
    private final TreeMap<Long, Tally> newest = new TreeMap<>();

    /// The notes of some revisions, if they continue a change.
    private final Map<Long, Optional<NoteRow>> known = new HashMap<>();

    /// No older change is among the newest.
    private long oldest;

    /// The highest revision that was met of the changes which are too old for the page.
    private long leftOver;

    private static final class Tally {
        String author = "";

        /// What a later revision of the change takes back.
        NoteRow.Purpose purpose = NoteRow.Purpose.NONE;

        long revision;
        long stamp = Long.MAX_VALUE;
        long added;
        long changed;
        long deleted;

        /// The key of the last event, whether the change has deleted it in the end, and whether it
        /// counts as added so far.
        private @Nullable Key key;

        private boolean isDeleted;
        private boolean isAdded;

        /// Counts each key once, also if others have written it between the change's revisions.
        /// The events of a key come newest first.
        void count(KeyEvent event) {
            if (key == null || !key.equals(event.key())) {
                key = event.key();
                isDeleted = event instanceof KeyEvent.Deleted;
                isAdded = false;
                deleted += isDeleted ? 1 : 0;
                changed += isDeleted ? 0 : 1;
            }
            boolean creates = false;
            switch (event) {
                case KeyEvent.Put(var pair) -> {
                    author = pair.version().author();
                    stamp = Math.min(stamp, pair.version().stampMs());
                    creates = !isDeleted && pair.version().version() == 1;
                }
                case KeyEvent.Deleted gone -> {
                    author = gone.author();
                    stamp = Math.min(stamp, gone.stampMs());
                }
            }
            if (creates != isAdded) {
                isAdded = creates;
                added += creates ? 1 : -1;
                changed -= creates ? 1 : -1;
            }
        }
    }

    public ChangeLog(ReadState read, ValueReader values, LogQuery query) throws IOException {
        this.read = read;
        this.values = values;
        this.notes = new Notes(read.set(), read.reach(), read.revision());
        this.query = query;
        this.hasLongChanges = notes.hasLongChanges();
    }

    /// Returns the page for some parts of the query's keys.
    public LogPage page(List<KeyRange> parts) throws IOException {
        long last = query.revision() > 0 ? query.revision() : query.before() > 0 ? query.before() - 1 : read.revision();
        long horizon = read.reach().horizon();
        for (KeyRange keys : last > horizon ? parts : List.<KeyRange>of()) {
            View view = last < read.revision() ? View.at(last) : View.NEWEST;
            SearchBudget budget = new SearchBudget(Long.MAX_VALUE);
            try (EventCursor events = new HistoryCursor(read.set(), read.reader(view), values, keys, horizon, budget)) {
                while (events.next()) {
                    Cancellation.check();
                    KeyEvent event = events.current();
                    if (event.revision() < oldest
                            || event.revision()
                                    <= read.reach().of(event.key().stored()).horizon()) {
                        events.skipKey();
                    } else {
                        count(event);
                    }
                }
            }
        }
        return page();
    }

    private void count(KeyEvent event) throws IOException {
        Optional<NoteRow> part = hasLongChanges ? noteOf(event.revision()) : Optional.empty();
        long number = part.map(NoteRow::change).orElse(event.revision());
        if (query.before() > 0 && number >= query.before()) {
            return;
        } else if (number < oldest) {
            leftOver = Math.max(leftOver, event.revision());
            return;
        }
        Tally tally = newest.computeIfAbsent(number, _ -> new Tally());
        tally.revision = Math.max(tally.revision, event.revision());
        tally.count(event);
        if (number != event.revision() && tally.purpose.equals(NoteRow.Purpose.NONE)) {
            tally.purpose = part.orElseThrow().purpose();
        }
        if (newest.size() > query.limit() + 1) {
            leftOver = Math.max(leftOver, newest.pollFirstEntry().getValue().revision);
        }
        oldest = newest.size() > query.limit() ? newest.firstKey() : 0;
    }

    private Optional<NoteRow> noteOf(long revision) throws IOException {
        if (!known.containsKey(revision)) {
            if (known.size() == KNOWN_REVISIONS_MAX) {
                known.clear();
            }
            known.put(revision, notes.of(revision).filter(NoteRow::isLaterPart));
        }
        return known.getOrDefault(revision, Optional.empty());
    }

    private LogPage page() throws IOException {
        Optional<LogQuery> next = Optional.empty();
        if (newest.size() > query.limit()) {
            long reached = Math.max(leftOver, newest.pollFirstEntry().getValue().revision);
            next = Optional.of(query.before(newest.firstKey()).at(reached < newest.firstKey() ? 0 : reached));
        }
        List<LogEntry> entries = new ArrayList<>();
        for (Map.Entry<Long, Tally> each : newest.descendingMap().entrySet()) {
            Optional<NoteRow> note = notes.of(each.getKey());
            NoteRow.Text text = note.map(NoteRow::text).orElse(NoteRow.Text.NONE);
            Tally tally = each.getValue();
            NoteRow.Purpose purpose = note.map(NoteRow::purpose)
                    .filter(it -> !it.equals(NoteRow.Purpose.NONE))
                    .orElse(tally.purpose);
            entries.add(new LogEntry(
                    each.getKey(),
                    tally.revision,
                    Instant.ofEpochMilli(tally.stamp),
                    tally.author,
                    text.onBehalfOf(),
                    text.message(),
                    purpose.undoes(),
                    purpose.revertsTo(),
                    tally.added,
                    tally.changed,
                    tally.deleted));
        }
        return new LogPage(entries, next);
    }
}

package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.PrefixHorizons;
import dev.longboat.api.RevisionException;
import dev.longboat.api.View;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.calls.CallResources;
import dev.longboat.web.Answer;
import dev.longboat.web.Turns;
import dev.longboat.web.Visitor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// Tells what happens to keys as a stream of events. A client that was cut off goes on where it
/// was, by the id of the last event that it got. Safe for concurrent use.
record WatchCall(CallResources resources) {
    private static final long PATIENCE_MILLIS = 1000;
    private static final long RECENT_MAX = 1000;

    /// About how much is made into lines at a time, and how much room a connection must have for
    /// events.
    private static final int LINES_BYTES_MAX = 64 << 10;

    /// What happened to a key.
    ///
    /// @param previous what it was before; empty if it did not exist
    private record Change(@JsonUnwrapped ShownEvent event, Optional<ShownEvent> previous) {}

    /// A place in the stream. The id of an event is the position of the watch behind the last whole
    /// revision. Behind the third of more events of the next one, `.3.9f0c41d2` follows.
    ///
    /// @param revision the first revision that was not told whole
    /// @param told how many of its events were told
    /// @param checksum of their keys. A revision loses events when versions are removed or
    ///     forgotten, and the same number then leads to another place
    private record Place(long revision, int told, long checksum) {
        private static final int HEX = 16;
        private static final Pattern ID = Pattern.compile(
                "(?<position>(?<revision>[0-9]{1,18})(?<store>@[^.]+)?)(\\.(?<told>[1-9][0-9]{0,8})\\.(?<checksum>[0-9a-f]{1,8}))?");

        static Place before(long revision) {
            return new Place(revision, 0, 0);
        }

        static Matcher parts(String id) {
            Matcher parts = ID.matcher(id);
            Json.refuseIf(!parts.matches(), "Last-Event-ID is not the id of an event of this stream");
            return parts;
        }

        /// An id without a store, as a person types it, names the revision of its last event.
        static Place of(Matcher id) {
            long revision = Long.parseLong(id.group("revision"));
            String told = id.group("told");
            return told == null
                    ? before(revision + 1)
                    : new Place(
                            id.group("store") == null ? revision : revision + 1,
                            Integer.parseInt(told),
                            Long.parseLong(id.group("checksum"), HEX));
        }

        String id(JoinedWatch watch) {
            return watch.positionOf(revision - 1) + (told == 0 ? "" : "." + told + "." + Long.toHexString(checksum));
        }
    }

    Answer watch(Question question) {
        GuardedStore store = question.store();
        List<KeyRange> ranges = readable(store, question.keys());
        long from = question.number("from_revision", 0, 0, Long.MAX_VALUE);
        long recent = question.number("recent", 0, 0, RECENT_MAX);
        Optional<Matcher> id = question.lastEventId().map(Place::parts);
        Optional<String> position = id.filter(it -> it.group("store") != null).map(it -> it.group("position"));
        Place begin = id.map(Place::of).orElseGet(() -> Place.before(from == 0 ? newest(store, recent) : from));
        if (begin.told() > 0) {
            // A restore may have lost this revision, and the watch checks only earlier ones.
            store.snapshot(View.at(begin.revision())).close();
        } else if (position.isEmpty() && begin.revision() > Math.max(from, store.revision() + 1)) {
            // This stream has never given such an id. It may be of a store that was wiped since.
            throw RevisionException.future(begin.revision() - 1, store.revision());
        }
        boolean skips = (from == 0 && recent > 0 && id.isEmpty()) || question.flag("skip_forgotten");
        Function<KeyRange, WatchQuery> asked = keys -> {
            WatchQuery fresh = WatchQuery.of(keys).from(begin.revision());
            WatchQuery query = position.map(fresh::after).orElse(fresh);
            return skips ? query.skippingForgotten() : query;
        };
        return new Answer.Events(sink -> {
            if (!tell(question, ranges, begin, asked, sink)) {
                var _ = tell(question, ranges, Place.before(begin.revision()), asked, sink);
            }
        });
    }

    /// Returns where the newest revisions begin, or the first of them that can still be read.
    private static long newest(GuardedStore store, long count) {
        long from = Math.max(store.revision() - count, store.oldestRevision()) + 1;
        if (count == 0) {
            return from;
        }
        try (GuardedSnapshot _ = store.snapshot(View.at(from - 1))) {
            return from;
        } catch (RevisionException e) {
            return e.limit();
        }
    }

    /// Returns the parts of a range that the caller may read.
    ///
    /// @throws dev.longboat.access.DeniedException when there are none
    private static List<KeyRange> readable(GuardedStore store, KeyRange keys) {
        try (GuardedSnapshot snapshot = store.snapshot()) {
            List<KeyRange> ranges = snapshot.readable(keys);
            return ranges.isEmpty() ? List.of(keys) : ranges;
        }
    }

    /// Tells events until the client leaves or may not read these keys any more, or until the store
    /// needs the room of the files that keep them.
    ///
    /// @param asked makes the query of a range. If that skips what is forgotten, a prefix that has
    ///     forgotten the place begins at its horizon
    /// @return false if the place is not in its revision any more; no event has been told then
    private boolean tell(
            Question question,
            List<KeyRange> ranges,
            Place begin,
            Function<KeyRange, WatchQuery> asked,
            Answer.Sink sink)
            throws InterruptedException {
        Visitor visitor = question.visitor();
        PrefixHorizons horizons = asked.apply(ranges.getFirst()).skipsForgotten()
                ? question.store().prefixHorizons()
                : PrefixHorizons.NONE;
        resources.statistics().watches().increment();
        try (JoinedWatch watch =
                JoinedWatch.open(question.store(), ranges, asked, horizons, visitor.connectionBudget())) {
            Lines lines = new Lines(watch, begin);
            sink.endWhen(watch::isInTheWay);
            if (!sink.beginAt(begin.id(watch))) {
                return true;
            }
            while (sink.pause(0)) {
                watch.releaseTold();
                if (watch.isInTheWay()) {
                    return true;
                }
                Turns turns = watch.isInThePast() ? visitor.longWork() : visitor.reading();
                List<Line> next = turns.take(watch.isTold() ? LINES_BYTES_MAX : 0, watch::isInTheWay, lines::next);
                if (!question.mayStillRead(ranges)) {
                    return true;
                }
                if (lines.isAstray) {
                    return false;
                }
                for (Line line : next) {
                    if (!sink.send(line.id(), line.text())) {
                        return true;
                    }
                    resources.statistics().watchEvents().increment();
                }
                if (next.isEmpty()) {
                    lines.passed().ifPresent(place -> sink.passTo(place.id(watch)));
                    watch.await(PATIENCE_MILLIS);
                }
            }
            return true;
        } finally {
            resources.statistics().watches().decrement();
        }
    }

    /// An event as it is sent.
    private record Line(String id, String text) {}

    /// Makes events into lines, a few at a time, and leaves out those that the client had before
    /// the stream began. Confined to one thread at a time.
    private static final class Lines {
        private final JoinedWatch watch;
        private final Place begin;

        /// How many events of the present revision have been told.
        private int told;

        private final CRC32C keysTold = new CRC32C();

        /// Whether the events that would be left out are not those that the client had.
        private boolean isAstray;

        Lines(JoinedWatch watch, Place begin) {
            this.watch = watch;
            this.begin = begin;
        }

        /// Returns the next lines; none if nothing has happened.
        List<Line> next() {
            List<Line> lines = new ArrayList<>();
            int letters = 0;
            Optional<WatchEvent> event = watch.next();
            while (event.isPresent()) {
                long revision = event.get().revision();
                boolean isLast = !watch.hasMoreOf(revision);
                Place behind = count(event.get());
                if (revision > begin.revision() || told > begin.told()) {
                    Line line = new Line((isLast ? Place.before(revision + 1) : behind).id(watch), text(event.get()));
                    lines.add(line);
                    letters += line.text().length();
                } else if ((isLast || told == begin.told()) && !behind.equals(begin)) {
                    isAstray = true;
                    break;
                }
                if (isLast) {
                    told = 0;
                    keysTold.reset();
                }
                event = letters < LINES_BYTES_MAX ? watch.take() : Optional.empty();
            }
            return lines;
        }

        /// Returns how far the stream has come if all lines have been sent; empty at its beginning
        /// and within a revision.
        Optional<Place> passed() {
            long next = watch.nextRevision();
            return told == 0 && next > begin.revision() ? Optional.of(Place.before(next)) : Optional.empty();
        }

        /// Counts an event, and returns the place behind it within its revision.
        private Place count(WatchEvent event) {
            told++;
            keysTold.update(ByteBuffer.allocate(Integer.BYTES)
                    .putInt(event.key().size())
                    .array());
            keysTold.update(event.key().bytes());
            return new Place(event.revision(), told, keysTold.getValue());
        }

        private static String text(WatchEvent event) {
            ValueReading values = ValueReading.cut();
            KeyEvent now = switch (event) {
                case WatchEvent.Put put -> new KeyEvent.Put(put.now());
                case WatchEvent.Deleted gone ->
                    new KeyEvent.Deleted(gone.key(), gone.revision(), gone.ordinal(), gone.stampMs(), gone.author());
            };
            return Json.line(new Change(
                    ShownEvent.of(now, values::read), event.previous().map(pair -> ShownEvent.of(pair, values::read))));
        }
    }
}

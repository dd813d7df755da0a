package dev.longboat.engine.internal.lsm;

import dev.longboat.api.PointInTime;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.manifest.Past;
import dev.longboat.manifest.Totals;
import dev.longboat.rows.Change;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Moment;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/// Tells how far the store had come at a time. The first entry of each second adds a row to the
/// store's own keyspace:
///
/// ```
/// key       keyspace 0 · 't' · second since the epoch u64, big-endian
/// revision  of the entry's first transaction: the one before it was the newest
///           when the second began
/// stamp     the commit time of the entry
/// payload   a put's:
///             version  how often keys of programs had got a value by then
///             lease    how often they had been deleted
///             value    the SecondSteps of the row before it, if they are known
/// ```
///
/// The difference of two rows tells how much happened between them, whatever rows are left there.
/// Only the entries decide which of them add a row, and what it says (E2).
///
/// A store that keeps only a limited number of versions of each key should not grow with the number
/// of writes, so this index must not do so either. In such a store, times are known to the
/// millisecond for an hour, to the second for a day, to the minute for two months, and to the hour
/// before that. Merges leave out what is finer, and reads ignore it (E8).
///
/// Immutable; holds no state.
public final class TimeIndex {
    private static final byte KIND = 't';

    /// The milliseconds of a second.
    public static final long MILLIS = 1000;

    private static final long MINUTE = 60;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;

    private TimeIndex() {}

    /// How far the store had come at a moment. Only the keys of programs are counted.
    ///
    /// @param next the revision of the first transaction after that
    /// @param puts how often a key had got a value
    /// @param deletes how often a key had been deleted
    public record Mark(long next, long puts, long deletes) {
        public long changes() {
            return puts + deletes;
        }
    }

    /// A second in which something was committed, and how far the store had come before.
    public record Second(Instant time, Mark mark) {}

    /// Returns the first second whose mark passes a test, which all later ones must pass too.
    public static Optional<Second> first(TableSet set, AppliedState state, Predicate<Mark> test) throws IOException {
        try (RowCursor rows = set.cursor()) {
            long from = firstSecond(rows, state, test) * MILLIS;
            return find(rows, state, from, state.revision())
                    .map(mark -> new Second(Instant.ofEpochMilli(millis(rows.key())), mark));
        }
    }

    /// Returns the second after the last one whose mark fails a test; 0 if none does.
    private static long firstSecond(RowCursor rows, AppliedState state, Predicate<Mark> test) throws IOException {
        long low = 0;
        long high = state.commitTime() / MILLIS + 1;
        while (low < high) {
            long middle = (low + high) / 2;
            Optional<Mark> mark = find(rows, state, middle * MILLIS, state.revision());
            if (mark.isEmpty() || test.test(mark.get())) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /// Returns the second of the first change above the horizon; empty if there is none, or if
    /// damage hides it.
    public static Optional<Instant> oldest(TableSet set, AppliedState state) throws IOException {
        long oldest = Math.max(1, state.reach().horizon());
        UnreadableException.Reading<Optional<Instant>> search = () -> {
            try (RowCursor rows = set.cursor()) {
                long after = firstSecond(rows, state, mark -> mark.next() > oldest + 1);
                return after > 0
                        ? Optional.of(Instant.ofEpochSecond(after - 1))
                        : first(set, state, _ -> true).map(Second::time);
            }
        };
        return oldest < state.revision() ? UnreadableException.orIfDamaged(search, Optional.empty()) : Optional.empty();
    }

    /// Returns the first second with a commit from that of a time on, as [#find] does.
    public static Optional<Second> from(ReadState read, long millis) throws IOException {
        try (RowCursor rows = read.set().cursor()) {
            return find(rows, read.owner(), millis, read.revision())
                    .map(mark -> new Second(Instant.ofEpochMilli(millis(rows.key())), mark));
        }
    }

    /// Notes the time of an entry that has transactions. It gets a row if it is the first of its
    /// second, or if the clock has been corrected.
    ///
    /// @param before the totals before the entry
    /// @param steps those of the second before the entry
    /// @return those of its own second
    public static SecondSteps add(Memtable memtable, EntryCodec.Head entry, Totals before, SecondSteps steps) {
        long millis = entry.commitTime();
        if (millis == before.commitTime()) {
            return steps;
        }
        SecondSteps.Step step = new SecondSteps.Step(entry.baseRevision() + 1, millis);
        if (millis > before.commitTime()
                && Math.floorDiv(millis, MILLIS) == Math.floorDiv(before.commitTime(), MILLIS)) {
            steps.add(step);
            return steps;
        }
        Moment at = new Moment(step.revision(), 0, 0, millis, 0, 0);
        memtable.add(keyOf(millis), new Change.Put(at, 0, before.puts(), before.deletes(), steps.value(at.revision())));
        return SecondSteps.from(step);
    }

    /// Returns the revision that was the newest at a time, whether or not it can still be read.
    ///
    /// @param open the steps of the second in which the read's revision was committed
    public static PointInTime at(ReadState read, SecondSteps open, long millis) throws IOException {
        long unit = read.unitOf(millis);
        long start = floor(millis, Math.max(unit, MILLIS));
        try (RowCursor rows = read.set().cursor()) {
            if (find(rows, read.owner(), start, read.revision()).isEmpty()) {
                return exactly(read.revision(), millis);
            }
            SecondSteps.Step first = new SecondSteps.Step(rows.revision(), rows.stamp());
            if (first.millis() > millis) {
                return exactly(first.revision() - 1, millis);
            }
            Optional<Mark> next = find(rows, read.owner(), start + Math.max(unit, MILLIS), read.revision());
            long last = next.map(mark -> mark.next() - 1).orElse(read.revision());
            Optional<SecondSteps> steps = (next.isPresent()
                            ? SecondSteps.of(VersionReader.changeAt(rows))
                            : Optional.of(open))
                    .filter(it -> unit == 1 && it.first() == first.revision());
            Past past = read.owner().past();
            SecondSteps.Found found;
            if (steps.isPresent()) {
                found = steps.get().find(first.millis(), millis, last);
            } else if (next.isEmpty() && millis >= open.last().millis()) {
                found = new SecondSteps.Found(open.last(), last);
            } else if (past.committed(last) == first.revision()) {
                found = new SecondSteps.Found(first, last);
            } else {
                return new PointInTime(first.revision(), past.committed(last), Instant.ofEpochMilli(first.millis()));
            }
            // In the millisecond of a backup's last commit, no later change was lost yet.
            boolean isAtStep = found.step().millis() == millis
                    && past.restorations().stream()
                            .anyMatch(it -> it.resumed() == found.through() && millis < it.atMillis());
            return exactly(isAtStep ? past.committed(found.through()) : found.through(), millis);
        }
    }

    private static PointInTime exactly(long revision, long millis) {
        return new PointInTime(revision, revision, Instant.ofEpochMilli(millis));
    }

    /// Returns the newest revision before the second in which a time lies.
    ///
    /// @param millis the time in milliseconds since 1970
    /// @param began the newest revision that the read may see
    public static long revisionBefore(TableSet set, AppliedState state, long millis, long began) throws IOException {
        try (RowCursor rows = set.cursor()) {
            return find(rows, state, millis, began).map(mark -> mark.next() - 1).orElse(began);
        }
    }

    /// Returns how far the store had come when the second began in which a time lies. Returns
    /// nothing if there has been no transaction since then that the read may see.
    ///
    /// @param rows a cursor over all rows, which is moved
    /// @param millis the time in milliseconds since 1970
    /// @param began the newest revision that the read may see
    public static Optional<Mark> find(RowCursor rows, AppliedState state, long millis, long began) throws IOException {
        long lastMillis = state.commitTime();
        rows.seek(keyOf(Math.max(0, millis)), Long.MAX_VALUE);
        while (rows.valid() && isKey(rows.key()) && state.corrections().voids(rows.key(), rows.revision())) {
            if (millis(rows.key()) > lastMillis) {
                return Optional.empty();
            }
            rows.next();
        }
        return rows.valid()
                        && isKey(rows.key())
                        && rows.revision() <= began
                        && VersionReader.changeAt(rows) instanceof Change.Put put
                ? Optional.of(new Mark(rows.revision(), put.version(), put.lease()))
                : Optional.empty();
    }

    /// Returns to how many milliseconds a store that keeps only some versions knows a time.
    ///
    /// @param millis the time in milliseconds since 1970
    /// @param lastCommitTime the newest commit time in milliseconds
    public static long unitOf(long millis, long lastCommitTime) {
        long age = Math.floorDiv(lastCommitTime, MILLIS) - Math.floorDiv(millis, MILLIS);
        return age < HOUR ? 1 : MILLIS * (age < DAY ? 1 : age < 60 * DAY ? MINUTE : HOUR);
    }

    /// Returns the beginning of the second, minute or hour for which such a store keeps one row.
    public static long known(long millis, long lastCommitTime) {
        return floor(millis, Math.max(MILLIS, unitOf(millis, lastCommitTime)));
    }

    static long floor(long millis, long unit) {
        return millis - Math.floorMod(millis, unit);
    }

    /// Returns a row without the steps that such a store no longer knows.
    public static Change thinned(Change row, long lastCommitTime) {
        return row instanceof Change.Put put && unitOf(row.at().stamp(), lastCommitTime) > 1
                ? Change.Put.own(put.at(), 0, put.version(), put.lease())
                : row;
    }

    /// Returns the key of the row for the second in which a time lies.
    static byte[] keyOf(long millis) {
        return StoredKeys.own(KIND, Math.floorDiv(millis, MILLIS));
    }

    /// Returns the time of a row of this index, in milliseconds since 1970.
    public static long millis(byte[] storedKey) {
        return ByteBuffer.wrap(storedKey).getLong(StoredKeys.NUMBERED_BYTES - Long.BYTES) * MILLIS;
    }

    public static boolean isKey(byte[] storedKey) {
        return StoredKeys.isOwn(storedKey, KIND, StoredKeys.NUMBERED_BYTES);
    }
}

package dev.longboat.engine.internal.read;

import dev.longboat.api.internal.Activity;
import dev.longboat.api.internal.LargeChange;
import dev.longboat.engine.internal.lsm.LargeChanges;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.TimeIndex;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.rows.Change;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Tells how much has changed, and when, from the rows of the [TimeIndex] and the [LargeChanges].
/// An answer needs a few rows for each of its parts, however much has changed. What it says does
/// not depend on merges (E8).
///
/// Confined to one thread. Lifetime: the table set of the read must be held until this is closed.
public final class ActivityReader implements AutoCloseable {
    /// How many large changes are compared in each part of a time.
    private static final int COMPARED_MAX = 50;

    private final ReadState read;
    private final ValueReader values;
    private final RowCursor rows;

    /// How far the store had come when the read began.
    private final TimeIndex.Mark now;

    public ActivityReader(ReadState read, ValueReader values) throws IOException {
        this.read = read;
        this.values = values;
        this.now = new TimeIndex.Mark(
                read.revision() + 1, read.totals().puts(), read.totals().deletes());
        this.rows = read.set().cursor();
    }

    /// Does what `Snapshot.activity` says.
    public Activity activity(long fromMillis, long toMillis, int parts) throws IOException {
        List<Activity.Part> counts = new ArrayList<>();
        List<LargeChange> large = new ArrayList<>();
        long firstLarge = firstLarge();
        TimeIndex.Mark first = first(fromMillis, toMillis);
        TimeIndex.Mark begin = first;
        for (int part = 1; part <= parts; part++) {
            TimeIndex.Mark found = at(fromMillis + (toMillis - fromMillis) * part / parts);
            TimeIndex.Mark end = found.next() < first.next() ? first : found;
            counts.add(new Activity.Part(end.puts() - begin.puts(), end.deletes() - begin.deletes()));
            largest(Math.max(begin.next(), firstLarge), end.next()).ifPresent(large::add);
            begin = end;
        }
        return new Activity(counts, large, true);
    }

    /// Returns how far the store had come at a time. If the time lies within a second, this is the
    /// end of the second.
    private TimeIndex.Mark at(long millis) throws IOException {
        long second = Math.ceilDiv(millis, TimeIndex.MILLIS) * TimeIndex.MILLIS;
        return TimeIndex.find(rows, read.owner(), read.known(second), read.revision())
                .orElse(now);
    }

    /// Returns how far the store had come at the beginning of a time. If the horizon was reached
    /// only later, this is the end of the second in which that happened, because merges leave out
    /// what the index says of earlier ones.
    private TimeIndex.Mark first(long fromMillis, long toMillis) throws IOException {
        TimeIndex.Mark first = at(fromMillis);
        long horizon = read.reach().horizon();
        if (first.next() > horizon) {
            return first;
        }
        long before = fromMillis;
        long after = toMillis;
        while (after - before > 1) {
            long middle = before + (after - before) / 2;
            if (at(middle).next() > horizon) {
                after = middle;
            } else {
                before = middle;
            }
        }
        return at(after);
    }

    /// Returns the change of the most keys among the first large ones of some revisions.
    ///
    /// @param to exclusive
    private Optional<LargeChange> largest(long from, long to) throws IOException {
        List<LargeChange> found = new ArrayList<>();
        rows.seek(LargeChanges.key(from), Long.MAX_VALUE);
        while (found.size() < COMPARED_MAX && isAtLarge() && rows.revision() < to) {
            large().ifPresent(found::add);
            rows.next();
        }
        return found.stream().max(Comparator.comparingLong(each -> each.puts() + each.deletes()));
    }

    /// Returns the newest large changes up to a revision, newest first.
    public List<LargeChange> newest(long revision, int limit) throws IOException {
        List<LargeChange> found = new ArrayList<>();
        long first = firstLarge();
        rows.seekBefore(LargeChanges.key(revision + 1), Long.MAX_VALUE);
        while (found.size() < limit && isAtLarge() && rows.revision() >= first) {
            large().ifPresent(found::add);
            rows.previous();
        }
        return found;
    }

    /// Returns the first revision whose large changes are known.
    private long firstLarge() throws IOException {
        long readable = read.reach().horizon() + 1;
        long knownFrom = LargeChanges.knownFrom(read.totals().commitTime());
        return read.reach().limitsVersions() ? Math.max(readable, at(knownFrom).next()) : readable;
    }

    private boolean isAtLarge() {
        return rows.valid() && LargeChanges.isKey(rows.key());
    }

    private Optional<LargeChange> large() {
        Change row = VersionReader.changeAt(rows);
        return Optional.of(LargeChanges.of(row, values.author(row.at())))
                .filter(change -> LargeChanges.isAboveHorizon(change, read.reach()));
    }

    @Override
    public void close() {
        rows.close();
    }
}

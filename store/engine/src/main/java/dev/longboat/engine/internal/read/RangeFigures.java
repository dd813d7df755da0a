package dev.longboat.engine.internal.read;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Tally;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.rows.Change;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Figures about a range of keys as a read sees it: how much it holds, and when it last changed.
///
/// If the range has too many rows to look at, a sample of them shows which share of them are
/// versions that the read sees. It consists of a few rows in each of some [RowPlaces].
///
/// Confined to one thread. Lifetime: borrows the table set.
public final class RangeFigures {
    /// How many rows are looked at in each place of a sample.
    private static final int ROWS_EACH = 32;

    /// The number of places to sample is the caller's limit of rows divided by this.
    private static final int ROWS_FOR_A_PLACE = 60;

    /// What a key costs that the index names, as a number of rows of a scan.
    private static final int LOOKUP_ROWS = 4;

    private static final int PLACES_MIN = 4;
    private static final int PLACES_MAX = 64;

    /// How many partitions of a table are searched for rows of interest block by block.
    private static final int CLOSE_MAX = 8;

    /// How far back a search for the last change goes before it looks at everything.
    private static final int REVISIONS_NEAR = 4096;

    private final TableSet set;
    private final VersionReader reader;
    private final RangeReader ranges;
    private final KeyRange range;
    private final long revision;
    private final byte[] from;
    private final byte[] to;

    /// The key that was looked up last, and the revision of its version that the read sees. All
    /// places of a sample may lie in one key, whose lookup may pass many removals.
    private byte[] lookedUp = {};

    private long lookedUpRevision;

    public RangeFigures(RangeReader ranges, KeyRange range) {
        this.set = ranges.set();
        this.reader = ranges.reader();
        this.ranges = ranges;
        this.range = range;
        this.revision = reader.revisionMax();
        this.from = range.storedFrom();
        this.to = range.storedTo();
    }

    // ---- How much the range holds

    /// Does what `Snapshot.tally` says.
    public Tally tally(long rowsMax) throws IOException {
        if (rowsMax == Long.MAX_VALUE || ranges.isKnownBelow(range, rowsMax / LOOKUP_ROWS)) {
            return count();
        }
        Interest interest = reader.living().upTo(revision);
        RowPlaces places = new RowPlaces(set, from, to, interest, CLOSE_MAX);
        return places.rows() <= rowsMax
                ? count()
                : estimate(places, interest, Math.clamp(rowsMax / ROWS_FOR_A_PLACE, PLACES_MIN, PLACES_MAX));
    }

    private Tally count() throws IOException {
        long keys = 0;
        long valueBytes = 0;
        try (SteppingCursor living = ranges.liveUnlessForgotten(range)) {
            while (living.next()) {
                Cancellation.check();
                keys++;
                valueBytes += living.valueBytes();
            }
        }
        return new Tally(keys, valueBytes, !reader.forgets());
    }

    /// @param count the number of places to look at
    private Tally estimate(RowPlaces places, Interest interest, int count) throws IOException {
        double keys = 0;
        double valueBytes = 0;
        try (RowCursor rows = set.cursor(interest)) {
            for (int place = 0; place < count; place++) {
                if (places.seek(rows, place, count)) {
                    Sample sample = sample(rows);
                    keys += (double) sample.keys() / sample.rows();
                    valueBytes += (double) sample.valueBytes() / sample.rows();
                }
            }
        }
        double weight = (double) places.rows() / count;
        return new Tally(Math.round(keys * weight), Math.round(valueBytes * weight), false);
    }

    private boolean isWithin(RowCursor rows) {
        return rows.valid() && Arrays.compareUnsigned(rows.key(), to) < 0;
    }

    /// What some successive rows hold.
    ///
    /// @param keys how many of them are versions that the read sees
    /// @param valueBytes the length of the values of these versions
    private record Sample(int rows, int keys, long valueBytes) {}

    /// Looks at the next rows from that at the cursor on.
    private Sample sample(RowCursor rows) throws IOException {
        int looked = 0;
        int keys = 0;
        long valueBytes = 0;
        byte[] key = {};
        long seenMax = 0; // The first row of the key at or below this revision is what the read sees.
        while (looked < ROWS_EACH && isWithin(rows)) {
            if (!Arrays.equals(rows.key(), key)) {
                key = rows.key().clone();
                boolean isNewest = looked > 0;
                seenMax = isNewest && reader.isDecidedByFirst(VersionReader.changeAt(rows))
                        ? revision
                        : seen(key, rows.revision());
            }
            if (rows.revision() <= seenMax) {
                seenMax = 0;
                if (VersionReader.changeAt(rows) instanceof Change.Put put) {
                    keys++;
                    valueBytes += put.value().length();
                }
            }
            looked++;
            rows.next();
        }
        return new Sample(looked, keys, valueBytes);
    }

    /// Returns the revision of the version of a key that the read sees, unless it is above
    /// `newest`; 0 when there is none.
    private long seen(byte[] key, long newest) throws IOException {
        if (!Arrays.equals(key, lookedUp)) {
            lookedUpRevision = reader.find(key).map(put -> put.at().revision()).orElse(0L);
            lookedUp = key;
        }
        return lookedUpRevision <= newest ? lookedUpRevision : 0;
    }

    // ---- When the range last changed

    /// Does what `Snapshot.lastChange` says. The memtables are searched first, then the newest
    /// blocks of the tables, and only then all others. If the read sees the past, most blocks have
    /// newer rows too, and tell nothing about its last change.
    public OptionalLong lastChange() throws IOException {
        OptionalLong inMemory = searchAfter(set.flushedRevision());
        if (inMemory.isPresent()) {
            return inMemory;
        }
        long newest = 0;
        for (LiveTable table : set.tables()) {
            newest = Math.max(newest, table.table().summary(from, to).revisionMax());
        }
        for (long after : newest <= revision ? List.of(newest - 1, newest - REVISIONS_NEAR, 0L) : List.of(0L)) {
            OptionalLong found = searchAfter(Math.max(0, after));
            if (found.isPresent()) {
                return found;
            }
        }
        return OptionalLong.empty();
    }

    /// Returns the newest revision above `after` that changed a key of the range.
    private OptionalLong searchAfter(long after) throws IOException {
        long last = after;
        Interest interest = Interest.changedFrom(after + 1);
        try (RowCursor rows = set.cursor(interest);
                SkipAhead skipAhead = new SkipAhead(set, reader, interest, to)) {
            rows.seek(from, Long.MAX_VALUE);
            while (last < revision && isWithin(rows)) {
                Cancellation.check();
                byte[] key = rows.key().clone();
                long newest = rows.revision() > last ? newestOf(key, rows, last) : 0;
                last = Math.max(last, newest);
                skipAhead.looked(newest == 0);
                ScanCursor.skipRowsOf(key, rows);
                skipAhead.from(rows);
            }
        }
        return last > after ? OptionalLong.of(last) : OptionalLong.empty();
    }

    /// Returns the revision of the last event of a key, if it is above `after`; otherwise 0. Most
    /// keys are decided without a search for their newer changes.
    ///
    /// @param rows at the newest row of the key
    private long newestOf(byte[] key, RowCursor rows, long after) throws IOException {
        Optional<Change> last;
        if (rows.revision() <= revision) {
            last = reader.events(rows, key, after).next();
        } else {
            CatchUp.skip(rows, key, revision);
            boolean isNewer = rows.valid() && rows.revision() > after && Arrays.equals(rows.key(), key);
            last = isNewer ? reader.changes(key, Long.MAX_VALUE, 1).stream().findFirst() : Optional.empty();
        }
        return last.map(change -> change.at().revision()).orElse(0L);
    }
}

package dev.longboat.engine.internal.read;

import dev.longboat.engine.internal.lsm.ChangedKeys;
import dev.longboat.engine.internal.lsm.Watcher;
import dev.longboat.rows.RowSource;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Finds which keys the next revisions changed, in one pass over the rows of a range or over a part
/// of an [ExternalSort]. Its memory is bounded: if the keys do not fit, the highest revisions are
/// left to the next pass. Only a pass made by [#inParts] also leaves the end of a revision that
/// does not fit by itself. Confined to one thread at a time.
public final class CatchUp {
    /// The number of rows that are passed one by one before the cursor seeks its target.
    private static final int STEPS_MAX = 8;

    private static final int KEY_OVERHEAD_BYTES = 104;

    /// What a part of a revision may take however little memory there is, as each costs a pass.
    private static final long PART_BYTES_MIN = 128 << 10;

    private final ChangeScan scan;
    private final long from;
    private final long bytesMax;

    /// A changed key, and a [RowCopy].
    private record Found(byte[] storedKey, byte[] row) {
        int bytes() {
            return CatchUp.bytes(storedKey, row);
        }
    }

    /// The keys by their revision and their place within it.
    private final NavigableMap<Long, NavigableMap<Integer, Found>> found = new TreeMap<>();

    private long revisionBytesMax = Long.MAX_VALUE;
    private int fromSubRevision;
    private OptionalInt cut = OptionalInt.empty();
    private long through;
    private long bytes;
    private boolean begun;
    private boolean overflowed;
    private boolean done;
    private boolean keepsRows;
    private ChangeScan.Check check = ChangeScan.Check.NONE;

    private final ChangeScan.Sink sink = new ChangeScan.Sink() {
        @Override
        public long through() {
            return through;
        }

        @Override
        public void add(long revision, int subRevision, byte[] storedKey, byte[] row) {
            keep(revision, subRevision, new Found(storedKey, keepsRows ? row : RowCopy.NONE));
        }
    };

    /// @param from the first revision whose keys are wanted
    /// @param through the last revision whose keys are wanted, which is already visible
    public CatchUp(Watcher watcher, long from, long through, long bytesMax) {
        this.scan = new ChangeScan(watcher, from, false);
        this.from = from;
        this.through = through;
        this.bytesMax = bytesMax;
    }

    /// Returns a pass that begins within its first revision, and may end within its last.
    public static CatchUp inParts(Watcher watcher, long from, int fromSubRevision, long through, long bytesMax) {
        CatchUp pass = new CatchUp(watcher, from, through, bytesMax);
        pass.fromSubRevision = fromSubRevision;
        pass.revisionBytesMax = Math.max(PART_BYTES_MIN, bytesMax);
        return pass;
    }

    /// Returns the first place within [#through()] that is left to the next pass, if any is.
    public OptionalInt cut() {
        return cut;
    }

    /// Returns the last revision whose keys have been found when the pass is done.
    public long through() {
        return through;
    }

    /// Returns the bytes that the pass has taken whether or not the store had memory for them.
    public long bytesUnbudgeted() {
        return Math.min(bytes, PART_BYTES_MIN) + scan.bytes();
    }

    /// Sets what the next steps show their keys to.
    public void checkBy(ChangeScan.Check next) {
        check = next;
    }

    ChangeScan.Check check() {
        return check;
    }

    long from() {
        return from;
    }

    long bytesMax() {
        return bytesMax;
    }

    /// Returns the memory that a pass needs for one change.
    static int bytes(byte[] storedKey, byte[] row) {
        return KEY_OVERHEAD_BYTES + storedKey.length + row.length;
    }

    /// Whether it has looked at rows.
    boolean hasBegun() {
        return begun;
    }

    /// Whether it leaves changes to the next pass for lack of memory.
    boolean hasOverflowed() {
        return overflowed;
    }

    public boolean isDone() {
        return done;
    }

    /// Looks at up to `rowsMax` more rows.
    ///
    /// @return whether the pass is done
    public boolean step(RowSource set, int rowsMax) throws IOException {
        begun = true;
        done = scan.step(set, rowsMax, sink, check);
        return done;
    }

    /// Completes the pass without the rows.
    ///
    /// @param withRows whether there is memory for the copies of their rows
    /// @param changes gives a sink all changes from the first revision of the pass up to `last`
    void fill(long last, boolean withRows, Consumer<ChangeScan.Sink> changes) {
        keepsRows = withRows;
        through = Math.min(through, last);
        changes.accept(sink);
        done = true;
    }

    /// Moves the cursor forward to a place. Rows in between are passed one by one if there are few.
    public static void skip(RowCursor rows, byte[] toKey, long toRevision) throws IOException {
        for (int steps = 0; rows.valid() && isBefore(rows, toKey, toRevision); steps++) {
            if (steps == STEPS_MAX) {
                rows.seek(toKey, toRevision);
                return;
            }
            rows.next();
        }
    }

    private static boolean isBefore(RowCursor rows, byte[] toKey, long toRevision) {
        int order = Arrays.compareUnsigned(rows.key(), toKey);
        return order < 0 || (order == 0 && rows.revision() > toRevision);
    }

    private void keep(long changed, int subRevision, Found change) {
        if (changed < from
                || (changed == from && subRevision < fromSubRevision)
                || (changed == through && subRevision >= cut.orElse(Integer.MAX_VALUE))) {
            return;
        }
        if (found.computeIfAbsent(changed, _ -> new TreeMap<>()).put(subRevision, change) == null) {
            bytes += change.bytes();
        }
        overflowed |= bytes > bytesMax;
        while (bytes > bytesMax && found.size() > 1) {
            Map.Entry<Long, NavigableMap<Integer, Found>> last = found.pollLastEntry();
            last.getValue().values().forEach(each -> bytes -= each.bytes());
            through = last.getKey() - 1;
            cut = OptionalInt.empty();
        }
        while (bytes > revisionBytesMax) {
            Map.Entry<Integer, Found> last = found.lastEntry().getValue().pollLastEntry();
            bytes -= last.getValue().bytes();
            through = found.lastKey();
            cut = OptionalInt.of(last.getKey());
        }
    }

    /// Returns the next revisions for which changed keys were found. They stay until [#told] is
    /// called.
    ///
    /// @throws IllegalStateException when the pass is not done
    public List<ChangedKeys> next(int revisionsMax) {
        if (!done) {
            throw new IllegalStateException("the pass is not done");
        }
        return found.entrySet().stream()
                .limit(revisionsMax)
                .map(each -> new ChangedKeys(
                        each.getKey(),
                        each.getValue().values().stream().map(Found::storedKey).toList(),
                        keepsRows
                                ? each.getValue().values().stream()
                                        .map(Found::row)
                                        .toList()
                                : List.of()))
                .toList();
    }

    /// Forgets the revisions up to this one, because their changes have been reported.
    public void told(long upTo) {
        found.headMap(upTo, true).clear();
    }
}

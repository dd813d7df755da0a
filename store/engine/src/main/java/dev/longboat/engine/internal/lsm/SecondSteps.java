package dev.longboat.engine.internal.lsm;

import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import dev.longboat.table.Varint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/// The milliseconds of one second in which something was committed. A *step* is the first entry of
/// such a millisecond. When the second is over, its steps become the value of the next row of the
/// [TimeIndex], so they take no row, and about two bytes each:
///
/// ```
/// value   varint: the row's revision less the second's first one
///         for each step after the first, two varints: how many milliseconds and
///         revisions it is after the step before it
/// ```
///
/// A memtable that is sealed within a second gets the steps so far, in the row `u`, because its
/// entries are not replayed. That row has the revision and the time of the last step.
///
/// Safe for concurrent use: one thread adds, and any thread reads.
public final class SecondSteps {
    private static final byte[] UNFINISHED = {StoredKeys.SYSTEM, 'u'};

    private final long first;
    private byte[] bytes;
    private int length;
    private Step last;

    /// Whether rows tell all steps.
    private boolean isStored = true;

    /// The first revision that was committed in a millisecond.
    public record Step(long revision, long millis) {}

    /// The last step up to a time.
    ///
    /// @param through the last revision before the next step
    record Found(Step step, long through) {}

    private SecondSteps(long first, byte[] bytes, Step last) {
        this.first = first;
        this.bytes = bytes;
        this.length = bytes.length;
        this.last = last;
    }

    /// Returns a second that begins with this step.
    static SecondSteps from(Step first) {
        return new SecondSteps(first.revision(), new byte[0], first);
    }

    /// Returns a second of which only its last commit is known.
    public static SecondSteps unknown(long revision, long millis) {
        return new SecondSteps(0, new byte[0], new Step(revision, millis));
    }

    /// Returns the steps in the value of a row; empty if it has none.
    static Optional<SecondSteps> of(Change row) {
        if (!(row instanceof Change.Put put && put.value() instanceof Stored.Inline(byte[] value))
                || value.length == 0) {
            return Optional.empty();
        }
        ByteBuffer source = ByteBuffer.wrap(value);
        Moment at = row.at();
        return Optional.of(new SecondSteps(
                at.revision() - Varint.take(source),
                Arrays.copyOfRange(value, source.position(), value.length),
                new Step(at.revision(), at.stamp())));
    }

    /// Reads the last second of a store that is being opened, as far as its tables reach.
    static SecondSteps read(TableSet set, long revision, long commitTime) throws IOException {
        return UnreadableException.orIfDamaged(() -> read(set, commitTime), Optional.<SecondSteps>empty())
                .orElseGet(() -> unknown(revision, commitTime));
    }

    private static Optional<SecondSteps> read(TableSet set, long commitTime) throws IOException {
        try (RowCursor rows = set.cursor()) {
            Optional<Change> begun = stamped(rows, TimeIndex.keyOf(commitTime), commitTime);
            return begun.isPresent()
                    ? begun.map(row -> from(new Step(row.at().revision(), commitTime)))
                    : stamped(rows, UNFINISHED, commitTime).flatMap(SecondSteps::of);
        }
    }

    private static Optional<Change> stamped(RowCursor rows, byte[] key, long stamp) throws IOException {
        rows.seek(key, Long.MAX_VALUE);
        return rows.valid() && Arrays.equals(rows.key(), key) && rows.stamp() == stamp
                ? Optional.of(VersionReader.changeAt(rows))
                : Optional.empty();
    }

    /// The revision with which the second began; 0 if some of its steps are not known.
    public long first() {
        return first;
    }

    public synchronized Step last() {
        return last;
    }

    synchronized void add(Step step) {
        if (bytes.length - length < 2 * Varint.BYTES_MAX) {
            bytes = Arrays.copyOf(bytes, 2 * (length + Varint.BYTES_MAX));
        }
        length = Varint.put(bytes, length, step.millis() - last.millis());
        length = Varint.put(bytes, length, step.revision() - last.revision());
        last = step;
        isStored = first == 0;
    }

    /// Returns the value for a row of this revision; it is empty if steps are missing.
    synchronized Stored value(long revision) {
        byte[] value = new byte[Varint.BYTES_MAX + length];
        int start = Varint.put(value, 0, revision - first);
        System.arraycopy(bytes, 0, value, start, length);
        return new Stored.Inline(Arrays.copyOf(value, first == 0 ? 0 : start + length));
    }

    /// Adds the row `u` to a memtable that takes no further entries, unless rows tell all steps.
    public synchronized void storeIn(Memtable memtable) {
        if (!isStored) {
            Moment at = new Moment(last.revision(), 0, 0, last.millis(), 0, 0);
            memtable.add(UNFINISHED, new Change.Put(at, 0, 0, 0, value(last.revision())));
            isStored = true;
        }
    }

    /// Returns the last step up to a time, which must not be before the first one.
    ///
    /// @param through the last revision of the second that the read may see
    synchronized Found find(long firstMillis, long millis, long through) {
        Step step = new Step(first, firstMillis);
        for (ByteBuffer source = ByteBuffer.wrap(bytes, 0, length); source.hasRemaining(); ) {
            long nextMillis = step.millis() + Varint.take(source);
            long next = step.revision() + Varint.take(source);
            if (nextMillis > millis || next > through) {
                return new Found(step, Math.min(through, next - 1));
            }
            step = new Step(next, nextMillis);
        }
        return new Found(step, through);
    }
}

package dev.longboat.engine.internal.lsm;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.rows.Change;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Moment;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// The entries at which the commit time went back, because a clock had been ahead. Each adds a row
/// to the store's own keyspace:
///
/// ```
/// key       keyspace 0 · 's' · revision u64, big-endian
/// stamp     the corrected time
/// payload   a put's without a value, whose version is the commit time before it
/// ```
///
/// A correction makes the earlier rows of the [TimeIndex] void that lie at or after its time. The
/// other rows are in the order of their revisions again. Immutable.
public record ClockCorrections(List<Correction> all) {
    /// A transaction that only puts a time under this key asks for a correction. So it reaches the
    /// leader of a cluster like any other.
    private static final Key REQUEST = Key.of(Keyspace.SITES, "T");

    private static final byte KIND = 's';

    /// One step back of the commit time.
    ///
    /// @param revision the first one with the corrected time
    /// @param wrongMillis the commit time before it
    public record Correction(long revision, long millis, long wrongMillis) {}

    /// Returns the transaction that sets the commit time.
    public static Transaction request(long millis) {
        return Transaction.of(new Operation.Put(
                REQUEST,
                NewValue.of(ByteBuffer.allocate(Long.BYTES).putLong(millis).array())));
    }

    /// Returns the time that a transaction sets; empty unless it is a [#request].
    public static OptionalLong requestedBy(Transaction transaction) {
        return transaction.then().size() == 1
                        && transaction.then().getFirst() instanceof Operation.Put put
                        && put.key().equals(REQUEST)
                        && put.value() instanceof NewValue.Bytes(byte[] time)
                ? OptionalLong.of(ByteBuffer.wrap(time).getLong())
                : OptionalLong.empty();
    }

    /// Reads the corrections of a store that is being opened. Damage loses some of them.
    static ClockCorrections of(TableSet set, Features features) throws IOException {
        List<Correction> all = new ArrayList<>();
        try {
            if (features.containsAll(Features.CLOCK_CORRECTIONS)) {
                UnreadableException.runUnlessDamaged(() -> read(set, all));
            }
        } catch (UnreadableException e) {
            System.getLogger("dev.longboat.engine")
                    .log(
                            System.Logger.Level.ERROR,
                            "a correction of the clock is lost, so times may map to wrong revisions: "
                                    + e.getMessage());
        }
        return new ClockCorrections(List.copyOf(all));
    }

    private static void read(TableSet set, List<Correction> all) throws IOException {
        try (RowCursor rows = set.cursor()) {
            rows.seek(StoredKeys.own(KIND, 0), Long.MAX_VALUE);
            for (; rows.valid() && Arrays.equals(rows.key(), StoredKeys.own(KIND, rows.revision())); rows.next()) {
                Change.Put row = (Change.Put) VersionReader.changeAt(rows);
                all.add(new Correction(rows.revision(), rows.stamp(), row.version()));
            }
        }
    }

    /// Adds the row of an entry whose time is before the last one, and returns all corrections.
    public ClockCorrections with(Memtable memtable, EntryCodec.Head entry, long wrongMillis) {
        Correction added = new Correction(entry.baseRevision() + 1, entry.commitTime(), wrongMillis);
        Moment at = new Moment(added.revision(), 0, 0, added.millis(), 0, 0);
        memtable.add(StoredKeys.own(KIND, added.revision()), Change.Put.own(at, 0, wrongMillis, 0));
        return new ClockCorrections(
                Stream.concat(all.stream(), Stream.of(added)).toList());
    }

    /// Whether a row of the [TimeIndex] has been written under a clock that was ahead.
    public boolean voids(byte[] storedKey, long revision) {
        return !all.isEmpty()
                && all.stream()
                        .anyMatch(it -> revision < it.revision()
                                && TimeIndex.millis(storedKey) + TimeIndex.MILLIS > it.millis());
    }

    /// Whether a revision is that of a correction. Nobody knows when those just before it were
    /// made.
    public boolean isAt(long revision) {
        return all.stream().anyMatch(it -> it.revision() == revision);
    }

    public boolean hasAnyAfter(long revision) {
        return !all.isEmpty() && all.getLast().revision() > revision;
    }

    /// Returns the highest commit time that the store has had since a time. Merges have thinned
    /// out the [TimeIndex] by it.
    long highestSince(long millis, long commitTime) {
        return all.stream()
                .filter(it -> it.millis() > millis)
                .mapToLong(Correction::wrongMillis)
                .reduce(commitTime, Math::max);
    }

    /// Whether this is the stored key of a correction's row.
    public static boolean isKey(byte[] storedKey) {
        return StoredKeys.isOwn(storedKey) && storedKey[1] == KIND;
    }
}

package dev.longboat.engine.internal.lsm;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeyValue;
import dev.longboat.engine.internal.base.MemoryBudget;
import java.util.List;

/// Limits how much of the store one transaction may look at, and how much it may hold in memory.
/// All writers share the store-journal thread, so the cost is counted while the work is done: a
/// transaction that exceeds a limit is refused at that moment, and nothing of it is done. Besides
/// the size of an entry, this is the store's only limit on what a transaction costs other callers.
///
/// A transaction that looks at or writes more than the [Limit] of its queue allows is stopped too,
/// and evaluated again in a queue with a higher one.
///
/// Rows that it scans because the index of live keys lacks their range never get it refused. After
/// a *slice* of them it yields to the other writers. The index keeps what was found, so the next
/// evaluation gets further.
///
/// Confined to the store-journal thread; begun anew for each transaction of a batch.
public final class TransactionBudget implements CountedRows.Meter, RangeCost {
    /// Says which limits apply to a transaction.
    public enum Limit {
        /// The lowest limits, for a transaction that is taken however much its step has cost.
        SLIGHT(1),

        /// For a transaction that shares a step with the transactions of other callers.
        SHORT(16),

        /// Enough to put any one value.
        MEDIUM(128),

        /// The full limits, for transactions that take long and for the store's own work.
        WHOLE(Integer.MAX_VALUE);

        private final long factor;

        Limit(long factor) {
            this.factor = factor;
        }

        private boolean allows(Cost cost) {
            return cost.rows <= factor * SLIGHT_ROWS_MAX
                    && cost.rowsMet <= factor * SLIGHT_ROWS_MET_MAX
                    && cost.bytes <= factor * SLIGHT_BYTES_MAX
                    && cost.writtenBytes <= factor * SLIGHT_WRITTEN_BYTES_MAX;
        }
    }

    /// What a transaction or a batch has cost so far. Confined to the store-journal thread.
    private static final class Cost {
        /// Rows that were passed, and as many as steps and lookups are worth.
        private long rows;

        /// Those of the rows that were met in ranges and histories.
        private long rowsMet;

        /// Bytes that were gathered or compared.
        private long bytes;

        /// Bytes for the journal.
        private long writtenBytes;

        private void add(Cost other) {
            rows += other.rows;
            rowsMet += other.rowsMet;
            bytes += other.bytes;
            writtenBytes += other.writtenBytes;
        }

        private Limit needed() {
            for (Limit limit : LIMITS) {
                if (limit.allows(this)) {
                    return limit;
                }
            }
            return Limit.WHOLE;
        }
    }

    /// Thrown when a transaction exceeds the [Limit] of its queue. Nothing of it has been done.
    public static final class TakesLongException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private TakesLongException() {
            super("the transaction needs a higher limit", null, false, false);
        }
    }

    /// Thrown when a transaction has scanned its slice. Nothing of it has been done.
    public static final class YieldException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private YieldException() {
            super("the transaction yields to the others", null, false, false);
        }
    }

    private static final List<Limit> LIMITS = List.of(Limit.values());

    /// The most that a slight transaction may cost: about a hundred short keys that it names.
    private static final int SLIGHT_ROWS_MAX = 512;

    private static final int SLIGHT_ROWS_MET_MAX = 64;
    private static final int SLIGHT_BYTES_MAX = 64 << 10;
    private static final int SLIGHT_WRITTEN_BYTES_MAX = 16 << 10;

    /// The most rows that a transaction may pass. A list passes only live keys, but a purge or a
    /// trim also passes deleted keys and older versions.
    public static final int ROWS_MAX = 250_000;

    /// The rows of the first slices of a transaction.
    private static final long SLICE_ROWS = 8192;

    /// The slice doubles after this many, so that a transaction ends even if the index is too small
    /// to keep what it has found.
    private static final int YIELDS_TO_DOUBLE = 32;

    /// Each live key makes the slice this much longer, because each evaluation reads it again.
    private static final int SLICE_ROWS_FOR_A_KEY = 16;

    /// A batch takes no further transaction when those in it have cost this much together, so that
    /// quick transactions do not wait for several slow ones behind them.
    private static final int BATCH_ROWS_ENOUGH = 100_000;

    private static final int BATCH_BYTES_ENOUGH = 8 << 20;

    /// A batch takes no further transaction after this many rows have been met in ranges and
    /// histories.
    private static final int BATCH_ROWS_MET_ENOUGH = 10_000;

    /// A batch takes no further transaction after this many that wrote nothing. They gain little
    /// from a shared sync, and no size of an entry bounds their number.
    private static final int BATCH_READS_ENOUGH = 128;

    /// The cost of looking up one key, as a number of rows that a scan passes.
    private static final int LOOKUP_ROWS = 4;

    /// The rows of a [#search()] that the lookup of its key pays for.
    private static final int SEARCH_ROWS_FREE = 16;

    /// A row counts once more for every 1,024 bytes of its key.
    private static final int ROW_KEY_BYTES = 1024;

    /// The heap that a pair takes besides the bytes of its key and value.
    private static final int PAIR_BYTES = 200;

    /// The least number of bytes that reading a value from the journal counts as.
    private static final int READ_BYTES_MIN = 4096;

    /// After how many costs the heartbeat is run. Each may stand for a read of the disk.
    private static final int HEARTBEAT_COSTS = 32;

    private final Runnable heartbeat;

    /// What the transactions of the batch have cost that have ended.
    private final Cost batch = new Cost();

    private int batchReads;
    private long costs;
    private Limit limit = Limit.WHOLE;

    /// What the transaction is known to need, whatever it has cost so far.
    private Limit neededMin = Limit.SLIGHT;
    private long rowsMax = ROWS_MAX;
    private long rowsSearched;
    private long rowsScanned;
    private long sliceRows = Long.MAX_VALUE;
    private boolean hasYielded;
    private Cost cost = new Cost();

    /// @param heartbeat is run now and then while the work goes on
    public TransactionBudget(Runnable heartbeat) {
        this.heartbeat = heartbeat;
    }

    /// Begins the next transaction of the batch.
    public void begin(Limit next) {
        limit = next;
        neededMin = Limit.SLIGHT;
        rowsMax = ROWS_MAX;
        rowsScanned = 0;
        hasYielded = false;
        sliceRows = Long.MAX_VALUE;
        cost = new Cost();
    }

    /// Makes the transaction yield after a slice.
    ///
    /// @param yields how often it has yielded so far
    public void slice(int yields) {
        sliceRows = limit == Limit.SLIGHT ? SLIGHT_ROWS_MET_MAX : SLICE_ROWS << Math.min(yields / YIELDS_TO_DOUBLE, 32);
    }

    /// Ends the transaction, whatever has become of it. One that has yielded never fills the batch
    /// alone, however long its slice was. Otherwise nobody would get a turn between the slices.
    public void end() {
        long scanned = rowsScanned;
        if (hasYielded) {
            scanned = Math.min(scanned, SLICE_ROWS);
        } else {
            batch.add(cost);
        }
        batch.rows += scanned;
        batch.rowsMet += scanned;
        batchReads += cost.writtenBytes == 0 ? 1 : 0;
    }

    /// Returns the lowest limit that is enough for what the transaction has cost.
    public Limit needed() {
        return cost.needed().compareTo(neededMin) < 0 ? neededMin : cost.needed();
    }

    /// Lets the transaction pass any number of rows. They still decide in which queue it runs.
    public void liftRows() {
        rowsMax = Long.MAX_VALUE;
    }

    /// Returns whether the batch has cost so much that it should be committed now.
    public boolean isBatchFull() {
        return batch.rows >= BATCH_ROWS_ENOUGH
                || batch.rowsMet >= BATCH_ROWS_MET_ENOUGH
                || batch.bytes >= BATCH_BYTES_ENOUGH
                || batchReads >= BATCH_READS_ENOUGH;
    }

    /// Returns whether the batch has cost more than one short transaction may.
    public boolean isBatchCostly() {
        return !Limit.SHORT.allows(batch);
    }

    /// Counts a step of the transaction, or a key in memory that it passes.
    public void step() {
        pass(1);
    }

    @Override
    public void meet(int keyBytes) {
        int counted = 1 + keyBytes / ROW_KEY_BYTES;
        cost.rowsMet += counted;
        pass(counted);
    }

    @Override
    public void scanned(long rows) {
        rowsScanned += rows;
        pass(0);
        if (rowsScanned - SLICE_ROWS_FOR_A_KEY * cost.rowsMet > sliceRows) {
            hasYielded = true;
            throw new YieldException();
        }
    }

    /// Returns the meter for the search of what removals have left of one key. A long search
    /// decides in which queue the transaction runs, but is never refused.
    public CountedRows.Meter search() {
        long rowsBefore = rowsSearched;
        return _ -> {
            if (++rowsSearched - rowsBefore > SEARCH_ROWS_FREE) {
                cost.rowsMet++;
                pass(0);
            }
        };
    }

    @Override
    public void lookUp() {
        pass(LOOKUP_ROWS);
    }

    /// Says that the transaction is about to look up some keys. If its queue has no room for them,
    /// it is stopped before any work is wasted.
    ///
    /// @return whether the full limits have room for them
    public boolean expectLookUps(int keys) {
        Cost expected = new Cost();
        expected.rows = cost.rows + (long) LOOKUP_ROWS * keys;
        if (!limit.allows(expected)) {
            neededMin = expected.needed();
            throw new TakesLongException();
        }
        return expected.rows <= rowsMax;
    }

    /// Says that the transaction is about to write at least some bytes. If its limit has no room
    /// for them, it is stopped before its keys are looked up in vain.
    public void expectWrites(long bytes) {
        Cost expected = new Cost();
        expected.writtenBytes = cost.writtenBytes + bytes;
        if (!limit.allows(expected)) {
            neededMin = expected.needed();
            throw new TakesLongException();
        }
    }

    /// Notes some work that is counted elsewhere, so that the heartbeat goes on.
    public void beat() {
        if (++costs % HEARTBEAT_COSTS == 0) {
            heartbeat.run();
        }
    }

    private void pass(int more) {
        beat();
        cost.rows += more;
        checkLimit();
        if (cost.rows > rowsMax) {
            throw tooLarge("looks at more than " + ROWS_MAX + " rows: keys that exist, and versions that it removes");
        }
    }

    /// Counts a pair that is held in memory until the transaction is answered.
    public void gather(KeyValue pair) {
        long valueBytes = pair.value().isLoaded() ? pair.value().size() : 0;
        take(PAIR_BYTES + pair.key().size() + valueBytes);
    }

    /// Counts bytes that are read from the journal or compared.
    public void read(long length) {
        take(Math.max(length, READ_BYTES_MIN));
    }

    /// Counts bytes that the transaction adds to the journal.
    public void write(long length) {
        cost.writtenBytes += length;
        checkLimit();
    }

    private void checkLimit() {
        if (!limit.allows(cost)) {
            throw new TakesLongException();
        }
    }

    private void take(long more) {
        cost.bytes += more;
        checkLimit();
        if (cost.bytes > MemoryBudget.GATHERED_BYTES_MAX) {
            throw tooLarge(
                    "gathers or compares more than " + MemoryBudget.GATHERED_BYTES_MAX + " bytes of keys and values");
        }
    }

    private static InvalidRequestException tooLarge(String what) {
        return new InvalidRequestException(
                InvalidRequestException.Reason.TRANSACTION_TOO_LARGE,
                "the transaction " + what + "; narrow its ranges, read them outside of it, or change them by a Sweep,"
                        + " a batch of keys at a time");
    }
}

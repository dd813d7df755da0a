package dev.longboat.engine.internal.commit;

import dev.longboat.disk.DiskFullException;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.base.MemoryBudget;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.lsm.Memtable;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Manifest;
import dev.longboat.rows.Draft;
import dev.longboat.rows.DraftChunk;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Seals the memtable when it has grown enough, or when a restart would have to replay too much of
/// the journal. Confined to the store-journal thread.
public final class MemtableLimit {
    /// A start that replays no more than this is hardly slower than one that replays nothing.
    private static final int QUICK_ROWS = 1024;

    /// However small the tables of merges are, a flushed one may have this many bytes.
    private static final int TABLE_BYTES_LEAST = 2 << 20;

    /// Unless the program has chosen a number of rows, a memtable also ends after this many
    /// transactions. Each may fill a block of the journal that a start must read, so only rows
    /// that come in batches are quick to replay.
    private static final int TRANSACTIONS_MAX = 32 << 10;

    private final EntryLog log;
    private final AppliedState state;
    private final Manifest manifest;
    private final long bytesMax;
    private final long tableBytesMax;
    private final long rowsMax;
    private final long transactionsMax;
    private final long replayBytesMax;
    private final long closingBytesMin;

    /// How many bytes of the journal no start has to replay any more, counted from where this run
    /// began to write. The number is negative while bytes that this start replayed would have to be
    /// replayed again.
    private long journalBytesAtSeal;

    /// How many of the bytes written since then are values that merges have moved.
    private long movedBytes;

    /// What flushes memtables; null until the store is wired.
    private @Nullable Background background;

    /// @param isRowsMaxSet whether the program has chosen the number of rows
    /// @param replayedBytes how many bytes of the journal this start replayed; the next one would
    ///     have to replay them too
    public MemtableLimit(
            EntryLog log,
            AppliedState state,
            Manifest manifest,
            StoreOptions options,
            boolean isRowsMaxSet,
            MemoryBudget budget,
            long replayedBytes) {
        this.log = log;
        this.state = state;
        this.manifest = manifest;
        this.bytesMax = budget.memtableBytes();
        this.tableBytesMax = Math.max(TABLE_BYTES_LEAST, options.tableBytesMax());
        this.rowsMax = options.memtableRowsMax();
        this.transactionsMax = isRowsMaxSet ? Long.MAX_VALUE : TRANSACTIONS_MAX;
        this.replayBytesMax = options.replayBytesMax();
        this.closingBytesMin = options.closingFlushBytesMin();
        this.journalBytesAtSeal = -replayedBytes;
    }

    /// Sets what flushes memtables from now on.
    public void attach(Background flushing) {
        background = flushing;
    }

    /// Seals the memtable if it has reached a limit. To be called between steps, when everything
    /// durable has been applied.
    ///
    /// @throws DiskFullException when memtables cannot be flushed, so that no more rows can be
    ///     taken
    void enforce() throws IOException {
        Memtable active = state.active();
        if (active.bytes() >= bytesMax
                || active.tableBytes() >= tableBytesMax
                || active.transactions() >= transactionsMax
                || isReached(rowsMax, replayBytesMax)) {
            sealMemtable();
        }
    }

    /// Seals the memtable unless the next start would replay only a little, and no moved values.
    /// Damage in what it replays refuses that start. To be called after the last step.
    ///
    /// @throws DiskFullException when there is no room for it
    void end() throws IOException {
        if (movedBytes > 0 || isReached(QUICK_ROWS, closingBytesMin)) {
            sealMemtable();
        }
    }

    /// Notes that a merge has moved bytes of values within the journal.
    void moved(long bytes) {
        movedBytes += bytes;
    }

    /// Whether one of these limits is reached. While the memtable is empty, values that merges have
    /// moved do not count. Otherwise they could lead to a seal, which lets the next merge move them
    /// again, and so on for ever.
    private boolean isReached(long rows, long replayBytes) {
        Memtable active = state.active();
        long bytes =
                log.journal().statistics().payloadBytes() - journalBytesAtSeal - (active.isEmpty() ? movedBytes : 0);
        return active.count() >= rows || bytes >= replayBytes;
    }

    /// Seals the memtable, however little it holds. To be called between steps.
    ///
    /// @throws DiskFullException when there is no room for it
    void sealMemtable() throws IOException {
        awaitRoom();
        leaveBehind();
    }

    /// Seals the journal's segment and then the memtable, however little it holds. After the flush,
    /// no replay needs the segments that were written so far. To be called between steps.
    ///
    /// @throws DiskFullException when there is no room for it
    void seal() throws IOException {
        awaitRoom();
        log.journal().seal();
        leaveBehind();
    }

    /// Waits until there is room for one more sealed memtable.
    private void awaitRoom() throws DiskFullException {
        Objects.requireNonNull(background).await(() -> state.sealedCount() < MemoryBudget.SEALED_MAX && hasHeap(0));
    }

    /// Waits until the heap has room for the rows of a draft.
    void awaitRoom(Draft draft) throws DiskFullException {
        long bytes = draft.chunks().stream().mapToLong(DraftChunk::bytes).sum();
        Objects.requireNonNull(background).await(() -> hasHeap(bytes));
    }

    /// A draft or a large transaction can make a memtable several times as large as its limit.
    private boolean hasHeap(long moreBytes) {
        long sealed = state.sealedBytes();
        return sealed == 0 || sealed + state.active().bytes() + moreBytes <= MemoryBudget.UNFLUSHED_BYTES_MAX;
    }

    /// Seals the memtable, so that no replay needs what was written so far once it has been
    /// flushed. If the memtable is empty, the manifest records this at once. That happens after
    /// uploads of large values that no transaction has put yet, because they leave no rows.
    private void leaveBehind() throws IOException {
        long journalBytes = log.journal().statistics().payloadBytes();
        if (!state.active().isEmpty()) {
            Position applied = log.applied();
            if (applied.compareTo(log.journal().durable()) < 0) {
                // Rows may point beyond that position, where a start moves what no mark covers.
                log.journal().markForTables();
            }
            state.seal(applied);
            Objects.requireNonNull(background).wake();
        } else if (state.sealedCount() == 0) {
            manifest.reach(state.applied(log.applied()));
        }
        journalBytesAtSeal = journalBytes;
        movedBytes = 0;
    }
}

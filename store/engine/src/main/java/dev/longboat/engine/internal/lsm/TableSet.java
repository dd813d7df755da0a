package dev.longboat.engine.internal.lsm;

import dev.longboat.api.Key;
import dev.longboat.rows.Change;
import dev.longboat.rows.RowSource;
import dev.longboat.table.Interest;
import dev.longboat.table.MergingCursor;
import dev.longboat.table.RowCursor;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One version of the LSM tree, which is everything that can be read at one moment: memtables and
/// runs of tables, newest first. For any key, the rows in each of them are newer than the rows in
/// those that follow. So the first one that has a row of the key at or below a revision has the
/// newest change up to that revision.
///
/// Safe for concurrent use. Lifetime: the tables stay open while the set is held; see [#tryHold()].
public final class TableSet implements RowSource, Closeable {
    private final Memtable active;
    private final List<Memtable.Sealed> sealed;
    private final List<Memtable> memtables;
    private final List<SortedRun> runs;
    private final long flushedRevision;
    private final AtomicInteger holders = new AtomicInteger(1);

    /// @param sealed the sealed memtables, newest first
    /// @param runs the runs of tables, newest first
    public TableSet(Memtable active, List<Memtable.Sealed> sealed, List<SortedRun> runs) {
        this.active = active;
        this.sealed = List.copyOf(sealed);
        this.memtables = Stream.concat(Stream.of(active), sealed.stream().map(Memtable.Sealed::rows))
                .toList();
        this.runs = List.copyOf(runs);
        this.flushedRevision = LiveTable.revisionMax(tables(), _ -> true);
        memtables.forEach(Memtable::hold);
        this.runs.forEach(run -> run.tables().forEach(LiveTable::hold));
    }

    public Memtable active() {
        return active;
    }

    public List<Memtable.Sealed> sealed() {
        return sealed;
    }

    /// All memtables, newest first.
    public List<Memtable> memtables() {
        return memtables;
    }

    public List<SortedRun> runs() {
        return runs;
    }

    /// All tables, newest first.
    public List<LiveTable> tables() {
        return runs.stream().flatMap(run -> run.tables().stream()).toList();
    }

    /// The highest revision of any row in a table. Merges leave out rows that are invisible to all
    /// reads that begin at this revision or later. So a read that began earlier may miss rows that
    /// it should see.
    public long flushedRevision() {
        return flushedRevision;
    }

    /// Whether the set has a row that removes versions.
    public boolean hasRemovals() {
        return memtables.stream().anyMatch(Memtable::hasRemovals)
                || tables().stream().anyMatch(LiveTable::hasRemovals);
    }

    /// Whether it keeps tables that merges have replaced, and with them the segments of the journal
    /// to which they refer.
    public boolean hasRetiredTables() {
        return memtables().stream().anyMatch(Memtable::isRetired)
                || tables().stream().anyMatch(LiveTable::isRetired);
    }

    /// Keeps the set readable until [#release()].
    ///
    /// @return false when the set has already been released; then there is a newer one
    public boolean tryHold() {
        for (int count = holders.get(); count > 0; count = holders.get()) {
            if (holders.compareAndSet(count, count + 1)) {
                return true;
            }
        }
        return false;
    }

    public void release() throws IOException {
        if (holders.decrementAndGet() == 0) {
            for (Memtable memtable : memtables) {
                memtable.release();
            }
            for (SortedRun run : runs) {
                for (LiveTable table : run.tables()) {
                    table.release();
                }
            }
        }
    }

    /// Gives back one hold, like [#release()].
    @Override
    public void close() throws IOException {
        release();
    }

    @Override
    public Optional<Change> find(byte[] storedKey, long revision) throws IOException {
        return find(new Probe(storedKey, revision, true));
    }

    /// Like [#find], but uses only what is in memory.
    ///
    /// @throws dev.longboat.table.NotCachedException when memory alone cannot tell
    public Optional<Change> findInMemory(byte[] storedKey, long revision) throws IOException {
        return find(new Probe(storedKey, revision, false));
    }

    private Optional<Change> find(Probe probe) throws IOException {
        Change found = null;
        for (int i = 0; i < memtables.size() && found == null; i++) {
            found = memtables.get(i).find(probe);
        }
        for (int i = 0; i < runs.size() && found == null; i++) {
            found = runs.get(i).find(probe);
        }
        return Optional.ofNullable(found);
    }

    /// Does [#find] for many keys at once. It goes from run to run and not from key to key, so that
    /// the keys share the index and the filters of a table, as in RocksDB's `MultiGet`.
    ///
    /// @param helpers may take some of the keys
    /// @param heartbeat is run for each look-up that may read the disk
    /// @return the change of each key, or null
    public @Nullable Change[] findAll(List<Key> keys, long revision, Executor helpers, Runnable heartbeat)
            throws IOException {
        return new ProbeBatch(this, keys, revision).findAll(helpers, heartbeat);
    }

    /// Returns a cursor over the rows of interest, and possibly some others. The cursor does not
    /// hold the set.
    @Override
    public RowCursor cursor(Interest interest) throws IOException {
        return cursor(interest, table -> table.table().cursor(interest));
    }

    /// Like [#cursor(Interest)], with a way to open each table.
    public RowCursor cursor(Interest interest, RunCursor.Opening opening) throws IOException {
        List<RowCursor> inputs = new ArrayList<>();
        for (Memtable memtable : memtables()) {
            if (memtable.mayHave(interest)) {
                inputs.add(memtable.cursor(interest));
            }
        }
        for (SortedRun run : runs) {
            Optional<SortedRun> wanted = run.having(interest);
            if (wanted.isPresent()) {
                inputs.add(wanted.get().cursor(opening));
            }
        }
        return new MergingCursor(inputs);
    }
}

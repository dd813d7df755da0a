package dev.longboat.engine.internal.lsm;

import dev.longboat.api.KeyRange;
import dev.longboat.disk.Disk;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Change;
import dev.longboat.rows.Reach;
import dev.longboat.rows.RowCodec;
import dev.longboat.rows.StoredKeys;
import dev.longboat.table.Interest;
import dev.longboat.table.Table;
import dev.longboat.table.TableSearch;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A table file that may still be read. It counts the table sets and flushed memtables that hold
/// it. When the last one lets go, the file is closed. If a synced manifest edit has retired it
/// (E4), it is also deleted, as [ReleasedTables] says. While it is held, it pins the segments of
/// the journal to which its rows refer. A copy of the store keeps only the file, so that these
/// segments can leave the chain and the quota.
///
/// Safe for concurrent use.
public final class LiveTable {
    /// The order of the tables of a run.
    public static final Comparator<LiveTable> BY_KEY =
            (one, other) -> Arrays.compareUnsigned(one.firstKey, other.firstKey);

    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    /// Changes only when the table moves to another run.
    private volatile ManifestState.TableEntry entry;

    private final Table table;
    private final Disk disk;
    private final SegmentPins pins;
    private final ReleasedTables released;
    private final byte[] firstKey;
    private final byte[] lastKey;
    private final AtomicInteger holders = new AtomicInteger();

    /// The copies that need the file, and one for all holders.
    private final AtomicInteger filePins = new AtomicInteger(1);

    private final AtomicBoolean pinsSegments = new AtomicBoolean(true);
    private volatile boolean retired;
    private volatile Reach writtenWith;
    private final Map<KeyRange, Long> rowsByRange = new ConcurrentHashMap<>();

    public LiveTable(
            ManifestState.TableEntry entry, Table table, Disk disk, SegmentPins pins, ReleasedTables released) {
        this.entry = entry;
        this.writtenWith = Reach.UNLIMITED.trimmedTo(entry.horizon());
        this.table = table;
        this.disk = disk;
        this.pins = pins;
        this.released = released;
        this.firstKey = table.summary().firstKey();
        this.lastKey = table.summary().lastKey();
        pins.refer(bytesPerSegment().keySet());
    }

    public ManifestState.TableEntry entry() {
        return entry;
    }

    public long id() {
        return entry.id();
    }

    public long run() {
        return entry.run();
    }

    public long fileBytes() {
        return entry.fileBytes();
    }

    public boolean hasRemovals() {
        return entry.history().removals() > 0;
    }

    public static long bytesOf(List<LiveTable> tables) {
        return tables.stream().mapToLong(LiveTable::fileBytes).sum();
    }

    /// Returns the highest revision in those of some tables that pass a test; 0 if none does.
    public static long revisionMax(List<LiveTable> tables, Predicate<LiveTable> test) {
        return tables.stream()
                .filter(test)
                .mapToLong(table -> table.entry.revisionMax())
                .max()
                .orElse(0);
    }

    /// Makes the table a part of another run, in the table sets that are made from now on. Only the
    /// store-compaction thread calls this.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    public void moveTo(long run) {
        entry = entry.in(run);
    }

    public Table table() {
        return table;
    }

    /// The horizons by which a merge has left rows out. Those of prefixes are not stored, so after
    /// a start they count as 0, which may cost one merge too many.
    public Reach writtenWith() {
        return writtenWith;
    }

    public void noteWrittenWith(Reach reach) {
        writtenWith = reach;
    }

    /// Returns how many rows lie in one of the few ranges that are ever asked for. If the table
    /// cannot tell, all rows count, and the merge that follows reports the damage.
    public long rowsIn(KeyRange keys) {
        return rowsByRange.computeIfAbsent(keys, _ -> {
            try {
                return table.summary(keys.storedFrom(), keys.storedTo()).rows();
            } catch (IOException _) {
                return entry.rows();
            }
        });
    }

    /// The key of the first row, in an array that must not be changed.
    public byte[] firstKey() {
        return firstKey;
    }

    /// The key of the last row, in an array that must not be changed.
    public byte[] lastKey() {
        return lastKey;
    }

    /// Says for people between which keys the rows lie.
    public String keys() {
        return "some from " + StoredKeys.shown(firstKey) + " to " + StoredKeys.shown(lastKey);
    }

    /// Whether the other table may hold keys between the first and the last of this one.
    public boolean overlaps(LiveTable other) {
        return Arrays.compareUnsigned(firstKey, other.lastKey) <= 0
                && Arrays.compareUnsigned(other.firstKey, lastKey) <= 0;
    }

    /// Whether any row may be of interest.
    public boolean mayHave(Interest interest) {
        return interest.overlaps(entry.revisionMin(), entry.revisionMax());
    }

    /// Whether a key lies between the first and the last one.
    private boolean spans(byte[] storedKey) {
        return Arrays.compareUnsigned(storedKey, lastKey) <= 0 && Arrays.compareUnsigned(firstKey, storedKey) <= 0;
    }

    /// Returns the change that a look-up asks for; null if it is not in this table.
    @Nullable
    Change find(Probe probe) throws IOException {
        if (table.surelyLacks(probe.key(), probe.hash()) || !spans(probe.key())) {
            return null;
        }
        try (TableSearch search = probe.mayRead() ? table.search() : table.searchInMemory()) {
            return search.find(probe.key(), probe.hash(), probe.revision(), RowCodec.DECODER);
        }
    }

    /// Returns to how many bytes the rows refer in each segment of the journal, by the segment's
    /// id.
    public Map<Integer, Long> bytesPerSegment() {
        return table.summary().bytesPerSegment();
    }

    public boolean refersToAny(Set<Integer> segments) {
        return !Collections.disjoint(bytesPerSegment().keySet(), segments);
    }

    /// Closes the file of a table that nothing holds, and keeps it on disk, because a manifest may
    /// name it.
    public void letGo() throws IOException {
        hold();
        release();
    }

    void hold() {
        holders.incrementAndGet();
    }

    /// Lets the file be deleted when its last holder lets go. To be called when no manifest names
    /// it any more.
    void retire() {
        retired = true;
    }

    public boolean isRetired() {
        return retired;
    }

    public boolean isHeld() {
        return holders.get() > 0;
    }

    void release() throws IOException {
        if (holders.decrementAndGet() == 0) {
            unpinSegments();
            unpinFile();
        }
    }

    /// Keeps the file open and on the disk until [#unpinFile()]. The caller must hold the table.
    public void pinFile() {
        filePins.incrementAndGet();
    }

    /// Whether a holder or a copy keeps the file.
    public boolean isFilePinned() {
        return filePins.get() > 0;
    }

    /// Takes back [#pinFile()].
    public void unpinFile() throws IOException {
        if (filePins.decrementAndGet() != 0) {
            return;
        }
        if (retired) {
            released.add(this);
        } else {
            table.close();
        }
    }

    /// Closes and deletes the file, which nothing holds and no manifest names. A failure is only
    /// logged, because the caller could do nothing about it.
    public void delete() {
        try {
            table.close();
            table.forget();
            disk.delete(Table.nameOf(entry.id()));
        } catch (IOException e) {
            LOGGER.log(System.Logger.Level.WARNING, "a table's file stays until the next start: " + e.getMessage());
        }
        unpinSegments();
    }

    private void unpinSegments() {
        if (pinsSegments.getAndSet(false)) {
            pins.release(bytesPerSegment().keySet());
        }
    }
}

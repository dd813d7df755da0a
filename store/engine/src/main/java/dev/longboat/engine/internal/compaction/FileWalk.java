package dev.longboat.engine.internal.compaction;

import dev.longboat.api.FileUse;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.Memtable;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.RunCursor;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.read.ReadPath;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.Journal;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Pointer;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Change;
import dev.longboat.rows.HistoryFilter;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.MergingCursor;
import dev.longboat.table.RowCursor;
import dev.longboat.table.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds out what the files of a store hold, in one walk over all rows. The bytes of a row belong
/// to its table, and those of a long value to the segments to which the row points. A short value
/// that is in no table yet belongs to the segments that a start replays. No value is read, except
/// the maps of large ones, which tell where their pieces are.
///
/// A row is garbage if a merge of the whole store would leave it out. Merges have forgotten most
/// garbage already, but its values still lie in the journal. So what no row needs of a segment is
/// garbage too, unless the next start replays the segment.
///
/// Memory does not grow with the number of rows. Confined to one thread.
public final class FileWalk {
    private final ValueReader values;
    private final Journal journal;
    private final CompactionTally compactions;
    private final ReadState read;
    private final Map<Long, Use> tables = new HashMap<>();
    private final Map<Integer, Use> segments = new HashMap<>();

    /// The rows with short values that are in no table yet.
    private final Use unflushed = new Use();

    /// Decides which rows a merge would keep. It passes them on to nobody.
    private final HistoryFilter filter;

    private byte[] key = {};

    /// Whether the newest version of the present key has been met, or the delete that ended it.
    private boolean decided;

    /// What some bytes are good for.
    private enum Worth {
        /// They belong to a key that exists.
        LIVE,
        /// They can still be read as a part of the past.
        HISTORY,
        /// Nobody can read them any more.
        GARBAGE
    }

    /// What was found of a file so far.
    private static final class Use {
        private long live;
        private long history;
        private long garbage;

        /// The key of the last row. A table has only the bytes of a key in which it differs from
        /// the one before it.
        private byte[] lastKey = {};

        void add(Worth worth, long bytes) {
            switch (worth) {
                case LIVE -> live += bytes;
                case HISTORY -> history += bytes;
                case GARBAGE -> garbage += bytes;
            }
        }

        /// Takes over as much of other bytes as a file of this size has room for.
        void take(Use other, long bytes) {
            long alive = Math.clamp(bytes - live - history - garbage, 0, other.live);
            live += alive;
            other.live -= alive;
            long past = Math.clamp(bytes - live - history - garbage, 0, other.history);
            history += past;
            other.history -= past;
            long lost = Math.clamp(bytes - live - history - garbage, 0, other.garbage);
            garbage += lost;
            other.garbage -= lost;
        }

        /// Returns what the file holds. Versions that share the bytes of a value count them several
        /// times, but never as more than the file has.
        ///
        /// @param isAllKnown whether everything else in the file is overhead, and not garbage
        FileUse of(String name, long bytes, boolean isAllKnown, boolean isMerging) {
            long alive = Math.min(live, bytes);
            long past = Math.min(history, bytes - alive);
            long rest = bytes - alive - past;
            return new FileUse(name, bytes, alive, past, isAllKnown ? Math.min(garbage, rest) : rest, isMerging);
        }
    }

    private FileWalk(ValueReader values, Journal journal, CompactionTally compactions, ReadState read)
            throws IOException {
        this.values = values;
        this.journal = journal;
        this.compactions = compactions;
        this.read = read;
        this.filter = new HistoryFilter(read.reach(), true, SiteKeys.mayBeSite(read.set()), _ -> 0, (_, _, _) -> {});
    }

    /// Does what `Store.files` says.
    public static List<FileUse> of(ReadPath reads, Manifest manifest, Journal journal, CompactionTally compactions) {
        try (ReadState read = reads.beginApplied()) {
            ManifestState files = manifest.state();
            FileWalk walk = new FileWalk(reads.values(), journal, compactions, read);
            walk.run();
            return walk.found(files);
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    private void run() throws IOException {
        TableSet set = read.set();
        List<RowCursor> inputs = new ArrayList<>();
        set.memtables().forEach(memtable -> inputs.add(memtable.cursor()));
        set.runs().forEach(run -> inputs.add(new RunCursor(run, it -> it.table().scan())));
        try (MergingCursor rows = new MergingCursor(inputs)) {
            rows.seek(new byte[] {StoredKeys.SYSTEM + 1}, Long.MAX_VALUE); // The store's own rows are overhead.
            for (; rows.valid(); rows.next()) {
                Cancellation.check();
                if (rows.revision() <= read.revision()) {
                    look(rows, inputs.get(rows.source()));
                }
            }
        }
    }

    private void look(RowCursor row, RowCursor input) throws IOException {
        if (!Arrays.equals(row.key(), key)) {
            key = row.key().clone();
            decided = false;
        }
        Change change = VersionReader.changeAt(row);
        Worth worth = worth(change);
        if (input instanceof RunCursor run) {
            Use table = tables.computeIfAbsent(run.table().id(), _ -> new Use());
            int shared = Arrays.mismatch(table.lastKey, key);
            int keyBytes = shared < 0 ? 0 : key.length - shared;
            table.lastKey = key;
            table.add(worth, keyBytes + row.payload().remaining() + Memtable.TABLE_ROW_OVERHEAD_BYTES);
        } else if (change instanceof Change.Put put && put.value() instanceof Stored.Inline) {
            unflushed.add(worth, (long) key.length + row.payload().remaining());
        }
        if (change instanceof Change.Put put) {
            add(put.value(), worth);
        }
    }

    private Worth worth(Change change) throws IOException {
        if (!filter.row(key, change)) {
            return Worth.GARBAGE;
        }
        if (decided || change instanceof Change.Removal) {
            return Worth.HISTORY;
        }
        decided = true;
        return change instanceof Change.Put ? Worth.LIVE : Worth.HISTORY;
    }

    private void add(Stored value, Worth worth) throws IOException {
        switch (value) {
            case Stored.Inline _, Stored.Uploaded _ -> {}
            case Stored.Framed(Pointer pointer) -> add(pointer, worth);
            case Stored.Compressed compressed -> add(compressed.bytes(), worth);
            case Stored.Scattered scattered -> {
                add(scattered.map(), worth);
                // If the map is damaged, nothing else tells where the pieces are.
                UnreadableException.succeeds(() -> values.pieces(scattered).forEach(it -> add(it.pointer(), worth)));
            }
        }
    }

    private void add(Pointer pointer, Worth worth) {
        segments.computeIfAbsent(pointer.segment(), _ -> new Use()).add(worth, pointer.length());
    }

    private List<FileUse> found(ManifestState files) {
        List<FileUse> found = new ArrayList<>();
        int replayedFrom = files.applied().position().segment();
        for (ChainedSegment segment : files.segments()) {
            String name = JournalFiles.nameOf(segment.id());
            long bytes = segment.isOpen() ? journal.durable().offset() : segment.end();
            Use use = segments.getOrDefault(segment.id(), new Use());
            if (segment.id() >= replayedFrom) {
                use.take(unflushed, bytes);
            }
            found.add(use.of(name, bytes, segment.id() >= replayedFrom, compactions.isMerging(name)));
        }
        for (LiveTable table : read.set().tables()) {
            String name = Table.nameOf(table.id());
            Use use = tables.getOrDefault(table.id(), new Use());
            found.add(use.of(name, table.fileBytes(), true, compactions.isMerging(name)));
        }
        return found;
    }
}

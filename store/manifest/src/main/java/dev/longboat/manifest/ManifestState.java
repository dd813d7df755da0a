package dev.longboat.manifest;

import dev.longboat.api.StoreSettings;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Position;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.TrimState;
import dev.longboat.table.Table;
import dev.longboat.table.TableSummary;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The files that are live according to the manifest, and how far they reach. Immutable.
///
/// @param segments the segments of the journal, in order; the last one is open
/// @param tables the tables, newest first: if two hold the same key, the first one has its newer
///     rows. Tables of one run stand together
/// @param applied how far the tables reach
/// @param past what is known about earlier revisions
/// @param nextSegment a number above the id of every segment that was ever in the chain
/// @param nextTable a number above the id of every table that was ever listed
/// @param features the features that a build must know to read the store, one bit each; a store
///     never loses any
public record ManifestState(
        List<ChainedSegment> segments,
        List<TableEntry> tables,
        Applied applied,
        Past past,
        int nextSegment,
        long nextTable,
        long features) {
    /// The feature of stores whose rows and entries may hold compressed values.
    public static final long COMPRESSED_VALUES = 1;

    /// The feature of stores that are one replica of several. Their entries may be notes, and the
    /// last ones may not be committed.
    public static final long REPLICATED = 2;

    /// The feature of stores whose leases may end with their last key, or have a stored deadline.
    public static final long LEASE_UPKEEP = 4;

    /// The feature of stores that may have a compacted revision, or drop deleted keys.
    public static final long TRIM_STATE = 0x10;

    /// The feature of stores whose revision an entry may move ahead, and whose users may be not
    /// enforced, or may write keys without reading them.
    public static final long ETCD_SETUP = 0x20;

    /// The feature of stores from which a cluster was founded, whose id is therefore another.
    public static final long SEEDED = 0x40;

    /// The feature of sites that keep unsettled writes, know which keys they share, and confine
    /// others.
    public static final long LAST_WRITES = 0x4000;

    /// The feature of stores whose commit time has been set back.
    public static final long CLOCK_CORRECTIONS = 0x8000;

    /// The feature of salvaged stores, whose users or whose site may be in quarantine.
    public static final long QUARANTINE = 0x20000;

    /// The feature of stores in which a prefix may have a horizon of its own.
    public static final long PREFIX_RETENTION = TrimState.PREFIX_FEATURE;

    /// The feature of stores in which the time to live of a put is a deadline in real time, and
    /// changes may have notes.
    public static final long REAL_DEADLINES = EntryCodec.DEADLINE_FEATURE;

    /// All features that this build knows.
    static final long FEATURES_KNOWN = COMPRESSED_VALUES
            | REPLICATED
            | LEASE_UPKEEP
            | TRIM_STATE
            | ETCD_SETUP
            | SEEDED
            | LAST_WRITES
            | CLOCK_CORRECTIONS
            | QUARANTINE
            | REAL_DEADLINES
            | PREFIX_RETENTION;

    /// The state of a new store, which is empty and at revision 1.
    public static final ManifestState EMPTY = new ManifestState(
            List.of(),
            List.of(),
            new Applied(Position.START, 0, 1, Totals.NOTHING, 0, StoreSettings.defaults()),
            Past.WHOLE,
            1,
            1,
            0);

    public ManifestState {
        segments = List.copyOf(segments);
        tables = List.copyOf(tables);
    }

    /// A live table.
    ///
    /// @param footerCrc32c the checksum that its footer must have, which vouches for the whole file
    /// @param run the run to which it belongs, named by the id of a table that it once had.
    ///     Tables of one run share no key
    /// @param horizon the store's horizon when the table was written
    /// @param history how many of its rows may one day be forgotten
    public record TableEntry(
            long id,
            long fileBytes,
            long rows,
            long revisionMin,
            long revisionMax,
            int footerCrc32c,
            long run,
            long horizon,
            History history) {
        /// Returns the same table as a part of another run.
        public TableEntry in(long other) {
            return new TableEntry(id, fileBytes, rows, revisionMin, revisionMax, footerCrc32c, other, horizon, history);
        }

        /// Checks that the file holds the listed table. The footer tells tables apart.
        public void require(TableSummary found) throws DamagedFileException {
            if (found.footerCrc32c() != footerCrc32c || found.fileBytes() != fileBytes) {
                throw new DamagedFileException(
                        Table.nameOf(id),
                        found.fileBytes() - Disk.BLOCK_BYTES,
                        "it is not the table that the manifest lists");
            }
        }
    }

    /// Estimates how much of a table may one day be forgotten. Merges are chosen by this.
    ///
    /// @param shadowing how many rows have an older row of the same key after them, in this or in
    ///     an older table
    /// @param removals how many rows are removals
    public record History(long shadowing, long removals) {
        static final History NONE = new History(0, 0);
    }

    /// Returns the state after an edit.
    ///
    /// @throws IllegalArgumentException when the edit does not follow from this state
    public ManifestState after(ManifestEdit edit) {
        return switch (edit) {
            case ManifestEdit.Whole whole -> whole.state().with(features);
            case ManifestEdit.Chained chained -> afterChained(chained);
            case ManifestEdit.Flushed flushed -> afterFlushed(flushed);
            case ManifestEdit.Merged merged -> afterMerged(merged);
            case ManifestEdit.Retired retired -> afterRetired(retired);
        };
    }

    /// Returns this state with additional features.
    ManifestState with(long more) {
        return new ManifestState(segments, tables, applied, past, nextSegment, nextTable, features | more);
    }

    /// Returns this state without some features.
    public ManifestState without(long fewer) {
        return new ManifestState(segments, tables, applied, past, nextSegment, nextTable, features & ~fewer);
    }

    /// Returns the state of a restored store, whose revision is `revisions` above that of the
    /// backup. All changes must be in tables.
    public ManifestState movedOn(long revisions, long atMillis) {
        long resumed = Math.addExact(applied.revision(), revisions);
        Past later = revisions == 0 ? past : past.after(new Restoration(applied.revision(), resumed, atMillis));
        return new ManifestState(segments, tables, applied.at(resumed), later, nextSegment, nextTable, features);
    }

    /// How many bytes all tables take together.
    public long tableBytes() {
        return tables.stream().mapToLong(TableEntry::fileBytes).sum();
    }

    /// Returns the live segment whose file has this name.
    public Optional<ChainedSegment> segment(String file) {
        return segments.stream()
                .filter(it -> JournalFiles.nameOf(it.id()).equals(file))
                .findAny();
    }

    /// Returns this state after the tables have been found to reach further, though none of them is
    /// new.
    public ManifestState reaching(Applied further) {
        return new ManifestState(segments, tables, further, past, nextSegment, nextTable, features);
    }

    private ManifestState afterChained(ManifestEdit.Chained chained) {
        List<ChainedSegment> chain = new ArrayList<>(segments);
        if (chain.isEmpty() != (chained.endOfLast() == ChainedSegment.OPEN)
                || chained.next().id() < nextSegment) {
            throw new IllegalArgumentException("segment " + chained.next().id() + " cannot follow " + segments);
        }
        if (!chain.isEmpty()) {
            ChainedSegment last = chain.removeLast();
            chain.add(new ChainedSegment(last.id(), last.generation(), chained.endOfLast()));
        }
        chain.add(chained.next());
        return new ManifestState(chain, tables, applied, past, chained.next().id() + 1, nextTable, features);
    }

    private ManifestState afterFlushed(ManifestEdit.Flushed flushed) {
        List<TableEntry> all = new ArrayList<>(tables);
        all.addFirst(flushed.table());
        return new ManifestState(
                segments, all, flushed.applied(), past, nextSegment, after(List.of(flushed.table())), features);
    }

    private ManifestState afterMerged(ManifestEdit.Merged merged) {
        Set<Long> replaced = new HashSet<>(merged.replaced());
        long found =
                tables.stream().filter(table -> replaced.contains(table.id())).count();
        if (replaced.isEmpty() || found != replaced.size()) {
            throw new IllegalArgumentException("tables " + merged.replaced() + " are not all among " + tables);
        }
        List<TableEntry> left =
                TableOrder.replace(tables, table -> replaced.contains(table.id()), merged.tables(), TableEntry::run);
        return new ManifestState(segments, left, applied, past, nextSegment, after(merged.tables()), features);
    }

    private ManifestState afterRetired(ManifestEdit.Retired retired) {
        List<ChainedSegment> left = new ArrayList<>(segments);
        for (int id : retired.segments()) {
            if (id >= applied.position().segment() || !left.removeIf(segment -> segment.id() == id)) {
                throw new IllegalArgumentException(
                        "segment " + id + " is not one of " + segments + " before " + applied.position());
            }
        }
        return new ManifestState(left, tables, applied, past, nextSegment, nextTable, features);
    }

    private long after(List<TableEntry> added) {
        return added.stream().mapToLong(table -> table.id() + 1).reduce(nextTable, Math::max);
    }
}

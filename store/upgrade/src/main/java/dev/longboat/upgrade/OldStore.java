package dev.longboat.upgrade;

import dev.longboat.api.internal.StoreReport;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestFile;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Change;
import dev.longboat.rows.RowCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// The files of a store in the older format, which it only reads. Immutable.
///
/// @param live the files that the manifest lists
record OldStore(Disk disk, UUID id, OldManifest manifest, ManifestState live) {
    /// The directory of the tables.
    static final String TABLES = "tables";

    /// About what a row takes in a table besides its key and payload.
    private static final int ROW_OVERHEAD_BYTES = 32;

    /// Returns the newest manifest in the root of a disk; empty unless it has the older format.
    static Optional<OldManifest> manifestOn(Disk disk) throws IOException {
        long newest = Manifest.newest(disk);
        if (newest == 0) {
            return Optional.empty();
        }
        try (DiskFile file = disk.openToRead(ManifestFile.nameOf(newest))) {
            long size = file.size();
            return size > Integer.MAX_VALUE ? Optional.empty() : OldManifest.of(OldBytes.read(file, 0, (int) size));
        }
    }

    /// Returns the store in the root of a disk; empty unless it has the older format.
    static Optional<OldStore> on(Disk disk, UUID id) throws IOException {
        Optional<OldManifest> manifest = manifestOn(disk);
        if (manifest.isEmpty()) {
            return Optional.empty();
        }
        ManifestState live = manifest.get().state(ManifestFile.nameOf(Manifest.newest(disk)), id);
        return Optional.of(new OldStore(disk, id, manifest.get(), live));
    }

    /// The tables, oldest first.
    List<OldTable> tables() {
        return live.tables().reversed().stream()
                .map(entry -> new OldTable(disk, id, entry))
                .toList();
    }

    /// Passes on the rows that are in no table yet, and returns how far the store has come.
    Applied replay(SortedRows.Consumer batches) throws IOException {
        Applied applied = OldJournal.replay(disk, id, live, batches);
        for (OldTable table : tables()) {
            if (table.entry().horizon() > applied.horizon()) {
                throw new DamagedFileException(
                        table.name(),
                        0,
                        "its horizon is above the store's: something was put back to an earlier state");
            }
        }
        return applied;
    }

    /// Returns about how many bytes all rows and their values take. This reads the footers of the
    /// tables and replays the journal, so it finds what would have kept the store from opening.
    long liveBytes() throws IOException {
        AtomicLong bytes = new AtomicLong();
        for (OldTable table : tables()) {
            bytes.addAndGet(table.entry().fileBytes() + table.valueBytes());
        }
        try (OldValues values = new OldValues(this)) {
            replay(rows -> rows.forEach((key, change) -> {
                bytes.addAndGet((long) ROW_OVERHEAD_BYTES + key.length + RowCodec.encode(change).length);
                bytes.addAndGet(values.pointers(change).stream()
                        .mapToLong(Pointer::length)
                        .sum());
            }));
        }
        return bytes.get();
    }

    /// Does what [Upgrade#inspect] says.
    StoreReport inspect(Consumer<String> progress) throws IOException {
        try (OldValues values = new OldValues(this)) {
            AtomicLong checked = new AtomicLong();
            SortedRows.Visitor check = (key, change) -> {
                if (change instanceof Change.Put put) {
                    try {
                        checked.addAndGet(values.check(put) ? 1 : 0);
                    } catch (DamagedFileException e) {
                        var _ = values.substitute(key, put, e);
                    }
                }
            };
            long rows = 0;
            for (OldTable table : tables()) {
                table.forEach(check);
                rows += table.entry().rows();
                progress.accept(table.name() + "  " + table.entry().rows() + " rows");
            }
            long revision = replay(batch -> batch.forEach(check)).revision();
            progress.accept(JournalFiles.DIRECTORY + "  up to revision " + revision);
            List<String> _ = leftovers();
            return new StoreReport(
                    List.of(), live.segments().size(), live.tables().size(), rows, checked.get(), 0, revision);
        }
    }

    /// Returns the names of the segments and tables that the manifest does not list. A crash of the
    /// store or of an upgrade has left them.
    ///
    /// @throws DamagedFileException when one of them was part of the store after the manifest's end
    List<String> leftovers() throws IOException {
        Set<String> listed = new HashSet<>();
        live.segments().forEach(segment -> listed.add(JournalFiles.nameOf(segment.id())));
        tables().forEach(table -> listed.add(table.name()));
        List<String> leftovers = new ArrayList<>();
        for (int segment : JournalFiles.idsOn(disk)) {
            if (!listed.contains(JournalFiles.nameOf(segment))) {
                checkNotNewer(segment);
                leftovers.add(JournalFiles.nameOf(segment));
            }
        }
        if (disk.exists(TABLES)) {
            disk.list(TABLES).forEach(name -> leftovers.add(TABLES + "/" + name));
        }
        leftovers.removeIf(listed::contains);
        return leftovers;
    }

    /// Makes sure that an unlisted segment was retired, or never got a frame of its own.
    private void checkNotNewer(int segment) throws IOException {
        if (segment < live.nextSegment()) {
            return;
        }
        try (OldSegment file = new OldSegment(disk, id, new ChainedSegment(segment, 1, ChainedSegment.OPEN))) {
            int mark = file.highestMark(JournalFiles.FIRST_FRAME_OFFSET);
            if (mark > 0) {
                throw new Position(segment, mark)
                        .damaged("the manifest does not know this segment: it was put back to an earlier state");
            }
        }
    }
}

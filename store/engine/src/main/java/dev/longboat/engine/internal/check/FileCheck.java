package dev.longboat.engine.internal.check;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.JournalVerifier;
import dev.longboat.journal.Position;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.BlockCache;
import dev.longboat.table.Table;
import java.io.IOException;
import java.util.UUID;

/// Checks single files of a store against their checksums, without any cache. Immutable.
public record FileCheck(Disk disk, UUID store) {
    /// Reads a table or a segment to its end. Other files are passed over.
    ///
    /// @param durable how far the last segment has been written
    /// @throws IOException when it is damaged, missing or unreadable
    public void verify(String file, ManifestState live, Position durable) throws IOException {
        for (ChainedSegment segment : live.segments()) {
            if (JournalFiles.nameOf(segment.id()).equals(file)) {
                verify(segment, durable);
            }
        }
        for (ManifestState.TableEntry table : live.tables()) {
            if (Table.nameOf(table.id()).equals(file)) {
                verify(table);
            }
        }
    }

    /// Checks that the file of a sealed segment is there and long enough, without reading it.
    public void checkLength(ChainedSegment sealed) throws IOException {
        String name = JournalFiles.nameOf(sealed.id());
        try (DiskFile file = disk.openToRead(name)) {
            if (file.size() < sealed.end()) {
                throw new DamagedFileException(
                        name,
                        file.size(),
                        "the file ends here; everything before byte " + sealed.end() + " was synced");
            }
        }
    }

    void verify(ChainedSegment segment, Position durable) throws IOException {
        int end = segment.isOpen() && durable.segment() == segment.id() ? durable.offset() : segment.end();
        if (end >= JournalFiles.FIRST_FRAME_OFFSET) {
            new JournalVerifier(disk, store, (_, _, _, _) -> {})
                    .verify(
                            new ChainedSegment(segment.id(), segment.generation(), end),
                            JournalFiles.FIRST_FRAME_OFFSET);
        }
    }

    void verify(ManifestState.TableEntry entry) throws IOException {
        try (BlockCache cache = new BlockCache(0);
                Table table = Table.open(disk, Table.nameOf(entry.id()), store, entry.id(), cache)) {
            entry.require(table.summary());
            table.verify();
        }
    }
}

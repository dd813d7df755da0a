package dev.longboat.engine.internal.repair;

import dev.longboat.disk.Disk;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.JournalFiles;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.BlockCache;
import dev.longboat.table.Table;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/// A single store that is not open. Confined to one thread at a time. Lifetime: owns the lock of
/// the directory until closed.
///
/// @param met the files in which a start has met damage
record StoppedTarget(Disk disk, UUID store, Closeable lock, List<String> met) implements RepairTarget {
    /// A start names only the first fault, so this looks at all that it would go on to read.
    @Override
    public List<String> suspects() throws IOException {
        ManifestState live = new StoppedStore(disk).manifest();
        List<String> suspects = new ArrayList<>();
        if ((live.features() & ManifestState.REPLICATED) != 0) {
            return suspects;
        }
        for (ManifestState.TableEntry table : live.tables()) {
            String file = Table.nameOf(table.id());
            if (met.contains(file) || !CopyCheck.passes(() -> opens(table))) {
                suspects.add(file);
            }
        }
        for (ChainedSegment segment : live.segments()) {
            String file = JournalFiles.nameOf(segment.id());
            boolean looksSound = segment.id() >= live.applied().position().segment()
                    ? new CopyCheck(disk, store, live, file).isSound(file)
                    : FileCopy.sizeOf(disk, file) >= segment.end();
            if (met.contains(file) || !looksSound) {
                suspects.add(file);
            }
        }
        return suspects;
    }

    private boolean opens(ManifestState.TableEntry entry) throws IOException {
        try (BlockCache cache = new BlockCache(0);
                Table table = Table.open(disk, Table.nameOf(entry.id()), store, entry.id(), cache)) {
            entry.require(table.summary());
            return true;
        }
    }

    @Override
    public ManifestState seal(String file) throws IOException {
        return new StoppedStore(disk).manifest();
    }

    @Override
    public void replace(String file, String copy) throws IOException {
        disk.rename(copy, file);
    }

    @Override
    public void noteSound(String file) {}

    @Override
    public void close() throws IOException {
        lock.close();
    }
}

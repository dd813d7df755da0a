package dev.longboat.engine.internal.repair;

import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.engine.internal.check.StoreFiles;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Position;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.Table;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/// A single store that goes on serving while its files are replaced. Confined to one thread at a
/// time. Lifetime: borrows the store.
record OpenTarget(StoreFiles store, SegmentPins pins, Writer writer) implements RepairTarget {
    @Override
    public List<String> suspects() {
        return store.damaged().list().stream()
                .map(ScrubFinding::file)
                .filter(store.damaged().liveFiles()::contains)
                .toList();
    }

    @Override
    public ManifestState seal(String file) throws IOException {
        if (isWritten(file)) {
            CompletableFuture<Position> sealed = new CompletableFuture<>();
            writer.proposeOwn(new Proposal.Seal(Proposal.Seal.Scope.SEGMENT, sealed));
            var _ = writer.awaitOwn(sealed);
        }
        return store.manifest().state();
    }

    private boolean isWritten(String file) {
        return segmentOf(file).orElse(0) >= store.journal().durable().segment();
    }

    private static OptionalInt segmentOf(String file) {
        return JournalFiles.idOf(file.substring(file.indexOf('/') + 1));
    }

    /// The pins keep a compaction from deleting the file just before its name comes back.
    @Override
    public void replace(String file, String copy) throws IOException {
        if (isWritten(file)) {
            throw new IOException(file + " is still being written");
        }
        TableSet set = store.state().hold();
        store.damaged().noteReplacement(file);
        try (SegmentPins.Range _ = pins.pinFrom(1)) {
            if (store.damaged().isNeeded(file)
                    && !pins.isRetired(segmentOf(file).stream().boxed().toList())) {
                store.directory().disk().replaceByCopy(file, copy);
                noteSound(file);
            }
        } finally {
            store.damaged().noteReplacement(file);
            store.state().release(set);
        }
    }

    @Override
    public void noteSound(String file) throws IOException {
        TableSet set = store.state().hold();
        try {
            for (LiveTable table : set.tables()) {
                if (Table.nameOf(table.entry().id()).equals(file)) {
                    table.table().reopen();
                }
            }
        } finally {
            store.state().release(set);
        }
        OptionalInt segment = segmentOf(file);
        if (segment.isPresent()) {
            store.journal().reopen(segment.getAsInt());
        }
        store.damaged().remove(file);
    }

    @Override
    public void close() {}
}

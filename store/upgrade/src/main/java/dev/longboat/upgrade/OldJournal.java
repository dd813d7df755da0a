package dev.longboat.upgrade;

import dev.longboat.disk.Disk;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.ManifestState;
import dev.longboat.manifest.Totals;
import dev.longboat.rows.Change;
import dev.longboat.rows.Effect;
import dev.longboat.rows.RowCodec;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;

/// Replays the part of an old journal that is in no table yet, and passes its rows on in batches,
/// the oldest batch first. Only one batch is in memory. Confined to one thread.
final class OldJournal {
    private static final long BATCH_BYTES = 8 << 20;

    /// About what a row takes on the heap besides its key and payload.
    private static final int ROW_OVERHEAD_BYTES = 250;

    private static final Comparator<Effect> ROW_ORDER = Comparator.comparing(Effect::storedKey, Arrays::compareUnsigned)
            .thenComparingLong(row -> -row.change().at().revision());

    private final SortedRows.Consumer batches;
    private final NavigableSet<Effect> batch = new TreeSet<>(ROW_ORDER);
    private long batchBytes;
    private Applied applied;

    private OldJournal(Applied applied, SortedRows.Consumer batches) {
        this.applied = applied;
        this.batches = batches;
    }

    /// Replays the journal, and changes nothing on disk.
    ///
    /// @return how far the store has come with it; the position is still that of the manifest
    static Applied replay(Disk disk, UUID store, ManifestState live, SortedRows.Consumer batches) throws IOException {
        OldJournal journal = new OldJournal(live.applied(), batches);
        Position from = live.applied().position();
        for (ChainedSegment segment : live.segments()) {
            if (segment.id() >= from.segment()) {
                int offset = segment.id() == from.segment() ? from.offset() : 0;
                try (OldSegment file = new OldSegment(disk, store, segment)) {
                    file.replay(Math.max(offset, JournalFiles.FIRST_FRAME_OFFSET), journal::apply);
                }
            }
        }
        journal.flush();
        return journal.applied;
    }

    private void apply(long index, OldEntry encoded) throws IOException {
        if (index <= applied.index()) {
            return;
        }
        if (index != applied.index() + 1) {
            throw encoded.damaged("entry " + index + " follows entry " + applied.index());
        }
        OldEntry.Contents entry = encoded.decode();
        long revision = applied.revision();
        long horizon = applied.horizon();
        Totals totals = applied.totals();
        if (entry.baseRevision() == revision) {
            revision += entry.transactions();
            horizon = Math.max(horizon, entry.horizon());
            totals = entry.transactions() > 0 ? add(entry) : totals;
        }
        applied = new Applied(applied.position(), index, revision, totals, horizon, applied.settings());
        if (batchBytes >= BATCH_BYTES) {
            flush();
        }
    }

    /// Adds the rows of an entry with transactions, and returns the totals after it.
    private Totals add(OldEntry.Contents entry) {
        if (TimeRows.isDue(applied.totals().commitTime(), entry.commitTime())) {
            add(TimeRows.of(entry.baseRevision() + 1, entry.commitTime()));
        }
        long keys = applied.totals().keys();
        for (Effect effect : entry.effects()) {
            add(effect);
            keys += effect.keysDelta();
        }
        return new Totals(entry.commitTime(), keys, 0, 0);
    }

    private void add(Effect row) {
        batch.add(row);
        Change change = row.change();
        batchBytes += ROW_OVERHEAD_BYTES + row.storedKey().length + RowCodec.encode(change).length;
    }

    private void flush() throws IOException {
        if (batch.isEmpty()) {
            return;
        }
        batches.accept(visitor -> {
            for (Effect row : batch) {
                visitor.row(row.storedKey(), row.change());
            }
        });
        batch.clear();
        batchBytes = 0;
    }
}

package dev.longboat.engine.internal.read;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.StoreException;
import dev.longboat.api.View;
import dev.longboat.engine.internal.base.Pace;
import dev.longboat.engine.internal.base.WorkerDriver;
import dev.longboat.engine.internal.index.LiveIndex;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.rows.Change;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import dev.longboat.table.Table;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Fills the [LiveIndex] where nearly all keys are deleted, as under locks and queues, before a
/// caller has to. Such a range is the slowest to scan, and takes next to no memory in the index.
/// Confined to the store-index thread.
///
/// The ranges are found by samples of deletes: at the start from the tables, and then from those
/// that are applied. From each sample a [DeadKeyScan] goes in either direction. This needs no
/// earlier read, so a follower is ready for the transactions that it will evaluate as a leader.
public final class IndexPreload implements WorkerDriver.Work {
    /// How often to look for new samples.
    public static final long EVERY_MILLIS = 1000;

    private static final int TABLE_SAMPLES_MAX = 512;

    /// How many keys may be scanned after a start, however large the store is.
    private static final long ALLOWANCE_MAX = 4_000_000;

    /// What each later sample adds, so that the work stays in proportion to the deletes.
    private static final long ALLOWANCE_PER_SAMPLE = 4L * LiveIndex.DELETES_PER_SAMPLE;

    /// A scan that ends after so few keys has found no range of deleted ones.
    private static final int IN_VAIN_KEYS_MAX = 64;

    private static final int IN_VAIN_SCANS_MAX = 16;

    private final ReadPath reads;
    private final Deque<DeadKeyScan> scans = new ArrayDeque<>();
    private boolean hasSampledTables;
    private long allowance = ALLOWANCE_MAX;

    /// Whether the scans are still those of the samples from the tables.
    private boolean isAtStart = true;

    /// How many scans in a row have met mostly live keys.
    private int inVain;

    public IndexPreload(ReadPath reads) {
        this.reads = reads;
    }

    /// Does a slice of one scan. Each slice is a read of its own, so no files are kept for long.
    @Override
    public boolean step(Pace pace) {
        if (scans.isEmpty()) {
            for (byte[] key : reads.state().liveIndex().takeDeleteSamples()) {
                allowance = Math.min(ALLOWANCE_MAX, allowance + ALLOWANCE_PER_SAMPLE);
                isAtStart = false;
                scanAround(key);
            }
        }
        if (hasSampledTables && scans.isEmpty()) {
            return false;
        }
        try (ReadState read = reads.beginHere(View.NEWEST)) {
            if (hasSampledTables) {
                advance(scans.removeFirst(), read);
                return !givesUp();
            } else {
                hasSampledTables = true;
                sample(read.set().tables().stream().map(LiveTable::table).toList());
                return true;
            }
        } catch (IOException | StoreException _) {
            return false; // The scan is given up. Whoever reads that range meets the failure too.
        }
    }

    private void advance(DeadKeyScan scan, ReadState read) throws IOException {
        int scanned = scan.advance(read, reads.values());
        allowance -= scanned;
        if (scanned > 0) {
            inVain = scanned <= IN_VAIN_KEYS_MAX && scan.hasEnded() ? inVain + 1 : 0;
        }
        if (allowance <= 0) {
            scans.clear();
        } else if (!scan.hasEnded()) {
            scans.addFirst(scan);
        }
    }

    /// Drops the other samples if the deletes are scattered among live keys. Each scan would only
    /// leave a small span, which the writer must keep up to date. Later deletes bring new samples.
    private boolean givesUp() {
        if (isAtStart || inVain < IN_VAIN_SCANS_MAX) {
            return false;
        }
        inVain = 0;
        scans.clear();
        return true;
    }

    /// Looks at rows at equal distances. The distance is odd, because puts and deletes alternate.
    private void sample(List<Table> tables) throws IOException {
        long rows = tables.stream().mapToLong(table -> table.summary().rows()).sum();
        long distance = Math.max(LiveIndex.DELETES_PER_SAMPLE, rows / TABLE_SAMPLES_MAX) | 1;
        long place = distance;
        for (Table table : tables) {
            for (; place < table.summary().rows(); place += distance) {
                try (RowCursor row = table.cursorAt(place)) {
                    if (StoredKeys.isData(row.key()) && VersionReader.changeAt(row) instanceof Change.Delete) {
                        scanAround(row.key().clone());
                    }
                }
            }
            place -= table.summary().rows();
        }
    }

    private void scanAround(byte[] key) {
        KeyRange all = KeyRange.all();
        scans.add(new DeadKeyScan(KeyRange.ofStored(key, all.storedTo()), Order.ASCENDING));
        scans.add(new DeadKeyScan(KeyRange.ofStored(all.storedFrom(), key), Order.DESCENDING));
    }
}

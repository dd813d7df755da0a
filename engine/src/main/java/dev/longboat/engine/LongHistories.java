package dev.longboat.engine;

import dev.longboat.api.CorruptionException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.rows.Change;
import dev.longboat.rows.HistoryFilter;
import dev.longboat.rows.Reach;
import dev.longboat.rows.RowCodec;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds tables that only seem too large to be merged on a full disk. A table never ends within a
/// key, so a key with a long history makes it grow beyond any room. Once most of that history has
/// been removed or forgotten, writing the table anew needs little room, and frees much. Confined to
/// the store-compaction thread.
final class LongHistories {
    /// The bytes that a row takes in a table besides its key and payload, generously estimated.
    private static final int ROW_OVERHEAD_BYTES = 16;

    private final long tableBytesMax;

    /// The ids of the tables of which too much would stay.
    private final Set<Long> tooLarge = new HashSet<>();

    /// The state of the store in which those tables were measured.
    private Optional<Circumstances> measuredIn = Optional.empty();

    /// What decides whether the rest of a table fits.
    private record Circumstances(long flushedRevision, Reach reach, long roomInTables) {}

    LongHistories(long tableBytesMax) {
        this.tableBytesMax = tableBytesMax;
    }

    /// Returns a merge that makes an oversized table at least a quarter smaller, and fits into the
    /// room. It also drops at least one row, so the same table cannot be chosen for ever.
    Optional<Compaction> pick(TableSet set, Obstacles obstacles, Reach reach, long roomBytes, Pace pace)
            throws IOException {
        Optional<Circumstances> now =
                Optional.of(new Circumstances(set.flushedRevision(), reach, roomBytes / tableBytesMax));
        if (!now.equals(measuredIn)) {
            measuredIn = now;
            tooLarge.clear();
        }
        List<Compaction> merges = CompactionPicker.rewrites(
                        set.runs(), Compaction.Reason.LONG_HISTORY, this::isWorthALook)
                .filter(merge -> !obstacles.areAmong(merge.inputs()))
                .toList();
        for (Compaction merge : merges) {
            if (shrinks(merge, set, reach, roomBytes, pace)) {
                return Optional.of(merge);
            }
            tooLarge.add(merge.inputs().getFirst().entry().id());
        }
        return Optional.empty();
    }

    private boolean isWorthALook(LiveTable table) {
        return table.entry().fileBytes() - tableBytesMax > tableBytesMax / 4
                && table.entry().history().shadowing() > 0
                && !tooLarge.contains(table.entry().id());
    }

    /// Goes through the merge without writing anything, until too much has stayed.
    private static boolean shrinks(Compaction merge, TableSet set, Reach reach, long roomBytes, Pace pace)
            throws IOException {
        LiveTable table = merge.inputs().getFirst();
        long bytesMax = Math.min(table.entry().fileBytes() / 4 * 3, roomBytes - 2 * Disk.BLOCK_BYTES);
        Allowance left = new Allowance(table.entry().rows() - 1, bytesMax);
        HistoryFilter filter = new HistoryFilter(
                reach, merge.bottom(), SiteStore.mayBeSite(set), new RemovalsAbove(set, merge.reason()), left);
        try (RowCursor rows = table.table().scan()) {
            for (rows.seekFirst(); rows.valid() && left.suffices(); rows.next()) {
                Change change = VersionReader.changeAt(rows);
                if (StoredKeys.isOwn(rows.key())) {
                    left.row(rows.key(), change, false);
                } else {
                    filter.row(rows.key(), change);
                }
                pace.spend(rows.key().length + rows.payload().remaining());
            }
            filter.end();
            return left.suffices();
        } catch (Pace.AbandonedException | ExhaustedException e) {
            throw e;
        } catch (IOException | CorruptionException | IllegalArgumentException _) {
            return false; // A damaged table stays as it is.
        }
    }

    /// The rows and bytes that may still stay.
    private static final class Allowance implements HistoryFilter.Sink {
        private long rows;
        private long bytes;

        Allowance(long rows, long bytes) {
            this.rows = rows;
            this.bytes = bytes;
        }

        @Override
        public void row(byte[] key, Change change, boolean shadows) {
            rows--;
            bytes -= key.length + RowCodec.encode(change).length + ROW_OVERHEAD_BYTES;
        }

        boolean suffices() {
            return rows >= 0 && bytes >= 0;
        }
    }
}

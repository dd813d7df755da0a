package dev.longboat.engine.internal.compaction;

import dev.longboat.api.CorruptionException;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.base.Pace;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.rows.Change;
import dev.longboat.rows.HistoryFilter;
import dev.longboat.rows.Reach;
import dev.longboat.rows.RowCodec;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Finds tables that only seem too large to be merged on a full disk. A table never ends within a
/// key, so a key with a long history makes it grow beyond any room. Once most of that history has
/// been removed or forgotten, writing the table anew needs little room, and frees much. Confined to
/// the store-compaction thread.
public final class LongHistories {
    /// The bytes that a row takes in a table besides its key and payload, generously estimated.
    private static final int ROW_OVERHEAD_BYTES = 32;

    /// How often a key may stand outside a table's blocks: twice each in its index and its facts.
    private static final int KEY_COPIES = 4;

    /// How long a table waits after its merge has met a full disk, because each try fills the disk.
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Clock clock;
    private final long tableBytesMax;
    private final int blockBytes;

    /// The ids of the tables of which too much stays, as measured in this round.
    private final Set<Long> tooLarge = new HashSet<>();

    /// The state of the store when this round began.
    private Optional<Circumstances> roundBeganIn = Optional.empty();

    /// When a table's merge met a full disk, by the table's id, for as long as its pause lasts.
    private final Map<Long, Long> pausedSince = new HashMap<>();

    /// What decides whether the rest of a table fits.
    ///
    /// @param removalsRevision the newest revision of the tables that have removals. Under a limit
    ///     on versions all tables count, because a delete then works like a removal
    private record Circumstances(long removalsRevision, Reach reach, long roomInTables) {}

    public LongHistories(StoreOptions options, Clock clock) {
        this.clock = clock;
        this.tableBytesMax = options.tableBytesMax();
        this.blockBytes = options.blockBytes();
    }

    /// Returns the merge of the next oversized table that is to be measured. When all have had
    /// their turn, another round begins only if the circumstances have changed.
    Optional<Compaction> next(TableSet set, UnreadableTables unreadable, Reach reach, long roomBytes) {
        long removals = LiveTable.revisionMax(set.tables(), table -> reach.limitsVersions() || table.hasRemovals());
        Optional<Circumstances> now = Optional.of(new Circumstances(removals, reach, roomBytes / tableBytesMax));
        pausedSince.values().removeIf(since -> clock.monotonicNanos() - since >= PAUSE_NANOS);
        boolean isRoundOver = tooLarge.isEmpty() || unmeasured(set, unreadable).isEmpty();
        if (isRoundOver && !now.equals(roundBeganIn)) {
            roundBeganIn = now;
            tooLarge.clear();
        }
        return unmeasured(set, unreadable);
    }

    private Optional<Compaction> unmeasured(TableSet set, UnreadableTables unreadable) {
        return CompactionPicker.rewrites(set.runs(), Compaction.Reason.LONG_HISTORY, this::isWorthALook)
                .filter(merge -> !unreadable.areAmong(merge.inputs()))
                .findFirst();
    }

    private boolean isWorthALook(LiveTable table) {
        return table.fileBytes() - tableBytesMax > tableBytesMax / 4
                && table.entry().history().shadowing() > 0
                && !tooLarge.contains(table.id())
                && !pausedSince.containsKey(table.id());
    }

    /// Leaves the table of a merge alone for a minute, because that merge has met a full disk.
    void pause(Compaction merge) {
        pausedSince.put(merge.inputs().getFirst().id(), clock.monotonicNanos());
    }

    /// Estimates, without writing anything, whether a merge makes its table at least a quarter
    /// smaller and fits into the room. It must also drop a row, so that the same table cannot be
    /// chosen for ever. If not, this round skips the table.
    ///
    /// @return whether the merge is worth doing
    /// @throws UnreadableException when a table is damaged
    boolean measure(Compaction merge, TableSet set, Reach reach, long roomBytes, Pace pace) throws IOException {
        LiveTable table = merge.inputs().getFirst();
        long bytesMax = Math.min(table.fileBytes() / 4 * 3, roomBytes - 2 * Disk.BLOCK_BYTES);
        Headroom left = new Headroom(table.entry().rows() - 1, bytesMax);
        RemovalsAbove above = new RemovalsAbove(set, reach, merge.reason());
        HistoryFilter filter = new HistoryFilter(reach, merge.bottom(), SiteKeys.mayBeSite(set), above, left);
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
            if (!left.suffices()) {
                tooLarge.add(table.id());
            }
            return left.suffices();
        } catch (Pace.AbandonedException | ExhaustedException e) {
            throw e;
        } catch (IOException | CorruptionException | IllegalArgumentException e) {
            throw new UnreadableException(e);
        }
    }

    /// The rows and bytes that may still stay. The rows of a key share its bytes: `BlockBuilder`
    /// repeats it only after half a block, or after twice the key's length.
    private final class Headroom implements HistoryFilter.Sink {
        private long rows;
        private long bytes;
        private byte[] lastKey = {};
        private long bytesSinceKey;
        private long keyBytesMax;

        Headroom(long rows, long bytes) {
            this.rows = rows;
            this.bytes = bytes;
        }

        @Override
        public void row(byte[] key, Change change, boolean shadows) {
            rows--;
            int rowBytes = RowCodec.encode(change).length + ROW_OVERHEAD_BYTES;
            bytes -= rowBytes;
            bytesSinceKey += rowBytes;
            if (bytesSinceKey + ROW_OVERHEAD_BYTES > Math.min(blockBytes / 2, 2 * key.length)
                    || !Arrays.equals(key, lastKey)) {
                bytes -= key.length;
                bytesSinceKey = rowBytes;
                lastKey = key.clone();
                keyBytesMax = Math.max(keyBytesMax, key.length);
            }
        }

        boolean suffices() {
            return rows >= 0 && bytes >= KEY_COPIES * keyBytesMax;
        }
    }
}

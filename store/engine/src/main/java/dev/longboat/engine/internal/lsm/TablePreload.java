package dev.longboat.engine.internal.lsm;

import dev.longboat.api.StoreException;
import dev.longboat.table.BlockCache;
import dev.longboat.table.CacheStatistics;
import dev.longboat.table.HugePages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// Loads parts of the tables into memory once a store is open, so that its first reads need the
/// disk no more often than later ones. First it loads the filters and then the indexes, from the
/// newest table to the oldest, until half of the cache is full. Then it loads the blocks of rows,
/// but only if there is room for all of them. Loading a few of many blocks would take processor
/// time from the first reads and rarely save one of them a read from disk.
///
/// A table that a flush or a merge has written is loaded too, if all have room. Reads of its keys
/// would otherwise go to the disk again, block by block.
///
/// Safe for concurrent use.
public final class TablePreload implements Runnable {
    private final AppliedState state;
    private final BlockCache cache;
    private volatile boolean stopped;

    public TablePreload(AppliedState state, BlockCache cache) {
        this.state = state;
        this.cache = cache;
    }

    /// Runs on one of these threads in half a second. Until then the thread that opened the store
    /// needs the processors for the first reads.
    public void runSoon(Executor readers) {
        CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS, readers).execute(this);
    }

    @Override
    public void run() {
        HugePages.prepare(); // For all caches. Done here, so that the opening does not wait for it.
        try (TableSet set = state.hold()) {
            loadFilters(set.tables());
            for (LiveTable each : set.tables()) {
                each.table().loadIndex(() -> !stopped && !isHalfFull());
                if (stopped || isHalfFull()) {
                    return;
                }
            }
            if (haveRoom(set.tables())) {
                for (LiveTable each : set.tables()) {
                    each.table().loadBlocks(() -> !stopped);
                }
            }
        } catch (IOException | StoreException _) {
            // Damaged or closed: the next read of the table meets this too and reports it.
        }
    }

    /// Loads the filters of tables that nobody reads yet, and the rest if it has room beside the
    /// present tables. Older tables get the room for filters that merges have freed.
    public void loadNew(List<LiveTable> written) {
        List<LiveTable> all = new ArrayList<>(written);
        try {
            try (TableSet set = state.hold()) {
                all.addAll(set.tables());
                loadFilters(all);
            }
            if (haveRoom(all)) {
                for (LiveTable each : written) {
                    each.table().loadIndex(() -> !stopped);
                    each.table().loadBlocks(() -> !stopped);
                }
            }
        } catch (IOException | StoreException _) {
            // Damaged or closed: the next read of the table meets this too and reports it.
        }
    }

    private void loadFilters(List<LiveTable> tables) throws IOException {
        for (LiveTable each : tables) {
            each.table().loadFilters(() -> !stopped);
        }
    }

    /// Makes the preload end after the block or index that it is reading.
    public void stop() {
        stopped = true;
    }

    private boolean isHalfFull() {
        CacheStatistics now = cache.statistics();
        return now.bytes() >= now.bytesMax() / 2;
    }

    /// Whether the content of all tables fits into the cache. Up to a third of the cache's slots
    /// may stay empty, so only two thirds of its size count.
    private boolean haveRoom(List<LiveTable> tables) {
        long bytes = tables.stream()
                .mapToLong(each -> each.table().summary().fileBytes())
                .sum();
        return bytes <= cache.blockBytesMax() * 2 / 3;
    }
}

package dev.longboat.engine.internal.read;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.engine.internal.index.LiveIndex;
import dev.longboat.engine.internal.index.ScanReport;
import dev.longboat.engine.internal.index.Stretch;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.rows.Change;
import dev.longboat.rows.RowSource;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.Optional;

/// Scans a range for the [LiveIndex] for as long as it meets mostly deleted keys. Each of these
/// earns it one credit, each live key costs several, and it ends when none is left. Confined to one
/// thread.
final class DeadKeyScan {
    private static final int LIVE_KEY_COST = 8;
    private static final int CREDIT_AT_FIRST = 4 * LIVE_KEY_COST;
    private static final int CREDIT_MAX = 128 * LIVE_KEY_COST;
    private static final int SLICE_KEYS = 8192;

    /// A deleted key has at least a put and a delete.
    private static final int DEAD_KEY_ROWS = 2;

    private final Order order;
    private KeyRange rest;
    private long credit = CREDIT_AT_FIRST;

    DeadKeyScan(KeyRange range, Order order) {
        this.rest = range;
        this.order = order;
    }

    boolean hasEnded() {
        return credit <= 0 || rest.isEmpty();
    }

    /// Passes what the index knows already, or scans a slice. Returns how many keys it has scanned.
    int advance(ReadState read, ValueReader values) throws IOException {
        if (hasEnded()) {
            return 0;
        }
        LiveIndex index = read.owner().liveIndex();
        LiveIndex.AsOf now = new LiveIndex.AsOf(read.revision(), read.revision());
        switch (index.keys(rest, order, now, 1)) {
            case Stretch.Unknown unknown
            when !unknown.isEvicted() -> {
                RowSource rows = new UncachedRows(read.set());
                VersionReader reader = new VersionReader(rows, read.reach(), read.revision(), View.NEWEST);
                try (ScanCursor keys = ScanCursor.live(rows, reader, values, unknown.range(), order);
                        ScanReport report = new ScanReport(index, unknown, order, now)) {
                    return scan(unknown.range(), keys, report);
                }
            }
            case Stretch.Listed known -> {
                credit -= (long) LIVE_KEY_COST * known.keys().size();
                pass(known.range());
            }
            case Stretch.Unknown _, Stretch.Counted _ -> credit = 0; // The index is short of memory.
        }
        return 0;
    }

    private int scan(KeyRange range, ScanCursor keys, ScanReport report) {
        int scanned = 0;
        while (keys.look()) {
            byte[] key = keys.key().stored();
            boolean isAlive = keys.isShown();
            report.passed(key, isAlive, isAlive ? 1 : DEAD_KEY_ROWS);
            credit = isAlive ? credit - LIVE_KEY_COST : Math.min(CREDIT_MAX, credit + 1);
            if (++scanned == SLICE_KEYS || credit <= 0) {
                pass(Stretch.through(key, range, order));
                return scanned;
            }
        }
        report.reachedEnd();
        pass(range);
        return scanned;
    }

    private void pass(KeyRange part) {
        rest = Stretch.behind(part, rest, order);
    }

    /// Keeps the scanned blocks out of the cache, because nobody will need them again.
    private record UncachedRows(TableSet set) implements RowSource {
        @Override
        public Optional<Change> find(byte[] storedKey, long revision) throws IOException {
            return set.find(storedKey, revision);
        }

        @Override
        public RowCursor cursor(Interest interest) throws IOException {
            return set.cursor(interest, live -> live.table().uncachedCursor(interest));
        }
    }
}

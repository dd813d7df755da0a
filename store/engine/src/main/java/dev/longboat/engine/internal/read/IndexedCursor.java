package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.api.StoreException;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.index.ScanReport;
import dev.longboat.engine.internal.index.Stretch;
import dev.longboat.engine.internal.lsm.CountedRows;
import dev.longboat.engine.internal.lsm.RangeCost;
import dev.longboat.rows.RowSource;
import dev.longboat.rows.VersionReader;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Walks the live keys of a range, one [Stretch] after another. It takes the keys from the index
/// where that has them. Elsewhere it scans the rows, and tells the index what it has found.
///
/// Confined to one thread at a time. Lifetime: its creator holds the set until this is closed.
final class IndexedCursor implements SteppingCursor {
    /// Stretches grow from one span to about this many keys, so that a short look costs little.
    private static final int KEYS_MAX = 2048;

    private static final int KEYS_GROWTH = 512;

    /// A key costs more rows than this only if many of its versions were erased one by one.
    private static final int USUAL_ROWS_MAX = 128;

    private static final int SEEK_ROWS = 4;

    /// A row counts once more for this many bytes of its key.
    private static final int ROW_KEY_BYTES = 1024;

    private final RangeReader ranges;
    private final RowSource set;
    private final VersionReader reader;
    private final Order order;
    private final RangeCost cost;

    /// The part of the range behind the current stretch.
    private KeyRange rest;

    private SteppingCursor stretch;

    /// Null unless the current stretch is scanned.
    private @Nullable ScanReport report;

    private int keysEnough = 1;
    private long rowsOfKey;

    /// Why a read has failed, if one has. The cursor must not go on behind the key.
    private @Nullable StoreException failure;

    /// @param cost is not told of the keys that are shown
    IndexedCursor(RangeReader ranges, KeyRange range, Order order, RangeCost cost) {
        this.ranges = ranges;
        this.set = new CountedRows(ranges.set(), new Meter());
        this.reader = ranges.reader().on(set);
        this.order = order;
        this.cost = cost;
        this.rest = range;
        this.stretch = listed(List.of());
    }

    private final class Meter implements CountedRows.Meter {
        @Override
        public void meet(int keyBytes) {
            if (++rowsOfKey > USUAL_ROWS_MAX) {
                cost.meet(keyBytes);
            }
        }

        @Override
        public void lookUp() {
            rowsOfKey += SEEK_ROWS;
        }
    }

    @Override
    public boolean look() {
        if (failure != null) {
            throw failure;
        }
        try {
            return move();
        } catch (IOException e) {
            failure = Failures.ofRead(e);
            throw failure;
        } catch (StoreException e) {
            failure = e;
            throw e;
        }
    }

    private boolean move() throws IOException {
        for (rowsOfKey = 0; !stretch.look(); rowsOfKey = 0) {
            if (report != null) {
                report.reachedEnd();
            }
            close();
            if (rest.isEmpty()) {
                return false;
            }
            enter(ranges.index().keys(rest, order, ranges.asOf(), keysEnough), false);
            keysEnough = Math.min(KEYS_MAX, keysEnough + KEYS_GROWTH);
        }
        if (report != null) {
            byte[] key = stretch.key().stored();
            report.passed(key, stretch.isShown(), rowsOfKey);
            cost.scanned(rowsOfKey * (1 + key.length / ROW_KEY_BYTES));
        }
        return true;
    }

    /// Goes on with a stretch at the beginning of what is left.
    ///
    /// @param counts whether the keys are counted, which the index can do without reading them
    void enter(Stretch next, boolean counts) throws IOException {
        switch (next) {
            case Stretch.Listed known -> stretch = listed(known.keys());
            case Stretch.Unknown unknown -> {
                stretch = ScanCursor.live(set, reader, ranges.values(), unknown.range(), order);
                report = counts
                        ? new ScanReport(ranges.index(), unknown, order, ranges.asOf())
                        : ScanReport.ofList(ranges.index(), unknown, order, ranges.asOf());
            }
            case Stretch.Counted _ -> throw new IllegalArgumentException("a count names no keys");
        }
        rest = Stretch.behind(next.range(), rest, order);
    }

    private ListedCursor listed(List<byte[]> keys) {
        return new ListedCursor(set, reader, ranges.values(), keys, order);
    }

    @Override
    public boolean isShown() {
        return stretch.isShown();
    }

    @Override
    public Key key() {
        return stretch.key();
    }

    @Override
    public long valueBytes() {
        return stretch.valueBytes();
    }

    @Override
    public KeyValue current() {
        return stretch.current();
    }

    @Override
    public void close() {
        try (SteppingCursor _ = stretch;
                ScanReport _ = report) {
            stretch = listed(List.of());
            report = null;
        }
    }
}

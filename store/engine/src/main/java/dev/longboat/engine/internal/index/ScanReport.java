package dev.longboat.engine.internal.index;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Tells the [LiveIndex] what a scan finds in an unknown stretch, a few spans at a time. A scan
/// that stops early, for whatever reason, reports the part that it has passed. Confined to one
/// thread at a time.
public final class ScanReport implements AutoCloseable {
    /// A scan is cheap if it meets no more rows than this for each live key.
    private static final int CHEAP_ROWS_EACH = 5;

    /// What any scan may cost besides, for its first seek.
    private static final int CHEAP_ROWS = 16;

    /// A span also ends after this many rows, so that a long scan helps others before it ends.
    private static final int ROWS_MAX = 1 << 16;

    private final LiveIndex index;
    private final LiveIndex.AsOf asOf;
    private final Order order;
    /// Whether the index is told of cheap spans too.
    private boolean reportsAll;

    private final boolean isEvicted;
    private boolean hasReported;
    private final List<KeySpan> unreported = new ArrayList<>();
    private long unreportedKeyBytes;

    /// The part of the stretch that is in no span yet. The other fields describe its beginning.
    private KeyRange rest;

    private final List<byte[]> keys = new ArrayList<>();
    private long keyBytes;
    private long rows;
    private byte @Nullable [] lastKey;

    /// Begins the report of a scan that has the index learn its range, such as that of a count.
    public ScanReport(LiveIndex index, Stretch.Unknown stretch, Order order, LiveIndex.AsOf asOf) {
        this.index = index;
        this.asOf = asOf;
        this.order = order;
        this.isEvicted = stretch.isEvicted();
        this.reportsAll = !isEvicted;
        this.rest = stretch.range();
    }

    /// Begins the report of a list. To scan a cheap range again costs no more than to look its keys
    /// up, so the index is told of one only if it is short and was read to its end.
    public static ScanReport ofList(LiveIndex index, Stretch.Unknown stretch, Order order, LiveIndex.AsOf asOf) {
        ScanReport report = new ScanReport(index, stretch, order, asOf);
        report.reportsAll = false;
        return report;
    }

    /// Notes the next key of the scan.
    ///
    /// @param key an array that is not changed any more
    /// @param rowsMet what the key has cost
    public void passed(byte[] key, boolean isAlive, long rowsMet) {
        lastKey = key;
        rows += rowsMet;
        if (isAlive) {
            keys.add(key);
            keyBytes += KeySpan.bytesOf(key);
        }
        boolean isCostly = rows >= ROWS_MAX;
        if (isCostly || keyBytes >= KeySpan.KEY_BYTES_MAX / 4 * 3) {
            endSpan(Stretch.through(key, rest, order));
            if (isCostly || unreportedKeyBytes >= LiveIndex.STRETCH_BYTES_MAX) {
                report();
            }
        }
    }

    /// Notes that the stretch has no further key.
    public void reachedEnd() {
        reportsAll |= !isEvicted && !hasReported;
        if (!rest.isEmpty()) {
            endSpan(rest);
        }
    }

    private void endSpan(KeyRange range) {
        long deadRows = Math.max(0, rows - keys.size());
        unreported.add(new KeySpan(range, LiveIndex.inOrder(keys, order), deadRows, asOf.revision()));
        unreportedKeyBytes += unreported.getLast().keyBytes();
        rest = Stretch.behind(range, rest, order);
        keys.clear();
        keyBytes = 0;
        rows = 0;
        lastKey = null;
    }

    private void report() {
        for (KeySpan span : unreported) {
            if (reportsAll || span.rows() > CHEAP_ROWS_EACH * span.count() + CHEAP_ROWS) {
                index.add(LiveIndex.inOrder(unreported, order), asOf);
                break;
            }
        }
        unreported.clear();
        unreportedKeyBytes = 0;
        hasReported = true;
    }

    @Override
    public void close() {
        if (lastKey != null) {
            endSpan(Stretch.through(lastKey, rest, order));
        }
        report();
    }
}

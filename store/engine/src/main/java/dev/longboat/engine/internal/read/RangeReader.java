package dev.longboat.engine.internal.read;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.internal.PartialCount;
import dev.longboat.engine.internal.index.LiveIndex;
import dev.longboat.engine.internal.index.Stretch;
import dev.longboat.engine.internal.lsm.CountedRows;
import dev.longboat.engine.internal.lsm.RangeCost;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.rows.RowSource;
import dev.longboat.rows.VersionReader;
import java.io.IOException;

/// Lists and counts the keys that a read sees alive, through the [LiveIndex] where that applies.
/// Safe for concurrent use. Lifetime: borrows the set.
public record RangeReader(LiveIndex index, TableSet set, VersionReader reader, ValueReader values) {
    private static final KeyRange DATA = KeyRange.all();

    /// Of the keys that a count scans, about this many may have to be scanned each time: those of
    /// a counted span that the range cuts.
    private static final int EDGE_KEYS = 256;

    /// Adding up this many counts costs about as much as reading one key.
    private static final int SPANS_FOR_A_KEY = 16;

    /// Whether the index can say what the read sees of a range.
    public boolean isIndexed(KeyRange range) {
        return reader.seesOneRevision() && DATA.contains(range);
    }

    /// Returns a cursor like [ScanCursor#live].
    ///
    /// @param cost need not be told of the keys that are shown
    public SteppingCursor live(KeyRange range, Order order, RangeCost cost) throws IOException {
        if (isIndexed(range)) {
            return new IndexedCursor(this, range, order, cost);
        }
        RowSource counted = new CountedRows(set, cost::meet);
        return ScanCursor.live(counted, reader, values, range, order);
    }

    /// Returns an ascending cursor like [ScanCursor#liveUnlessForgotten].
    public SteppingCursor liveUnlessForgotten(KeyRange range) throws IOException {
        return isIndexed(range)
                ? live(range, Order.ASCENDING, RangeCost.FREE)
                : ScanCursor.liveUnlessForgotten(set, reader, values, range, Order.ASCENDING);
    }

    /// Counts the keys of a range that [#isIndexed].
    ///
    /// @param looksMax the count stops when it has scanned this many keys, live or not
    public PartialCount count(KeyRange range, long looksMax, RangeCost cost) throws IOException {
        long count = 0;
        long looks = 0;
        KeyRange rest = range;
        while (!rest.isEmpty()) {
            Stretch stretch = index.count(rest, asOf());
            if (stretch instanceof Stretch.Counted counted) {
                count += counted.count();
                for (int i = 0; i < counted.spans(); i += SPANS_FOR_A_KEY) {
                    cost.meet(0);
                }
            } else if (looksMax == 0) {
                break;
            } else {
                try (IndexedCursor keys = new IndexedCursor(this, stretch.range(), Order.ASCENDING, cost)) {
                    keys.enter(stretch, true);
                    while (keys.look()) {
                        if (keys.isShown() && ++count <= EDGE_KEYS) {
                            cost.meet(keys.key().size());
                        }
                        if (++looks == looksMax) {
                            return new PartialCount(count, rest.after(keys.key()));
                        }
                    }
                }
            }
            rest = Stretch.behind(stretch.range(), rest, Order.ASCENDING);
        }
        return new PartialCount(count, rest);
    }

    /// Whether the index can tell without a scan that a range has fewer keys than this.
    boolean isKnownBelow(KeyRange range, long keys) throws IOException {
        if (!isIndexed(range)) {
            return false;
        }
        PartialCount known = count(range, 0, RangeCost.FREE);
        return known.rest().isEmpty() && known.keys() < keys;
    }

    LiveIndex.AsOf asOf() {
        return new LiveIndex.AsOf(reader.revisionMax(), reader.began());
    }
}

package dev.longboat.engine.internal.compaction;

import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.PrefixTrim;
import dev.longboat.rows.Reach;

/// Estimates how many rows a merge could leave out because of the horizons, as if the shadowing
/// rows of a table had been written at an even pace. Holds no state.
final class GarbageRows {
    private GarbageRows() {}

    /// Counts what the rows of a table hide, also in older tables. The horizons at which it was
    /// written do not matter for these.
    static long behind(LiveTable table, Reach reach) {
        return estimate(table, Reach.UNLIMITED, reach);
    }

    /// Counts what the horizons have passed in a table since it was written.
    static long within(LiveTable table, Reach reach) {
        return estimate(table, table.writtenWith(), reach);
    }

    /// Prefixes get a rule because their keys change most, so the shadowing rows count as theirs.
    private static long estimate(LiveTable table, Reach written, Reach reach) {
        ManifestState.TableEntry entry = table.entry();
        long shadowing = entry.history().shadowing();
        double ofPrefixes = 0;
        for (PrefixTrim each : reach.prefixes()) {
            double share = share(entry, written.of(each.prefix().stored()).horizon(), each.horizon());
            if (share > 0 && shadowing > 0) {
                ofPrefixes += share * Math.min(shadowing, table.rowsIn(each.keys()));
            }
        }
        double ofStore = shadowing * share(entry, written.horizon(), reach.horizon());
        return (long) Math.min((double) shadowing, Math.max(ofStore, ofPrefixes));
    }

    /// Returns which share of a table's revisions after one horizon is not above a later one.
    private static double share(ManifestState.TableEntry entry, long earlier, long horizon) {
        long from = Math.max(entry.revisionMin(), earlier);
        long to = Math.min(entry.revisionMax(), horizon);
        return horizon <= earlier || to < from ? 0 : (to - from + 1.0) / (entry.revisionMax() - from + 1.0);
    }
}

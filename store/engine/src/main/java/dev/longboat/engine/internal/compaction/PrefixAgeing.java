package dev.longboat.engine.internal.compaction;

import dev.longboat.api.RetentionRule;
import dev.longboat.engine.internal.base.CommitClock;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.rows.PrefixTrim;
import dev.longboat.rows.TrimState;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/// Finds how far the rules for prefixes let their horizons move. Confined to the store-compaction
/// thread.
///
/// A client that compacts needs everything from the revision before the compacted one on, so the
/// horizons wait there. But an import compacts only once, and must not stop the rules for ever. So
/// they no longer wait when nobody has compacted for a day.
final class PrefixAgeing {
    private static final long PATIENCE_MILLIS = TimeUnit.DAYS.toMillis(1);

    private final AppliedState state;
    private final CommitClock clock;
    private final Map<Duration, RevisionAges> ages = new HashMap<>();

    private long compacted;

    /// The monotonic time until which the horizons wait for the next compaction.
    private long waitsUntilMillis;

    PrefixAgeing(AppliedState state, CommitClock clock) {
        this.state = state;
        this.clock = clock;
        this.compacted = state.trimState().compacted();
        boolean waits =
                compacted > 0 && state.trimState().prefixes().stream().allMatch(each -> each.horizon() < compacted);
        this.waitsUntilMillis = clock.monotonicMillis() + (waits ? PATIENCE_MILLIS : 0);
    }

    /// Returns the new horizon of each rule that has one. To be called about once a second.
    ///
    /// @param wall the time of the wall clock, if it is trusted
    Map<RetentionRule, Long> due(TableSet set, OptionalLong wall) throws IOException {
        TrimState trimState = state.trimState();
        if (trimState.compacted() != compacted) {
            compacted = trimState.compacted();
            waitsUntilMillis = clock.monotonicMillis() + PATIENCE_MILLIS;
        }
        long limit = clock.monotonicMillis() < waitsUntilMillis ? compacted - 1 : Long.MAX_VALUE;
        ages.keySet()
                .retainAll(trimState.rules().stream().map(RetentionRule::age).toList());
        Map<RetentionRule, Long> due = new LinkedHashMap<>();
        for (PrefixTrim each : trimState.prefixes()) {
            if (each.rule().orElse(null) instanceof RetentionRule rule) {
                RevisionAges marks = ages.computeIfAbsent(rule.age(), _ -> new RevisionAges(state, clock));
                long revision = Math.min(limit, marks.revisionAgo(rule.age(), set, wall));
                if (revision
                        > Math.max(1, Math.max(each.horizon(), state.reach().horizon()))) {
                    due.put(rule, revision);
                }
            }
        }
        return due;
    }
}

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
/// they no longer wait when nobody has compacted for a day. A store that limits its compacted
/// history expects such a client, and waits a shorter time for its first compaction.
public final class PrefixAgeing {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");
    private static final long PATIENCE_MILLIS = TimeUnit.DAYS.toMillis(1);

    /// Kubernetes first compacts ten minutes after its start.
    private static final long FIRST_PATIENCE_MILLIS = TimeUnit.MINUTES.toMillis(15);

    private final AppliedState state;
    private final CommitClock clock;
    private final Map<Duration, RevisionAges> ages = new HashMap<>();

    /// The stored beginning of the wait, and when it was first seen by the monotonic clock.
    private long sinceMillis;

    private long seenMillis;
    private boolean hasToldOfWait;

    PrefixAgeing(AppliedState state, CommitClock clock) {
        this.state = state;
        this.clock = clock;
        this.seenMillis = clock.monotonicMillis();
    }

    /// Returns the new horizon of each rule that has one. To be called about once a second.
    ///
    /// @param millis the time of the [AgeingClock]
    Map<RetentionRule, Long> due(TableSet set, long millis) throws IOException {
        OptionalLong wall = clock.provenMillis();
        TrimState trimState = state.trimState();
        long waitMillis = waitMillis(trimState, wall);
        long limit = waitMillis > 0 ? trimState.compacted() - 1 : Long.MAX_VALUE;
        ages.keySet()
                .retainAll(trimState.rules().stream().map(RetentionRule::age).toList());
        Map<RetentionRule, Long> due = new LinkedHashMap<>();
        for (PrefixTrim each : trimState.prefixes()) {
            if (each.rule().isPresent()) {
                RetentionRule rule = each.rule().orElseThrow();
                RevisionAges marks = ages.computeIfAbsent(rule.age(), _ -> new RevisionAges(state, clock));
                long aged = marks.revisionAgo(rule.age(), set, millis);
                long horizon =
                        Math.max(1, Math.max(each.horizon(), state.reach().horizon()));
                if (Math.min(limit, aged) > horizon) {
                    due.put(rule, Math.min(limit, aged));
                } else if (aged > horizon && wall.isPresent()) {
                    tellOfWait(rule, waitMillis);
                }
            }
        }
        return due;
    }

    /// Returns for how much longer the horizons wait for a compaction. The monotonic clock ends a
    /// wait whose beginning a wrong clock has put into the future.
    private long waitMillis(TrimState trimState, OptionalLong wall) {
        if (trimState.waitingSinceMillis() != sinceMillis) {
            sinceMillis = trimState.waitingSinceMillis();
            seenMillis = clock.monotonicMillis();
        }
        long waited = Math.max(clock.monotonicMillis() - seenMillis, wall.orElse(sinceMillis) - sinceMillis);
        return patienceMillis(trimState) - waited;
    }

    /// Returns for how long the horizons wait, from [TrimState#waitingSinceMillis] on.
    public static long patienceMillis(TrimState trimState) {
        if (trimState.compacted() > 0) {
            return PATIENCE_MILLIS;
        }
        return trimState.settings().compactedHistory().isPresent() ? FIRST_PATIENCE_MILLIS : 0;
    }

    private void tellOfWait(RetentionRule rule, long waitMillis) {
        if (!hasToldOfWait) {
            hasToldOfWait = true;
            LOGGER.log(
                    System.Logger.Level.INFO,
                    "the past of " + rule.prefix() + " stays longer than its rule says, because a client of etcd"
                            + " may need it: rules wait for the next Compact, for at most "
                            + Math.ceilDiv(waitMillis, TimeUnit.MINUTES.toMillis(1)) + " min");
        }
    }
}

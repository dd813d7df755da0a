package dev.longboat.calls;

import dev.longboat.proto.v1.ErrorReason;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Cuts off callers that stall, after `--patience-seconds`. About once a second it looks at
/// everything that is under way. If something waits for its caller and has the same position as at
/// the last look, it has stood still for that long. So a call needs neither a timer nor a look at
/// the clock.
///
/// The fuller the budget, the less time callers get, down to a tenth of the normal time, because
/// the room that idle callers hold is then needed. Writes of other callers do not shorten the time,
/// because a reader that stands still keeps none of them in memory.
///
/// It also ends calls whose rights have been taken away, and uploads when the store is full.
/// An answer that keeps room which the store needs has a tenth of the normal time to end,
/// however steadily it is read.
///
/// A caller that is cut off learns the reason as soon as it reads again, and other callers are not
/// affected. Confined to one thread.
public final class StallTimeout {
    private static final int LOOKS_MIN = 5;

    /// The least part of the normal time that a caller gets.
    private static final double SHARE_MIN = 0.1;

    /// The bytes on their way to a caller for which it gets one more look.
    private static final int BYTES_A_LOOK = 32 << 10;

    private final ByteBudget budget;
    private final int looksMax;
    private final long secondsMax;
    private Map<ActiveCall, Stand> standing = new HashMap<>();

    /// For each answer that is in the way of the store, how many looks in a row have found it so.
    private Map<ActiveCall, Integer> inTheWay = new HashMap<>();

    /// @param most how long a caller may stand still
    /// @param betweenLooks how often [#look()] is called
    public StallTimeout(ByteBudget budget, Duration most, Duration betweenLooks) {
        this.budget = budget;
        this.looksMax = Math.toIntExact(Math.max(1, most.dividedBy(betweenLooks)));
        this.secondsMax = most.toSeconds();
    }

    /// The position at which something was last seen. Immutable.
    ///
    /// @param looks how many later looks found it at the same position
    private record Stand(long position, int looks) {
        static Stand after(@Nullable Stand before, long position) {
            return before == null || before.position != position
                    ? new Stand(position, 0)
                    : new Stand(position, before.looks + 1);
        }
    }

    /// Looks at everything that is under way, and ends what has stood still for too long.
    public void look() {
        double share = Math.clamp((double) budget.bytesFree() / budget.bytesMax(), SHARE_MIN, 1);
        Map<ActiveCall, Stand> seen = new HashMap<>();
        Map<ActiveCall, Integer> seenInTheWay = new HashMap<>();
        for (ConnectionBudget connectionBudget : budget.connectionBudgets()) {
            AtomicReferenceArray<ActiveCall> begun = connectionBudget.begun();
            for (int i = 0; i < begun.length(); i++) {
                ActiveCall what = begun.getAcquire(i);
                long position = what == null ? ActiveCall.OVER : what.position();
                if (position == ActiveCall.OVER) {
                    continue;
                }
                Optional<Failure> reason = what.reasonToEnd();
                if (what.isInTheWay()) {
                    seenInTheWay.put(what, inTheWay.getOrDefault(what, 0) + 1);
                }
                if (reason.isPresent()) {
                    end(() -> what.cutOff(reason.get()));
                } else if (seenInTheWay.getOrDefault(what, 0) > looksInTheWayMax()) {
                    end(() -> what.giveWay(Failures.counted(tooSlow())));
                } else if (position >= 0) {
                    Stand now = Stand.after(standing.get(what), position);
                    if (isTooLong(what, now, share)) {
                        end(() -> what.cutOff(silent()));
                    } else {
                        seen.put(what, now);
                    }
                }
            }
        }
        standing = seen;
        inTheWay = seenInTheWay;
    }

    private double looksInTheWayMax() {
        return Math.max(LOOKS_MIN, looksMax * SHARE_MIN);
    }

    private boolean isTooLong(ActiveCall what, Stand now, double share) {
        int looksMin = Math.min(LOOKS_MIN, looksMax);
        double looks = (looksMax + (double) what.bytesLeaving() / BYTES_A_LOOK) * share;
        return now.looks() >= Math.max(looksMin, looks);
    }

    /// Ends one call. If this fails, the others are still looked at.
    private static void end(Runnable ending) {
        try {
            ending.run();
        } catch (RuntimeException e) {
            var _ = Failures.incident(e);
        }
    }

    private Failure tooSlow() {
        return Failure.of(
                ErrorReason.CALLER_SILENT,
                "the store needs the disk space of the files that this answer kept while it was being read",
                "seconds_max",
                Math.round(secondsMax * looksInTheWayMax() / looksMax));
    }

    private Failure silent() {
        return Failure.of(
                ErrorReason.CALLER_SILENT,
                "the caller sent no more of a request, or read no more of an answer, for too long",
                "seconds_max",
                secondsMax);
    }
}

package dev.longboat.engine.internal.compaction;

import dev.longboat.engine.internal.base.CommitClock;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.TimeIndex;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/// Finds the revision that was the newest some time ago, and never a later one.
///
/// After the store has been opened, ages are measured by the monotonic clock alone: from time to
/// time, a [Mark] records which revision is the newest. For an older revision, three times are
/// added: its age when the store was closed, which the commit times tell, the time for which the
/// store was closed, and the time for which it has been open. Only the wall clock knows how long
/// the store was closed, so that time counts as zero until the wall clock has been steady for a
/// minute. If the last commit lies ahead of the wall clock, a wrong clock has stamped it, and no
/// revision counts as older for that reason.
///
/// Confined to the store-compaction thread.
final class RevisionAges {
    private static final long MARK_MILLIS_MIN = 1000;

    /// A longer pause before the opening is more probably a wrong clock, and does not count.
    private static final Duration PAUSE_MAX = Duration.ofDays(180);

    /// The most marks that are kept for one age. A version that was replaced between two marks is
    /// kept until the second one is old enough.
    private static final int MARKS_MAX = 1024;

    private final AppliedState state;
    private final CommitClock clock;

    private final long opened;
    private final long revisionOpened;
    private final long lastCommitTime;

    /// The time at which the store was opened, on the scale of the commit times before it. It is
    /// empty while this time is not known.
    private OptionalLong commitTimeOpened = OptionalLong.empty();

    private final Deque<Mark> marks = new ArrayDeque<>();

    /// The revision of the last mark that was older than the age; 0 while there is none.
    private long outlived;

    /// The age to which [#outlived] belongs, in milliseconds.
    private long markedAge;

    /// The revision that was the newest at a moment, which is given in milliseconds of the
    /// monotonic clock.
    private record Mark(long at, long revision) {}

    RevisionAges(AppliedState state, CommitClock clock) {
        this.state = state;
        this.clock = clock;
        this.opened = clock.monotonicMillis();
        this.revisionOpened = state.revision();
        this.lastCommitTime = state.commitTime();
    }

    /// Returns the revision that was the newest this long ago; 0 if none is known. To be called
    /// about once a second, with an age that seldom changes.
    ///
    /// @param set the newest table set
    /// @param wall the time of the wall clock, if it is trusted
    long revisionAgo(Duration span, TableSet set, OptionalLong wall) throws IOException {
        long now = clock.monotonicMillis();
        long age = TimeUnit.MILLISECONDS.convert(span);
        if (age != markedAge) {
            outlived = 0;
            markedAge = age;
        }
        mark(now, age);
        return outlived > 0 ? outlived : beforeOpening(set, wall, now - opened - age);
    }

    private void mark(long now, long age) {
        if (marks.isEmpty() || now - marks.getLast().at() >= Math.max(MARK_MILLIS_MIN, age / MARKS_MAX)) {
            marks.add(new Mark(now, state.revision()));
        }
        while (!marks.isEmpty() && marks.getFirst().at() <= now - age) {
            outlived = marks.removeFirst().revision();
        }
    }

    /// Returns the revision that was the newest one at a moment before the opening.
    ///
    /// @param wall the time of the wall clock, if it is trusted
    /// @param sinceOpening the moment in milliseconds after the opening, so it is negative
    private long beforeOpening(TableSet set, OptionalLong wall, long sinceOpening) throws IOException {
        long then = wall.orElse(clock.millis()) - (clock.monotonicMillis() - opened);
        if (commitTimeOpened.isEmpty() && wall.isPresent() && then > lastCommitTime) {
            commitTimeOpened = OptionalLong.of(plausible(then));
        }
        long believed = commitTimeOpened.orElse(Math.min(lastCommitTime, then));
        long moment =
                (state.corrections().hasAnyAfter(revisionOpened) ? Math.min(believed, then) : believed) + sinceOpening;
        try {
            long found = UnreadableException.unlessDamaged(
                    () -> TimeIndex.revisionBefore(set, state, moment, state.revision()));
            // What was written under a wrong clock counts as no older than the correction.
            return state.corrections().isAt(found + 1) ? 0 : Math.min(revisionOpened, found);
        } catch (UnreadableException _) {
            return 0; // These revisions go when the store has been open for the whole age.
        }
    }

    private long plausible(long openedMillis) {
        Duration pause = Duration.ofMillis(openedMillis - lastCommitTime);
        if (lastCommitTime == 0 || pause.compareTo(PAUSE_MAX) <= 0) {
            return openedMillis;
        }
        System.getLogger("dev.longboat.engine")
                .log(
                        System.Logger.Level.WARNING,
                        "by the clock, the last commit before this start is " + pause.toDays()
                                + " days old. The clock may be wrong, so these days do not count for the age of the history");
        return lastCommitTime;
    }
}

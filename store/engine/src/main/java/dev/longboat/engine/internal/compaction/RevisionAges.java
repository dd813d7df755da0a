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
import java.util.concurrent.TimeUnit;

/// Finds the revision that was the newest some time ago, and never a later one.
///
/// After the store has been opened, ages are measured by the monotonic clock alone: from time to
/// time, a [Mark] records which revision is the newest. The age of an older revision is the span
/// from its commit time to the time of the [AgeingClock].
///
/// Confined to the store-compaction thread.
final class RevisionAges {
    private static final long MARK_MILLIS_MIN = 1000;

    /// The most marks that are kept for one age. A version that was replaced between two marks is
    /// kept until the second one is old enough.
    private static final int MARKS_MAX = 1024;

    private final AppliedState state;
    private final CommitClock clock;

    private final long revisionOpened;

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
        this.revisionOpened = state.revision();
    }

    /// Returns the revision that was the newest this long ago; 0 if none is known. To be called
    /// about once a second, with an age that seldom changes.
    ///
    /// @param set the newest table set
    /// @param millis the time of the [AgeingClock]
    long revisionAgo(Duration span, TableSet set, long millis) throws IOException {
        long now = clock.monotonicMillis();
        long age = TimeUnit.MILLISECONDS.convert(span);
        if (age != markedAge) {
            outlived = 0;
            markedAge = age;
        }
        mark(now, age);
        return outlived > 0 ? outlived : beforeOpening(set, millis - age);
    }

    private void mark(long now, long age) {
        if (marks.isEmpty() || now - marks.getLast().at() >= Math.max(MARK_MILLIS_MIN, age / MARKS_MAX)) {
            marks.add(new Mark(now, state.revision()));
        }
        while (!marks.isEmpty() && marks.getFirst().at() <= now - age) {
            outlived = marks.removeFirst().revision();
        }
    }

    /// Returns the revision that was the newest at a commit time, but none from after the opening.
    private long beforeOpening(TableSet set, long moment) throws IOException {
        try {
            long found = UnreadableException.unlessDamaged(
                    () -> TimeIndex.revisionBefore(set, state, moment, state.revision()));
            // What was written under a wrong clock counts as no older than the correction.
            return state.corrections().isAt(found + 1) ? 0 : Math.min(revisionOpened, found);
        } catch (UnreadableException _) {
            return 0; // These revisions go when the store has been open for the whole age.
        }
    }
}

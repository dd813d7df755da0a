package dev.longboat.engine.internal.commit;

import dev.longboat.engine.internal.base.CommitClock;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.WrongStamps;
import dev.longboat.engine.internal.read.ClockCheck;
import dev.longboat.engine.internal.txn.LeaseUpkeep;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Stores [WrongStamps] when it finds the commit time ahead of the clock. But the clock may be the
/// wrong one, and the times of good commits would then be refused for ever. So a record is
/// withdrawn if the clock soon jumps ahead, and none is made for a clock that is months behind.
///
/// Confined to the opening thread, and then to the store-compaction thread.
public final class ClockMonitor {
    /// Stamps that are further ahead will still be so at a later look, and need no record yet.
    private static final long AHEAD_MILLIS_MAX = TimeUnit.DAYS.toMillis(60);

    /// A later jump is more probably the end of a sleep than the setting of the clock.
    private static final long WITHDRAWAL_MILLIS = TimeUnit.HOURS.toMillis(1);

    /// A leader whose own clock is wrong hands over sooner.
    private static final long LEADING_MILLIS_MIN = TimeUnit.SECONDS.toMillis(20);

    private final AppliedState state;
    private final CommitClock clock;
    private final Writer writer;
    private final Replicator replicator;
    private final long delayMillis;
    private Optional<Finding> finding = Optional.empty();
    private CompletableFuture<Boolean> isStored = CompletableFuture.completedFuture(false);

    private record Finding(WrongStamps stamps, long commitTime, long monotonicMillis) {}

    public ClockMonitor(AppliedState state, CommitClock clock, Writer writer, Replicator replicator) {
        this.state = state;
        this.clock = clock;
        this.writer = writer;
        this.replicator = replicator;
        this.delayMillis = replicator instanceof SoloReplicator ? 0 : LEADING_MILLIS_MIN;
    }

    /// Looks at the clock. To be called at the opening, and then about once a second. A write that
    /// fails, as on a full disk, is tried again by the next step.
    public void step() {
        if (!isStored.isDone()) {
            return;
        }
        if (replicator.term().isEmpty()) {
            begin(Optional.empty());
            return;
        }
        long revision = state.revision();
        long commitTime = state.commitTime();
        long now = Math.max(clock.millis(), clock.wallMillis());
        long ahead = commitTime - now;
        boolean isKnown = finding.filter(it -> it.commitTime() == commitTime).isPresent();
        if (ahead > ClockCheck.TOLERANCE_MILLIS && ahead <= AHEAD_MILLIS_MAX && !isKnown) {
            begin(Optional.of(new Finding(new WrongStamps(revision, now), commitTime, clock.monotonicMillis())));
        }
        finding.ifPresent(found -> follow(found, now));
    }

    private void begin(Optional<Finding> next) {
        finding = next;
        isStored = CompletableFuture.completedFuture(false);
    }

    private void follow(Finding found, long now) {
        long age = clock.monotonicMillis() - found.monotonicMillis();
        boolean holds = age > WITHDRAWAL_MILLIS || now - age < found.commitTime() - ClockCheck.TOLERANCE_MILLIS;
        if (holds != isStored.join() && age >= delayMillis) {
            isStored = Proposal.Upkeep.propose(new LeaseUpkeep.Task.SaveWrongStamps(found.stamps(), holds), writer)
                    .handle((_, failure) -> failure == null ? holds : !holds);
        } else if (!holds) {
            begin(Optional.empty());
        }
    }
}

package dev.longboat.engine.internal.txn;

import dev.longboat.api.Lease;
import dev.longboat.api.internal.HeldKeys;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import dev.longboat.engine.internal.lsm.WrongStamps;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.rows.DeadlineRows;
import dev.longboat.rows.Effect;
import dev.longboat.rows.LeaseRows;
import dev.longboat.rows.Moment;
import java.io.IOException;
import java.util.Optional;

/// Works out the changes to leases that belong to no transaction. They touch no key, so they take
/// no revision, and no watch hears of them. Confined to the store-journal thread.
public final class LeaseUpkeep {
    /// More than the effects of any task take in an entry.
    static final int TASK_BYTES_MAX = 512;

    /// What is to be done. Immutable.
    public sealed interface Task {
        /// Stores the `Uptime`.
        record SaveUptime() implements Task {}

        /// Stores the deadline of a long or an expiring lease that has been renewed.
        record SaveRenewal(Lease lease) implements Task {}

        /// Ends a lease that was made for a key's time to live, if it holds no key.
        record EndIfEmpty(Lease lease) implements Task {}

        /// Stores or withdraws a record of the `ClockMonitor`, which takes no revision either.
        record SaveWrongStamps(WrongStamps stamps, boolean holds) implements Task {}
    }

    private final ProposalView view;
    private final InFlight inFlight;
    private final SpaceGuard space;
    private final Moment at;

    LeaseUpkeep(ProposalView view, SpaceGuard space) {
        this.view = view;
        this.inFlight = view.inFlight();
        this.space = space;
        this.at = new Moment(inFlight.baseRevision(), 0, 0, inFlight.commitTime(), 0, 0);
    }

    /// Whether a task must wait for the next entry. Keys can only be searched in the applied state.
    boolean mustWait(Task task) {
        return task instanceof Task.EndIfEmpty && !inFlight.transactions().isEmpty();
    }

    /// Adds the effects of a task to what is in flight.
    ///
    /// @return false when the task has done a part of its work, and must be run again
    /// @throws dev.longboat.api.StoreException when there is no room for the effects
    boolean run(Task task) throws IOException {
        long bytes = inFlight.effectBytesMax() + TASK_BYTES_MAX;
        // A holder needs its renewal even while the store is full. The rest can wait.
        (task instanceof Task.SaveRenewal ? space.refusalOfRemovals(bytes) : space.refusalOfDeletes(bytes))
                .ifPresent(refusal -> {
                    throw refusal;
                });
        switch (task) {
            case Task.SaveUptime _ -> saveUptime();
            case Task.SaveWrongStamps(WrongStamps stamps, boolean holds) ->
                inFlight.addOwn(stamps.effect(holds, inFlight.index(), at), Features.CLOCK_CORRECTIONS);
            case Task.SaveRenewal(Lease lease) -> saveRenewal(lease);
            case Task.EndIfEmpty(Lease lease) -> {
                return endIfEmpty(lease);
            }
        }
        return true;
    }

    private void saveUptime() {
        inFlight.addOwn(inFlight.times(at));
    }

    /// A deadline in real time is exact. Any other is later than it must be, so that the next
    /// renewals need no write.
    private void saveRenewal(Lease lease) {
        if (exists(lease)) {
            long deadline = inFlight.uptimeMillis() + lease.ttl().toMillis() + inFlight.slackMillis();
            if (view.expires(lease.id())) {
                deadline = inFlight.realMillis() + lease.ttl().toMillis();
                inFlight.deadlines().put(lease.id(), deadline);
            }
            inFlight.addOwn(DeadlineRows.deadline(lease.id(), deadline, inFlight.index(), at));
            saveUptime();
        }
    }

    private boolean endIfEmpty(Lease lease) throws IOException {
        if (!exists(lease)) {
            return true;
        }
        view.budget().begin(TransactionBudget.Limit.WHOLE);
        try {
            HeldKeys held = view.heldKeys(lease, 1, Long.MAX_VALUE);
            if (held.keys().isEmpty() && !held.more()) {
                view.leaving(lease).ifPresent(former -> inFlight.addOwn(former.stored(at)));
                end(lease.id());
            }
            return !held.keys().isEmpty() || !held.more();
        } finally {
            view.budget().end();
        }
    }

    private void end(long lease) {
        Effect effect = LeaseRows.ended(lease, at);
        view.revocations().forget(lease);
        inFlight.addOwn(effect);
        inFlight.end(lease);
    }

    private boolean exists(Lease lease) {
        return view.lease(lease.id()).equals(Optional.of(lease));
    }
}

package dev.longboat.engine.internal.commit;

import dev.longboat.api.StoreException;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import dev.longboat.engine.internal.shared.Caller;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Everything that waits for the store-journal thread, in queues: the store's own housekeeping,
/// callers' transactions, pieces of callers' large values, and two slow queues. A normal step takes
/// from all but the slow queues, and the first two take turns at being first. So a merge does not
/// wait until callers have nothing more to write, callers do not wait for the end of a merge, and a
/// small write does not wait for a large one.
///
/// While slight transactions come, a step that has become costly takes no others. It passes over
/// their callers, who are first in the next steps. So a put does not wait for a turn of everybody
/// who writes some hundred keys at a time.
///
/// A transaction that turns out to cost more than [TransactionBudget.Limit#SHORT] allows moves to a
/// slow queue, and waits for a step that takes only from that queue. After such a step, the queue
/// pauses for three times as long. So it takes a quarter of the time, however many wait in it. When
/// nothing waits for a normal step, it need not pause. There are two slow queues so that a
/// transaction which is a little too costly does not wait behind all those that cost the most.
///
/// The order between pieces and transactions does not matter, because the transaction that puts a
/// large value is only proposed when its pieces have been answered.
///
/// Confined to the store-journal thread.
public final class CommitQueue {
    private static final int RESTS = 3;

    /// How soon it is asked again whether callers must wait.
    private static final long STALL_MILLIS = 2;

    /// The longest pause of a slow queue, however long its last step took.
    private static final long REST_NANOS_MAX = 1_000_000_000;

    /// For how long after a slight transaction the steps are kept short for the next one.
    private static final long HEED_NANOS = 1_000_000_000;

    /// A time that is longer than any step takes.
    private static final long LONG_AGO_NANOS = 1L << 50;

    private final Clock clock;
    private final Map<Caller, FairQueue.Flow> flows = new HashMap<>();
    private final FairQueue own = new FairQueue(TransactionBudget.Limit.WHOLE, new HashMap<>());
    private final FairQueue transactions = new FairQueue(TransactionBudget.Limit.SHORT, flows);
    private final FairQueue passedOver = new FairQueue(TransactionBudget.Limit.SHORT, flows);
    private final FairQueue pieces = new FairQueue(TransactionBudget.Limit.WHOLE, new HashMap<>());
    private final SlowQueue mediumOnes = new SlowQueue(new FairQueue(TransactionBudget.Limit.MEDIUM, flows));
    private final SlowQueue longOnes = new SlowQueue(new FairQueue(TransactionBudget.Limit.WHOLE, flows));

    private final List<FairQueue> all =
            List.of(own, passedOver, transactions, mediumOnes.queue, longOnes.queue, pieces);
    private final List<FairQueue> ownFirst = List.of(own, passedOver, transactions, pieces);
    private final List<FairQueue> ownLater = List.of(passedOver, transactions, own, pieces);

    private boolean ownTurn;

    /// Whether only the store's own proposals are taken.
    private boolean isStalled;

    /// The slow queue of the current step, or of the last one; null if that is a normal step.
    private @Nullable SlowQueue slowTurn;

    private long begunNanos;

    /// Whether the current step has taken a proposal.
    private boolean hasServed;

    /// Whether a transaction has yielded its turn in the current step, or in the last one.
    private boolean hasYielded;

    /// When a normal step last took a proposal.
    private long othersNanos;

    /// When the last step began that took a slight transaction of a caller.
    private long slightNanos;

    public CommitQueue(Clock clock) {
        this.clock = clock;
        long now = clock.monotonicNanos();
        this.othersNanos = now - LONG_AGO_NANOS;
        this.slightNanos = othersNanos;
        mediumOnes.restNanos = now;
        longOnes.restNanos = now;
    }

    /// A queue that has steps of its own. Confined to the store-journal thread.
    private static final class SlowQueue {
        private final FairQueue queue;

        /// The time until which it pauses.
        private long restNanos;

        SlowQueue(FairQueue queue) {
            this.queue = queue;
        }
    }

    /// Adds a caller's proposal.
    public void add(Proposal proposal) {
        (proposal instanceof Proposal.Staged ? pieces : transactions).add(proposal);
    }

    /// Adds a proposal of the store's own housekeeping.
    public void addOwn(Proposal proposal) {
        own.add(proposal);
    }

    public boolean isEmpty() {
        return nextSlow().queue.isEmpty() && othersAreEmpty();
    }

    /// Sets whether the proposals of callers wait, because space is being freed for them.
    public void stall(boolean isSo) {
        isStalled = isSo;
    }

    /// Whether a step may begin.
    public boolean hasWork() {
        return isStalled ? !own.isEmpty() : !isEmpty();
    }

    public boolean has(FairQueue queue) {
        return all.contains(queue);
    }

    private boolean othersAreEmpty() {
        return own.isEmpty() && passedOver.isEmpty() && transactions.isEmpty() && pieces.isEmpty();
    }

    /// How much `WriteBudget` all waiting proposals take.
    public long bytes() {
        long bytes = 0;
        for (FairQueue queue : all) {
            bytes += queue.bytes();
        }
        return bytes;
    }

    /// Returns the slow queue with work whose pause ends first, or an empty one if neither has any.
    private SlowQueue nextSlow() {
        boolean isLongFirst = !longOnes.queue.isEmpty() && longOnes.restNanos - mediumOnes.restNanos < 0;
        return isLongFirst || mediumOnes.queue.isEmpty() ? longOnes : mediumOnes;
    }

    /// How many milliseconds there is nothing to do, because only slow queues have work and they
    /// pause, or because callers are stalled.
    public long millisToRest() {
        if (isStalled) {
            return own.isEmpty() ? STALL_MILLIS : 0;
        }
        return othersAreEmpty() ? Math.max(0, (nextSlow().restNanos - clock.monotonicNanos()) / 1_000_000) : 0;
    }

    /// Begins a step.
    ///
    /// @return the queues from which the step takes proposals, in this order
    public List<FairQueue> begin() {
        begunNanos = clock.monotonicNanos();
        hasServed = false;
        hasYielded = false;
        if (isStalled) {
            slowTurn = null;
            return List.of(own);
        }
        SlowQueue next = nextSlow();
        boolean isDue = slowTurn == null && !next.queue.isEmpty() && begunNanos - next.restNanos >= 0;
        if (isDue || othersAreEmpty()) {
            slowTurn = next;
            return List.of(next.queue);
        }
        slowTurn = null;
        ownTurn = !ownTurn;
        return ownTurn ? ownFirst : ownLater;
    }

    /// Ends the step. If it was for a slow queue, decides how long that pauses.
    public void end() {
        long now = clock.monotonicNanos();
        if (slowTurn != null) {
            long rest = Math.min(RESTS * (now - begunNanos), REST_NANOS_MAX);
            slowTurn.restNanos = begunNanos - othersNanos < rest ? now + rest : now;
        } else if (hasServed) {
            othersNanos = now;
        }
    }

    /// Returns what the first transaction of a queue of this step may cost; empty if the queue must
    /// wait for the next step.
    ///
    /// @param isCostly whether the step has cost more than one short transaction may
    public Optional<TransactionBudget.Limit> limit(FairQueue queue, boolean isCostly) {
        boolean isOnlySlight = isCostly && begunNanos - slightNanos < HEED_NANOS;
        if (isOnlySlight && queue == passedOver) {
            return Optional.empty();
        }
        return Optional.of(isOnlySlight && queue == transactions ? TransactionBudget.Limit.SLIGHT : queue.limit());
    }

    /// Notes which limit was enough for a transaction of this step.
    public void note(FairQueue queue, TransactionBudget.Limit needed) {
        if (queue == transactions && needed == TransactionBudget.Limit.SLIGHT) {
            slightNanos = begunNanos;
        }
    }

    /// Removes the first proposal of a queue of this step. The calling code must see to its answer.
    public Proposal remove(FairQueue queue) {
        hasServed = true;
        return queue.remove(queue == own || queue == pieces ? queue : transactions);
    }

    /// Moves the caller of a queue's first transaction to the queue with the limit that it needs.
    public void putOff(FairQueue queue, TransactionBudget.Limit needed) {
        queue.passTo(
                switch (needed) {
                    case SLIGHT, SHORT -> passedOver;
                    case MEDIUM -> mediumOnes.queue;
                    case WHOLE -> longOnes.queue;
                });
    }

    /// Lets the first transaction of a queue go on in a later step.
    ///
    /// @return whether it has left the queue, so that this step can take more from there
    boolean yieldTurn(FairQueue queue) {
        hasYielded = true;
        boolean leaves = queue == transactions;
        queue.yieldTo(leaves ? passedOver : queue);
        return leaves;
    }

    /// Whether a transaction has yielded its turn in the last step.
    public boolean hasYielded() {
        return hasYielded;
    }

    /// Puts all proposals of this step back, so that it can be tried again. A caller who was passed
    /// over may have had a second turn among the others, so the last queue begins.
    public void putBack() {
        all.reversed().forEach(FairQueue::putBack);
    }

    public void fail(StoreException e) {
        for (FairQueue queue : all) {
            while (!queue.isEmpty()) {
                queue.remove(queue).fail(e);
            }
        }
    }
}

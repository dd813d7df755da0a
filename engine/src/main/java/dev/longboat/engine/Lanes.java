package dev.longboat.engine;

import dev.longboat.api.StoreException;
import dev.longboat.disk.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Everything that waits for the store-journal thread, in four lanes: the store's own housekeeping,
/// callers' transactions, long transactions, and pieces of callers' large values. A normal step
/// takes from all lanes but that of the long transactions, and the first two take turns at being
/// first. So a merge does not wait until callers have nothing more to write, callers do not wait
/// for the end of a merge, and a small write does not wait for a large one.
///
/// A transaction is long when it turns out to cost more than [Allowance.Limit#SHORT] allows. It
/// then waits for a step that takes only long transactions. After such a step, the other lanes have
/// the thread for three times as long. So long transactions take a quarter of the time, however
/// many there are. When nothing else waits, they need not pause.
///
/// The order between pieces and transactions does not matter, because the transaction that puts a
/// large value is only proposed when its pieces have been answered.
///
/// Confined to the store-journal thread.
final class Lanes {
    private static final int RESTS = 3;

    /// The longest pause of the long transactions, however long their last step took.
    private static final long REST_NANOS_MAX = 1_000_000_000;

    /// A time that is longer than any step takes.
    private static final long LONG_AGO_NANOS = 1L << 50;

    private final Clock clock;
    private final Map<Caller, Lane.Queue> queues = new HashMap<>();
    private final Lane own = new Lane(Allowance.Limit.WHOLE, new HashMap<>());
    private final Lane transactions = new Lane(Allowance.Limit.SHORT, queues);
    private final Lane longOnes = new Lane(Allowance.Limit.WHOLE, queues);
    private final Lane pieces = new Lane(Allowance.Limit.WHOLE, new HashMap<>());

    private final List<Lane> all = List.of(own, transactions, longOnes, pieces);
    private final List<Lane> ownFirst = List.of(own, transactions, pieces);
    private final List<Lane> ownLater = List.of(transactions, own, pieces);
    private final List<Lane> longAlone = List.of(longOnes);

    private boolean ownTurn;

    /// Whether the current step, or the last one, is for long transactions.
    private boolean longTurn;

    private long begunNanos;

    /// Whether the current step has taken a proposal.
    private boolean hasServed;

    /// When a step last took a proposal from another lane than that of the long transactions.
    private long othersNanos;

    /// The time until which the long transactions pause.
    private long restNanos;

    Lanes(Clock clock) {
        this.clock = clock;
        this.restNanos = clock.monotonicNanos();
        this.othersNanos = restNanos - LONG_AGO_NANOS;
    }

    /// Adds a caller's proposal.
    void add(Proposal proposal) {
        (proposal instanceof Proposal.Ahead ? pieces : transactions).add(proposal);
    }

    /// Adds a proposal of the store's own housekeeping.
    void addOwn(Proposal proposal) {
        own.add(proposal);
    }

    boolean isEmpty() {
        return longOnes.isEmpty() && othersAreEmpty();
    }

    /// Whether a lane is one of these.
    boolean has(Lane lane) {
        return all.contains(lane);
    }

    private boolean othersAreEmpty() {
        return own.isEmpty() && transactions.isEmpty() && pieces.isEmpty();
    }

    /// How much [Room] all waiting proposals take.
    long bytes() {
        return all.stream().mapToLong(Lane::bytes).sum();
    }

    /// How many milliseconds there is nothing to do, because only long transactions wait and they
    /// pause.
    long millisToRest() {
        return othersAreEmpty() ? Math.max(0, (restNanos - clock.monotonicNanos()) / 1_000_000) : 0;
    }

    /// Begins a step.
    ///
    /// @return the lanes from which the step takes proposals, in this order
    List<Lane> begin() {
        begunNanos = clock.monotonicNanos();
        hasServed = false;
        boolean isDue = !longTurn && !longOnes.isEmpty() && begunNanos - restNanos >= 0;
        longTurn = isDue || othersAreEmpty();
        if (longTurn) {
            return longAlone;
        }
        ownTurn = !ownTurn;
        return ownTurn ? ownFirst : ownLater;
    }

    /// Ends the step, and decides how long the long transactions pause.
    void end() {
        long now = clock.monotonicNanos();
        if (longTurn) {
            long rest = Math.min(RESTS * (now - begunNanos), REST_NANOS_MAX);
            restNanos = begunNanos - othersNanos < rest ? now + rest : now;
        } else if (hasServed) {
            othersNanos = now;
        }
    }

    /// Removes the first proposal of a lane of this step. The calling code must see to its answer.
    Proposal remove(Lane lane) {
        hasServed = true;
        return lane.remove(lane == longOnes ? transactions : lane);
    }

    /// Moves the caller of a lane's first transaction to the lane of the long transactions.
    void putOff(Lane lane) {
        lane.passTo(longOnes);
    }

    /// Fails every waiting proposal.
    void fail(StoreException e) {
        for (Lane lane : all) {
            while (!lane.isEmpty()) {
                lane.remove(lane).fail(e);
            }
        }
    }
}

package dev.longboat.engine.internal.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.Commit;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.Slip;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The errands of a `Replica`'s callers that wait for a leader. Those of one caller keep their
/// order, and callers take turns: a new errand has the turn after the last one of its caller, and
/// after the last one that has ended. Renewals of leases wait apart, so that they can overtake
/// all others.
///
/// Safe for concurrent use by those who ask; the public methods belong to the store-journal thread.
public final class Errands {
    private static final Comparator<Errand> IN_TURN =
            Comparator.<Errand>comparingLong(errand -> errand.turn).thenComparingLong(errand -> errand.number);

    private final ReplicaHost host;
    private final ReplicaWriter writer;
    private final Clock clock;
    final ClientSlips clientSlips =
            new ClientSlips(ClientSlips.shareOf(Runtime.getRuntime().maxMemory()));
    final WriteFence fence;
    final LastBatch lastBatch;

    @GuardedBy("this")
    private final Queue<Errand> waiting = new PriorityQueue<>(IN_TURN);

    @GuardedBy("this")
    private final Queue<Errand> renewals = new PriorityQueue<>(IN_TURN);

    /// The turn of each caller's last errand, until that has ended.
    @GuardedBy("this")
    private final Map<Caller, Long> lastTurns = new HashMap<>();

    /// The highest turn of an errand that has ended.
    @GuardedBy("this")
    private long endedTurn;

    @GuardedBy("this")
    private long count;

    @GuardedBy("this")
    private boolean closed;

    /// The seat at the leader's desk of each caller that has had one. Only store-journal uses it.
    private final Map<Caller, Byte> seats = new WeakHashMap<>();

    private byte nextSeat;

    /// Null until the store is open.
    private volatile @Nullable StoreCore store;

    Errands(ReplicaHost host, ReplicaWriter writer, Clock clock) {
        this.host = host;
        this.writer = writer;
        this.clock = clock;
        this.fence = new WriteFence(writer, clientSlips);
        this.lastBatch = new LastBatch(clock);
    }

    public void attach(StoreCore open) {
        store = open;
        clientSlips.startAt(open.parts().state().revision());
    }

    /// Learns what an entry says about the outcome of writes. To be called for each one in turn,
    /// when it has been applied.
    ///
    /// @param slips all of its slips; empty if they are not known
    public void noteApplied(ReplicaEntry entry, Optional<List<Slip>> slips) {
        clientSlips.applied(entry.term(), store().state().revision(), slips);
        lastBatch.applied(entry);
    }

    /// Answers or puts back the errands that were under way here when this node lost the lead, if
    /// their outcome is known by now. After this time it is told as unknown.
    public void settleLastBatch(long patienceMillis) {
        lastBatch.settle(TimeUnit.MILLISECONDS.toNanos(patienceMillis));
    }

    OpenStore store() {
        return Objects.requireNonNull(store).parts();
    }

    /// Has the leader do something, whichever node that is.
    ///
    /// @param done is completed on the store-journal thread or on that of a [Request.Work], and is
    ///     returned
    <T> CompletableFuture<T> ask(Request<T> request, Caller caller, CompletableFuture<T> done) {
        Errand errand = next(caller, clock.monotonicNanos(), new Errand.Asked<>(request, done));
        var _ = done.whenComplete((_, _) -> noteEnd(errand));
        add(errand);
        return done;
    }

    private synchronized Errand next(Caller caller, long cameNanos, Errand.Asked<?> asked) {
        long turn = Math.max(endedTurn, lastTurns.getOrDefault(caller, 0L)) + 1;
        lastTurns.put(caller, turn);
        return new Errand(this, turn, count++, cameNanos, caller, asked);
    }

    private synchronized void noteEnd(Errand errand) {
        endedTurn = Math.max(endedTurn, errand.turn);
        lastTurns.remove(errand.caller(), errand.turn);
    }

    void add(Errand errand) {
        if (offer(errand)) {
            host.wake();
        } else {
            errand.fail(new StoreClosedException("the store is closed"));
        }
    }

    private synchronized boolean offer(Errand errand) {
        return !closed && (errand.isRenewal() ? renewals : waiting).add(errand);
    }

    public synchronized boolean isEmpty() {
        return waiting.isEmpty() && renewals.isEmpty();
    }

    /// Takes the errand whose turn it is. Renewals are left to [#takeRenewal()].
    public synchronized Optional<Errand> take() {
        return Optional.ofNullable(waiting.poll());
    }

    /// Takes the renewal whose turn it is.
    public synchronized Optional<Errand> takeRenewal() {
        return Optional.ofNullable(renewals.poll());
    }

    /// Takes all errands, in order.
    public List<Errand> takeAll() {
        return takeIf(_ -> true);
    }

    /// Refuses the errands that have waited at least this long, as not done.
    public void refuseAfter(long millis) {
        long cameNanos = clock.monotonicNanos() - TimeUnit.MILLISECONDS.toNanos(millis);
        takeIf(errand -> errand.cameNanos - cameNanos <= 0)
                .forEach(errand -> errand.fail(NotLeadingException.before()));
    }

    /// Refuses the errands with large values, because the disk is full.
    public void refuseLargeValues() {
        takeIf(Errand::hasLargeValue)
                .forEach(errand -> errand.fail(store().space().refusal().orElseGet(NotLeadingException::before)));
    }

    private synchronized List<Errand> takeIf(Predicate<Errand> isDue) {
        List<Errand> due = new ArrayList<>();
        renewals.removeIf(errand -> isDue.test(errand) && due.add(errand));
        waiting.removeIf(errand -> isDue.test(errand) && due.add(errand));
        due.sort(IN_TURN);
        return due;
    }

    /// Returns the seat of a caller. Callers take the 256 seats in turn, and those who share one
    /// are one caller to the leader.
    byte seatOf(Caller caller) {
        return seats.computeIfAbsent(caller, _ -> nextSeat++);
    }

    /// Carries out a request on this node. Unless the node leads, the future fails with a
    /// [NotLeadingException].
    ///
    /// @param slips is called for a transaction when its entry has been made
    @SuppressWarnings("unchecked") // Each of these kinds has one type of result.
    <T> CompletableFuture<T> carryOut(Request<T> request, Caller caller, Function<Commit, List<Slip>> slips) {
        StoreCore here = Objects.requireNonNull(store);
        return switch (request) {
            case Request.Transact transact -> (CompletableFuture<T>) transact(transact, caller, slips);
            case Request.Batched change -> {
                CompletableFuture<Void> done = new CompletableFuture<>();
                writer.proposeHere(change.proposal(caller, done));
                yield (CompletableFuture<T>) done;
            }
            case Request.FromMemory<T> question -> writer.confirmLead().thenCompose(_ -> question.answer(here.parts()));
            case Request.Work<T> work -> writer.confirmLead().thenApplyAsync(_ -> work.run(here), host::runApart);
        };
    }

    private CompletableFuture<Commit> transact(
            Request.Transact request, Caller caller, Function<Commit, List<Slip>> slips) {
        Transaction transaction = request.transaction();
        if (request.id().isEmpty()) {
            return propose(transaction, caller, slips);
        }
        WriteId id = request.id().get();
        Function<Commit, List<Slip>> withClientSlip = commit -> {
            List<Slip> all = new ArrayList<>(slips.apply(commit));
            all.add(ClientSlips.slip(id, transaction.author(), commit));
            return all;
        };
        return fence.admit(
                id,
                transaction.author(),
                store().state().revision(),
                () -> propose(transaction, caller, withClientSlip));
    }

    private CompletableFuture<Commit> propose(
            Transaction transaction, Caller caller, Function<Commit, List<Slip>> slips) {
        CompletableFuture<Commit> done = new CompletableFuture<>();
        writer.proposeHere(new Proposal.Transact(transaction, caller, 0, done, Optional.of(slips)));
        return done;
    }

    /// Refuses all that wait, and all that come from now on.
    void close() {
        synchronized (this) {
            closed = true;
        }
        takeAll().forEach(this::add);
    }
}

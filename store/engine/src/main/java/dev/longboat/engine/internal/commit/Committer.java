package dev.longboat.engine.internal.commit;

import dev.longboat.api.Commit;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.StoreHealth;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import dev.longboat.engine.internal.lsm.TransactionBudget.Limit;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.engine.internal.txn.InFlight;
import dev.longboat.engine.internal.txn.ProposalView;
import dev.longboat.engine.internal.txn.Proposer;
import dev.longboat.engine.internal.txn.Revocations;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.rows.EntryCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Turns proposals into entries, by group commit. One step takes the proposals that wait in the
/// [CommitQueue], evaluates them in order into one entry, appends the entry to the [EntryLog], and
/// has the [Replicator] commit it.
///
/// The order within a step is what the store promises: first the entry is committed, then it is
/// applied and so becomes visible, then the callers are answered (E1). A step also appends extents
/// of large values. The entry that makes such a value visible is proposed only after these extents
/// were answered, so it lies behind them in the journal.
///
/// Confined to the store-journal thread.
public final class Committer {
    /// The most bytes of large values and drafts that share one sync, so that small transactions
    /// behind them need not wait long.
    private static final int STAGED_BYTES_PER_STEP = 8 << 20;

    /// The first extents of a new value enter the cache, as shorter values do. All of a huge one
    /// would displace everything else.
    private static final int CACHED_EXTENTS_MAX = 8;

    private final CommitParts parts;
    private final EntryLog log;
    private final Replicator replicator;
    private final StoreHealth health;
    private final SpaceGuard space;
    private final Revocations revocations = new Revocations();
    private final AdminStep admin;

    public Committer(CommitParts parts) {
        this.parts = parts;
        this.log = parts.log();
        this.replicator = parts.replicator();
        this.health = parts.health();
        this.space = parts.space();
        this.admin = new AdminStep(parts, revocations);
    }

    /// The answer to a proposal, which is given when the batch is durable.
    ///
    /// @param commit what a transaction will be told; null for a refusal and for other proposals
    public record Answer(
            Runnable complete, Proposal proposal, @Nullable Commit commit) {
        public Answer(Runnable complete, Proposal proposal) {
            this(complete, proposal, null);
        }

        /// Returns the answer to a refused proposal. The reason may lie in an earlier proposal of
        /// the batch, so the caller is told when that is durable (E1).
        static Answer refusal(Proposal proposal, StoreException e) {
            return new Answer(() -> proposal.fail(e), proposal);
        }
    }

    /// Takes at least one proposal from the queues, and all others that fit into the step, and
    /// commits them.
    public void step(CommitQueue waiting) {
        List<FairQueue> queues = waiting.begin();
        try {
            step(waiting, queues);
        } finally {
            waiting.end();
        }
    }

    private void step(CommitQueue waiting, List<FairQueue> queues) {
        FairQueue first = firstWithWork(queues);
        boolean hadBallast = !space.isBallastGone(); // Another thread may give it up meanwhile.
        try {
            makeRoom();
            if (first.first() instanceof Proposal.Admin proposal) {
                admin.carryOut(proposal, waiting, first);
            } else {
                commit(waiting, queues);
            }
        } catch (ExhaustedException e) {
            withdraw(waiting, queues, first, e, hadBallast);
            return;
        } catch (NotLeadingException e) {
            abandon(queues, e);
            return;
        } catch (IOException | RuntimeException e) {
            failed(queues, e);
            return;
        } catch (Error e) { // Even without memory, callers are told before the thread ends.
            failed(queues, e);
            throw e;
        }
        replicator.answer(queues);
    }

    /// Returns the end of what has been written.
    Position durable() {
        return log.journal().durable();
    }

    /// Whether the proposals of callers should wait, because the space for them is being freed.
    public boolean stallsCallers() {
        boolean stalls = parts.shortage().stallsWrites();
        if (stalls) {
            space.nudge();
        }
        return stalls;
    }

    /// Makes room for the next entry, in memory and on the disk.
    public void makeRoom() throws IOException {
        space.nudge();
        log.journal().zeroAhead(!space.isPressed());
        parts.limit().enforce();
    }

    /// Fails the proposals of a step during which the lead was lost.
    public void abandon(List<FairQueue> queues, NotLeadingException e) {
        revocations.clear();
        queues.forEach(queue -> queue.fail(e));
    }

    private static FairQueue firstWithWork(List<FairQueue> queues) {
        for (FairQueue queue : queues) {
            if (!queue.isEmpty()) {
                return queue;
            }
        }
        throw new IllegalArgumentException("a step without a proposal");
    }

    /// Handles a step for which there was no room, so that nothing of it was done. If giving up the
    /// ballast has made room, everything is tried again, and new values are then refused. Otherwise
    /// the whole step is refused.
    private void withdraw(
            CommitQueue waiting, List<FairQueue> queues, FairQueue first, ExhaustedException e, boolean hadBallast) {
        revocations.clear();
        log.forgetUnwritten();
        try {
            if (e instanceof DiskFullException full && (space.full(full) || hadBallast)) {
                waiting.putBack();
                return;
            }
        } catch (IOException also) {
            also.addSuppressed(e);
            failed(queues, also);
            return;
        } catch (Error also) {
            failed(queues, also);
            throw also;
        }
        if (queues.stream().allMatch(queue -> queue.answers().isEmpty())) {
            waiting.remove(first).fail(Failures.ofWrite(e));
        }
        queues.forEach(queue -> queue.fail(Failures.ofWrite(e)));
    }

    private void failed(List<FairQueue> queues, Throwable e) {
        health.fail(e);
        queues.forEach(queue -> queue.fail(Failures.ofWrite(e)));
    }

    private void commit(CommitQueue waiting, List<FairQueue> queues) throws IOException {
        OptionalLong term = replicator.term();
        AppliedState state = parts.state();
        boolean hasRealDeadlines = replicator.mayUse(Features.REAL_DEADLINES, log);
        try (TableSet set = state.hold();
                InFlight inFlight = new InFlight(
                        state.revision(), parts.commitTime(), log.lastIndex() + 1, parts.uptime(), hasRealDeadlines)) {
            TransactionBudget budget = new TransactionBudget(replicator::heartbeat);
            ProposalView view =
                    new ProposalView(set, state, parts.values(), inFlight, revocations, budget, log.featuresInUse());
            int leasesMax = Math.min(
                    state.settings().leasesMax(),
                    replicator.leasesHeldMax(parts.options().leasesHeldMax()));
            Proposer proposer =
                    new Proposer(view, parts.pins(), space, parts.options().frameBytesMax(), leasesMax);
            for (FairQueue queue : queues) {
                gather(waiting, queue, proposer, term.isPresent());
            }
            if (inFlight.isEmpty()) {
                log.sync();
            } else {
                parts.commit(
                        term.orElseThrow(),
                        inFlight.uploads(),
                        (int) inFlight.payloadBytesMax(),
                        payload -> encode(inFlight, payload));
                state.leases().mayBeEmpty(inFlight.mayBeEmpty());
            }
        }
    }

    /// Takes proposals from a queue: evaluates transactions into the entry that is in flight, and
    /// appends extents. It stops when there are enough of either, so that the proposals behind them
    /// need not wait long.
    ///
    /// @param leads whether this node may change the store. It may always work on its own journal
    private void gather(CommitQueue waiting, FairQueue queue, Proposer proposer, boolean leads) throws IOException {
        long stagedBytes = 0;
        while (!queue.isEmpty()) {
            switch (queue.first()) {
                case Proposal.Transact _, Proposal.Trim _, Proposal.Upkeep _
                when !leads -> waiting.remove(queue).fail(NotLeadingException.before());
                case Proposal.Staged staged -> {
                    int bytes = staged.length();
                    if (stagedBytes > 0 && stagedBytes + bytes > STAGED_BYTES_PER_STEP) {
                        return;
                    }
                    waiting.remove(queue);
                    Optional<StoreException> refusal = refusalOf(staged);
                    if (refusal.isPresent()) {
                        staged.fail(refusal.get());
                        continue;
                    }
                    stagedBytes += bytes;
                    append(staged, queue.answers());
                }
                case Proposal.Admin _ -> {
                    return; // It has a step of its own.
                }
                case Proposal.Trim trim -> {
                    waiting.remove(queue);
                    trim(trim, proposer, queue.answers());
                }
                case Proposal.Upkeep upkeep -> {
                    if (proposer.mustWait(upkeep.task())) {
                        return;
                    }
                    waiting.remove(queue);
                    queue.answers().add(run(upkeep, proposer));
                }
                case Proposal.Transact transact -> {
                    Optional<Limit> allowed = waiting.limit(queue, proposer.isCostly());
                    if (proposer.hasEnough()
                            || allowed.isEmpty()
                            || !evaluate(transact, allowed.get(), proposer, waiting, queue)) {
                        return;
                    }
                }
            }
        }
    }

    /// Returns why something cannot be staged in the journal; empty when it can. A chunk may hold
    /// a key that was written when frames were longer.
    private Optional<StoreException> refusalOf(Proposal.Staged staged) {
        if (staged.length() > parts.options().frameBytesMax()) {
            return Optional.of(new InvalidRequestException(
                    InvalidRequestException.Reason.TRANSACTION_TOO_LARGE,
                    "a change takes " + staged.length() + " bytes, and frameBytesMax is "
                            + parts.options().frameBytesMax()));
        }
        return staged.refusal(space);
    }

    /// @return false when the transaction must wait for the next step
    private boolean evaluate(
            Proposal.Transact transact, Limit allowed, Proposer proposer, CommitQueue waiting, FairQueue queue) {
        Answer answer;
        try {
            switch (proposer.evaluate(transact.transaction(), allowed, queue.yields())) {
                case Proposer.Outcome.Deferred _ -> {
                    return false;
                }
                case Proposer.Outcome.Yielded _ -> {
                    return waiting.yieldTurn(queue);
                }
                case Proposer.Outcome.TakesLong(Limit needed) -> {
                    waiting.putOff(queue, needed);
                    return true;
                }
                case Proposer.Outcome.Evaluated(Commit commit, Limit needed) -> {
                    waiting.note(queue, needed);
                    answer = new Answer(() -> transact.done().complete(commit), transact, commit);
                }
            }
        } catch (StoreException | IOException e) {
            StoreException failure = e instanceof IOException read ? Failures.ofRead(read) : (StoreException) e;
            if (failure instanceof CorruptionException && replicator.tryHoldForRepair()) {
                return false;
            }
            answer = Answer.refusal(transact, failure);
        } catch (RuntimeException e) { // It concerns one transaction, and the others go on.
            answer = Answer.refusal(transact, Failures.ofEvaluation(e));
        }
        waiting.remove(queue);
        queue.answers().add(answer);
        return true;
    }

    private static void trim(Proposal.Trim trim, Proposer proposer, List<Answer> answers) {
        try {
            proposer.trimTo(trim.revision());
            answers.add(new Answer(() -> trim.done().complete(null), trim));
        } catch (RevisionException e) {
            answers.add(Answer.refusal(trim, e));
        }
    }

    private static Answer run(Proposal.Upkeep upkeep, Proposer proposer) {
        try {
            boolean isDone = proposer.run(upkeep.task());
            return new Answer(() -> upkeep.done().complete(isDone), upkeep);
        } catch (StoreException e) {
            return Answer.refusal(upkeep, e);
        } catch (IOException e) {
            return Answer.refusal(upkeep, Failures.ofRead(e));
        }
    }

    private void append(Proposal.Staged staged, List<Answer> answers) throws IOException {
        answers.add(new Answer(() -> {}, staged));
        Runnable complete = switch (staged) {
            case Proposal.Extent extent -> append(extent);
            case Proposal.Chunk chunk -> {
                log.append(chunk.draft(), chunk.number(), chunk.isOpen());
                yield () -> chunk.done().complete(null);
            }
        };
        answers.set(answers.size() - 1, new Answer(complete, staged));
    }

    /// Appends an extent unless its bytes cannot be read, and returns what answers it.
    private Runnable append(Proposal.Extent extent) throws IOException {
        ByteBuffer content;
        try {
            content = extent.onHeap();
        } catch (InvalidRequestException e) {
            return () -> extent.fail(e);
        }
        Pointer pointer;
        if (extent.moves()) {
            pointer = log.appendMoved(extent.upload(), extent.number(), content);
            parts.limit().moved(pointer.length());
        } else {
            pointer = log.append(extent.upload(), extent.number(), content);
        }
        return () -> {
            if (!extent.moves() && extent.number() < CACHED_EXTENTS_MAX) {
                parts.values().remember(pointer, content); // Not earlier: the place of a failed write is used again.
            }
            extent.done().complete(pointer);
        };
    }

    private static void encode(InFlight inFlight, ByteBuffer payload) {
        EntryCodec.encode(
                payload,
                inFlight.baseRevision(),
                inFlight.commitTime(),
                inFlight.extension(),
                inFlight.transactions(),
                inFlight.horizon());
    }

    /// Seals the memtable at a close, if [MemtableLimit#end] asks for it. No step may follow.
    void end() {
        try {
            if (!health.hasFailed()) {
                parts.limit().end();
            }
        } catch (ExhaustedException _) {
            // There is no room, so the next start replays the journal instead.
        } catch (IOException | RuntimeException e) {
            health.fail(e);
        }
    }

    /// Writes a mark that covers the last batch, unless something else has done so.
    public void idle() {
        try {
            if (!health.hasFailed() && log.journal().markNeeded()) {
                log.journal().mark();
            }
        } catch (ExhaustedException _) {
            // A mark only shortens what recovery must judge; the next batch carries it.
        } catch (IOException | RuntimeException e) {
            health.fail(e);
        }
    }
}

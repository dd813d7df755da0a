package dev.longboat.engine.internal.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.Commit;
import dev.longboat.api.Freshness;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Note;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.base.Stalls;
import dev.longboat.engine.internal.base.StoreHealth;
import dev.longboat.engine.internal.base.Threads;
import dev.longboat.engine.internal.base.WriteBudget;
import dev.longboat.engine.internal.commit.CommitQueue;
import dev.longboat.engine.internal.commit.Committer;
import dev.longboat.engine.internal.commit.FairQueue;
import dev.longboat.engine.internal.commit.InlineWriter;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.commit.Replicator;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.repair.OpenImages;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.engine.internal.shared.Slip;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.txn.NoteEvaluation;
import dev.longboat.engine.internal.wire.TransactionCodec;
import dev.longboat.journal.Position;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Carries out the proposals of a `Replica`, in steps that its host calls for. No step waits for
/// another node: the answers of a batch are kept until the host knows what has become of it. Work
/// on the node's own journal has queues of its own, and goes on meanwhile. The changes of callers
/// become [Errands] first, because another node may have to make them.
///
/// Safe for concurrent use by those who propose and read; the steps belong to the store-journal
/// thread.
public final class ReplicaWriter implements Writer, Replicator {
    /// How long nothing must have been written before a mark covers the last batch.
    private static final long IDLE_NANOS = 50_000_000;

    /// Bound while a thread reads [#locally].
    private final ScopedValue<Boolean> pastBarrier = ScopedValue.newInstance();

    private final StorePorts ports;
    final ReplicaHost host;
    private final Errands errands;
    private final OpenImages images = new OpenImages();
    private final RepairWaits repairWaits;
    private final CommitQueue changes;
    private final CommitQueue local;
    private final Deque<ReplicaEntry> found = new ArrayDeque<>();

    /// Adds the proposals that have not been taken yet to their queues.
    @GuardedBy("this")
    private final List<Runnable> came = new ArrayList<>();

    /// The term in which this node leads. It is changed under this object's monitor.
    private volatile OptionalLong term = OptionalLong.empty();

    /// Why this leader refuses changes. It is set under this object's monitor.
    private volatile Optional<String> stall = Optional.empty();

    /// Whether nothing is accepted any more. It is changed under this object's monitor.
    private volatile boolean closed;

    /// The last entry of the store that the opening has found. It may have been applied before, and
    /// merges may have left out what it hides. So nothing is read before its index is reached
    /// again.
    private volatile long doubtfulIndex;

    /// When the last barrier that has passed was asked for, by the monotonic clock. Everything that
    /// was acknowledged before then is applied here. Nothing is known of the time since, however
    /// late the answer came.
    private volatile OptionalLong confirmedNanos = OptionalLong.empty();

    /// Null until the store is wired.
    private volatile @Nullable Wiring wiring;

    /// The queues with the answers of the batch that is under way.
    private List<FairQueue> unanswered = List.of();

    /// The entry of that batch.
    private Optional<ReplicaEntry> proposed = Optional.empty();

    private Position written = Position.START;
    private long writtenNanos;

    private record Wiring(Committer committer, AppliedState state, StoreHealth health, WriteBudget writeBudget) {}

    public ReplicaWriter(StorePorts ports, ReplicaHost host) {
        this.ports = ports;
        this.host = host;
        this.repairWaits = new RepairWaits(host, ports.threads());
        this.errands = new Errands(host, this, ports.clock());
        this.changes = new CommitQueue(ports.clock());
        this.local = new CommitQueue(ports.clock());
    }

    /// Attaches the parts of the store that is being opened.
    public Writer attach(Committer committer, AppliedState state, StoreHealth health, WriteBudget writeBudget) {
        wiring = new Wiring(committer, state, health, writeBudget);
        if (!ports.threads()) {
            health.everybodyTold(); // No other thread ever waits for an answer.
        }
        return this;
    }

    private Wiring wired() {
        return Objects.requireNonNull(wiring, "the store is not open yet");
    }

    @Override
    public void found(EntryLog log) {
        ReplicaEntry entry = ReplicaEntry.keepLast(log);
        dropFoundAbove(entry.index() - 1);
        if (entry.note().isEmpty()) {
            log.commit(entry.index() - 1);
            unloadFound();
            doubtfulIndex = entry.index();
        }
        found.addLast(entry);
    }

    /// Drops the payloads of the entries that have just been applied. An entry that is not applied
    /// stays in memory, because a leader must be able to send it without a free file handle.
    private void unloadFound() {
        for (ReplicaEntry applied : found.reversed()) {
            applied.unload();
            if (applied.note().isEmpty()) {
                return;
            }
        }
    }

    private void dropFoundAbove(long index) {
        while (!found.isEmpty() && found.getLast().index() > index) {
            found.removeLast().close();
        }
    }

    /// Does what `Replica.caughtUp` says.
    public void caughtUp(long askedNanos) {
        doubtfulIndex = 0;
        confirmedNanos = OptionalLong.of(askedNanos);
    }

    /// Does what `Replica.takeFound` says.
    public List<ReplicaEntry> takeFound(long lastIndex) {
        dropFoundAbove(lastIndex);
        List<ReplicaEntry> taken = List.copyOf(found);
        found.clear();
        return taken;
    }

    public void wake() {
        host.wake();
    }

    public RepairWaits repairWaits() {
        return repairWaits;
    }

    @Override
    public boolean tryHoldForRepair() {
        return repairWaits.tryHold();
    }

    @Override
    public void beforeDamagedEndIsCut(String description) throws IOException {
        host.beforeDamagedEndIsCut(description);
    }

    public OpenImages images() {
        return images;
    }

    public Errands errands() {
        return errands;
    }

    @Override
    public void propose(Proposal proposal) {
        switch (proposal) {
            case Proposal.Transact it -> ask(it, Optional.empty());
            case Proposal.Trim it -> ask(new Request.Trim(it.revision()), it, it.done());
            case Proposal.Advance it -> ask(new Request.Advance(it.revision()), it, it.done());
            case Proposal.ChangeTrim it -> ask(new Request.ChangeTrim(it.change()), it, it.done());
            case Proposal.Staged _,
                    Proposal.CommitDraft _,
                    Proposal.Configure _,
                    Proposal.Upkeep _,
                    Proposal.Seal _,
                    Proposal.SyncMark _ -> proposeHere(proposal);
        }
    }

    /// What cannot travel is refused at a leader too, because the lead may end before its turn.
    void ask(Proposal.Transact proposal, Optional<WriteId> id) {
        Transaction transaction = proposal.transaction();
        boolean isUpgraded = errands.store().keepsNotes();
        boolean dropsNote = !transaction.note().isEmpty() && !isUpgraded;
        Optional<StoreException> refusal = TransactionCodec.refusal(transaction)
                .or(() -> isUpgraded ? Optional.empty() : TransactionCodec.refusalOfEarlierRelease(transaction))
                .or(() -> dropsNote ? NoteEvaluation.refusalOfDrop(transaction.note()) : Optional.empty());
        if (refusal.isPresent()) {
            refuse(proposal, refusal.get());
        } else {
            Transaction sent = dropsNote ? transaction.noting(Note.NONE) : transaction;
            ask(new Request.Transact(sent, id), proposal, proposal.done());
        }
    }

    private <T> void ask(Request<T> request, Proposal proposal, CompletableFuture<T> done) {
        var _ = done.whenComplete((_, _) -> wired().writeBudget().release(proposal.bytes()));
        host.noteWrite(done);
        var _ = errands.ask(request, proposal.caller(), done);
    }

    @Override
    public void expectWrite(CompletableFuture<?> prepared) {
        host.noteWrite(prepared);
    }

    /// Accepts a proposal that is never sent to another node. One that needs the lead takes no
    /// [WriteBudget].
    void proposeHere(Proposal proposal) {
        accept(proposal, CommitQueue::add);
    }

    @Override
    public void proposeOwn(Proposal proposal) {
        accept(proposal, CommitQueue::addOwn);
    }

    private void accept(Proposal proposal, BiConsumer<CommitQueue, Proposal> adding) {
        Wiring store = wired();
        if (!ports.threads() && !closed && !needsLead(proposal)) {
            new InlineWriter(store.committer(), store.health(), store.writeBudget(), ports.clock()).propose(proposal);
            return;
        }
        offer(proposal, adding).ifPresentOrElse(refusal -> refuse(proposal, refusal), host::wake);
    }

    private static boolean needsLead(Proposal proposal) {
        return switch (proposal) {
            case Proposal.Transact _,
                    Proposal.Trim _,
                    Proposal.ChangeTrim _,
                    Proposal.Advance _,
                    Proposal.Configure _,
                    Proposal.CommitDraft _,
                    Proposal.Upkeep _ -> true;
            case Proposal.Staged _, Proposal.Seal _, Proposal.SyncMark _ -> false;
        };
    }

    /// @return why the proposal is refused; empty when it waits for a step
    private synchronized Optional<StoreException> offer(Proposal proposal, BiConsumer<CommitQueue, Proposal> adding) {
        if (closed) {
            return Optional.of(new StoreClosedException("the store is closed"));
        }
        if (needsLead(proposal) && term.isEmpty()) {
            return Optional.of(NotLeadingException.before());
        }
        if (needsLead(proposal) && stall.isPresent()) {
            return stall.map(Stalls::refusal);
        }
        came.add(() -> adding.accept(needsLead(proposal) ? changes : local, proposal));
        return Optional.empty();
    }

    private synchronized void takeWhatCame() {
        came.forEach(Runnable::run);
        came.clear();
    }

    /// Does what `Replica.tend` says.
    public boolean tend(Position durable) throws IOException {
        takeWhatCame();
        local.stall(wired().committer().stallsCallers());
        if (local.hasWork()) {
            wired().writeBudget().release(step(local));
            return true;
        }
        try {
            wired().committer().makeRoom();
        } catch (ExhaustedException _) {
            // What is committed cannot be refused. It is taken for as long as the journal has room.
        }
        long now = ports.clock().monotonicNanos();
        if (!durable.equals(written)) {
            written = durable;
            writtenNanos = now;
        } else if (now - writtenNanos >= IDLE_NANOS) {
            wired().committer().idle();
        }
        return false;
    }

    /// @return how much [WriteBudget] the proposals take that have left the queues
    private long step(CommitQueue waiting) {
        wired().health().check();
        long before = waiting.bytes();
        wired().committer().step(waiting);
        return before - waiting.bytes();
    }

    /// Does what `Replica.propose` says.
    ///
    /// @param stallsCallers whether only the store's own proposals are taken
    public Optional<ReplicaBatch> nextBatch(boolean stallsCallers) {
        takeWhatCame();
        changes.stall(stallsCallers || wired().committer().stallsCallers());
        while (changes.hasWork() && !repairWaits.isHolding()) {
            step(changes);
            if (proposed.isPresent()) {
                return Optional.of(new ReplicaBatch.Changing(proposed.get(), slips()));
            }
            if (unanswered.stream().anyMatch(queue -> !queue.answers().isEmpty())) {
                return Optional.of(new ReplicaBatch.Reading());
            }
            endBatch();
            if (changes.hasYielded()) { // The host first takes in what has come meanwhile.
                host.wake();
                break;
            }
        }
        return Optional.empty();
    }

    /// Returns the slips of the batch that is under way.
    private List<Slip> slips() {
        List<Slip> slips = new ArrayList<>();
        for (FairQueue queue : unanswered) {
            for (Committer.Answer answer : queue.answers()) {
                Commit commit = answer.commit();
                if (commit != null && answer.proposal() instanceof Proposal.Transact it) {
                    it.slips().ifPresent(making -> slips.addAll(making.apply(commit)));
                }
            }
        }
        return slips;
    }

    @Override
    public OptionalLong term() {
        return term;
    }

    @Override
    public void heartbeat() {
        host.heartbeat();
    }

    @Override
    public void commit(EntryLog log) {
        proposed = Optional.of(ReplicaEntry.keepLast(log));
        errands.lastBatch.proposed(proposed.get());
    }

    @Override
    public void answer(List<FairQueue> queues) {
        if (changes.has(queues.getFirst())) {
            unanswered = queues;
        } else {
            queues.forEach(FairQueue::answer);
        }
    }

    /// Does what `Replica.answer` says.
    public void answerBatch() {
        unanswered.forEach(FairQueue::answer);
        endBatch();
    }

    private void endBatch() {
        unanswered = List.of();
        proposed = Optional.empty();
        if (stall.isPresent()) {
            synchronized (this) {
                stall = Optional.empty();
            }
        }
    }

    /// Does what `Replica.stall` says.
    public void stall(String reason) {
        synchronized (this) {
            stall = Optional.of(reason);
        }
        wired().committer().abandon(unanswered, Stalls.unknown(reason));
        refuse(changes, Stalls.refusal(reason));
    }

    /// Whether writes that have ended may still be committed under this lead.
    boolean isStalled() {
        return stall.isPresent();
    }

    public synchronized void lead(long led) {
        term = OptionalLong.of(led);
        errands.fence.beginTerm(led);
    }

    /// Does what `Replica.follow` says.
    public void follow() {
        synchronized (this) {
            term = OptionalLong.empty();
        }
        wired().committer()
                .abandon(
                        unanswered,
                        proposed.isPresent() ? NotLeadingException.meanwhile() : NotLeadingException.before());
        endBatch();
        refuse(changes, NotLeadingException.before());
    }

    /// Refuses all proposals, so that no thread waits for a step while the store is closed.
    public void refuseAll() {
        synchronized (this) {
            closed = true;
        }
        errands.close();
        repairWaits.damage().close();
        follow();
        errands.settleLastBatch(0);
        refuse(local, new StoreClosedException("the store is closed"));
        wired().health().everybodyTold();
    }

    private void refuse(CommitQueue waiting, StoreException reason) {
        takeWhatCame();
        wired().writeBudget().release(waiting.bytes());
        waiting.fail(reason);
    }

    private void refuse(Proposal proposal, StoreException reason) {
        wired().writeBudget().release(proposal.bytes());
        proposal.fail(reason);
    }

    @Override
    public boolean isCurrent() {
        return false;
    }

    @Override
    public boolean isFresh(Freshness wanted) {
        return switch (wanted) {
            case Freshness.Newest _, Freshness.OwnWrites _ -> false;
            case Freshness.Within within -> isConfirmedWithin(within.age());
            case Freshness.AtLeast least -> hasRevision(least.revision());
        };
    }

    private boolean isConfirmedWithin(Duration age) {
        OptionalLong confirmed = confirmedNanos;
        return confirmed.isPresent()
                && ports.clock().monotonicNanos() - confirmed.getAsLong() < TimeUnit.NANOSECONDS.convert(age);
    }

    private boolean hasRevision(long revision) {
        AppliedState state = wired().state();
        return state.index() >= doubtfulIndex && state.revision() >= revision;
    }

    @Override
    public CompletableFuture<?> barrier() {
        // The host's barrier may be that of a replica which has taken the place of this one.
        return host.barrier().thenRun(this::checkOpen);
    }

    void checkOpen() {
        if (closed) {
            throw new StoreClosedException("the store is closed");
        }
    }

    @Override
    public void checkServesData() {
        repairWaits.damage().checkServesData();
    }

    @Override
    public <T> T locally(Supplier<T> reads) {
        return ScopedValue.where(pastBarrier, true).call(reads::get);
    }

    @Override
    public void awaitCurrent() {
        if (pastBarrier.isBound()) {
            return;
        }
        checkOpen();
        checkMayWait();
        await(barrier());
    }

    @Override
    public void awaitRevision(long revision) {
        if (!hasRevision(revision)) {
            awaitCurrent();
        }
    }

    /// Returns a future that completes when it is certain that no other node has taken the lead
    /// before this call. Otherwise it fails with a [NotLeadingException].
    CompletableFuture<?> confirmLead() {
        return barrier().thenRun(() -> term.orElseThrow(NotLeadingException::before));
    }

    <T> CompletableFuture<T> ask(Request.FromMemory<T> question) {
        return errands.ask(question, new Caller(), new CompletableFuture<>());
    }

    @Override
    public Features announcedByAll() {
        return host.announcedByAll();
    }

    @Override
    public int leasesHeldMax(int hereMax) {
        return Math.min(hereMax, host.othersLeasesHeldMax());
    }

    /// A leader does the work on the calling thread, so that an interrupt can end it.
    <T> T perform(Request.Work<T> work, StoreCore here) {
        checkMayWait();
        CompletableFuture<T> done = new CompletableFuture<>();
        host.noteWrite(done); // It stays open if the work is done here, and so counts as applied.
        try {
            if (term.isPresent()) {
                return work.run(here);
            }
        } catch (NotLeadingException e) {
            if (e.perhapsDone() || Stalls.includes(e)) {
                throw e;
            }
        }
        return await(errands.ask(work, new Caller(), done));
    }

    @Override
    public void checkMayWait() {
        if (!closed && host.isRunningHere()) {
            throw new IllegalStateException("this call would wait for the thread on which it was made");
        }
    }

    @Override
    public <T> T await(CompletableFuture<T> answer) {
        host.await(answer);
        return Threads.join(answer);
    }

    /// Leaves the memtable to the next opening, which so finds entries that others may still lack.
    @Override
    public void close() {}
}

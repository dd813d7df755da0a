package dev.longboat.engine.internal.commit;

import dev.longboat.api.Commit;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreSettings;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.base.CommitClock;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.StoreHealth;
import dev.longboat.engine.internal.base.Uptime;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.TransactionBudget;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.engine.internal.space.Shortage;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.engine.internal.txn.InFlight;
import dev.longboat.engine.internal.txn.ProposalView;
import dev.longboat.engine.internal.txn.Proposer;
import dev.longboat.engine.internal.txn.Revocations;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.rows.Effect;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Moment;
import dev.longboat.rows.SettingsCodec;
import dev.longboat.rows.Stored;
import dev.longboat.rows.TrimState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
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
    private static final int AHEAD_BYTES_PER_STEP = 8 << 20;

    /// The first extents of a new value enter the cache, as shorter values do. All of a huge one
    /// would displace everything else.
    private static final int CACHED_EXTENTS_MAX = 8;

    private final EntryLog log;
    private final Replicator replicator;
    private final AppliedState state;
    private final ValueReader values;
    private final CommitClock clock;
    private final Uptime uptime;
    private final StoreHealth health;
    private final MemtableLimit limit;
    private final SegmentPins pins;
    private final SpaceGuard space;
    private final Shortage shortage;
    private final int payloadBytesLimit;
    private final int leasesHeldMax;
    private final Revocations revocations = new Revocations();

    public Committer(
            EntryLog log,
            Replicator replicator,
            AppliedState state,
            ValueReader values,
            SegmentPins pins,
            CommitClock clock,
            Uptime uptime,
            StoreHealth health,
            MemtableLimit limit,
            SpaceGuard space,
            Shortage shortage,
            StoreOptions options) {
        this.log = log;
        this.replicator = replicator;
        this.state = state;
        this.values = values;
        this.pins = pins;
        this.clock = clock;
        this.uptime = uptime;
        this.health = health;
        this.limit = limit;
        this.space = space;
        this.shortage = shortage;
        this.payloadBytesLimit = options.frameBytesMax();
        this.leasesHeldMax = options.leasesHeldMax();
    }

    /// The answer to a proposal, which is given when the batch is durable.
    ///
    /// @param commit what a transaction will be told; null for a refusal and for other proposals
    public record Answer(
            Runnable complete, Proposal proposal, @Nullable Commit commit) {
        public Answer(Runnable complete, Proposal proposal) {
            this(complete, proposal, null);
        }
    }

    /// Takes at least one proposal from the lanes, and all others that fit into the step, and
    /// commits them.
    public void step(CommitQueue waiting) {
        List<Lane> lanes = waiting.begin();
        try {
            step(waiting, lanes);
        } finally {
            waiting.end();
        }
    }

    private void step(CommitQueue waiting, List<Lane> lanes) {
        Lane first = firstWithWork(lanes);
        try {
            makeRoom();
            switch (first.first()) {
                case Proposal.Seal seal -> {
                    seal(seal.scope());
                    Position applied = log.applied();
                    waiting.remove(first);
                    first.answers().add(new Answer(() -> seal.done().complete(applied), seal));
                }
                case Proposal.Cover cover -> {
                    log.journal().cover();
                    waiting.remove(first);
                    first.answers().add(new Answer(() -> cover.done().complete(null), cover));
                }
                case Proposal.Adopt adopt -> {
                    limit.awaitRoom(adopt.draft());
                    waiting.remove(first);
                    adopt(adopt, first.answers());
                }
                case Proposal.Configure configure -> {
                    waiting.remove(first);
                    configure(configure, first.answers());
                }
                case Proposal.Advance advance -> {
                    waiting.remove(first);
                    advance(advance, first.answers());
                }
                case Proposal.ChangeTrim trim -> {
                    waiting.remove(first);
                    changeTrim(trim, first.answers());
                }
                case Proposal.Transact _, Proposal.Trim _, Proposal.Upkeep _, Proposal.Ahead _ ->
                    commit(waiting, lanes);
            }
        } catch (ExhaustedException e) {
            withdraw(waiting, lanes, first, e);
            return;
        } catch (NotLeadingException e) {
            abandon(lanes, e);
            return;
        } catch (IOException | RuntimeException e) {
            failed(lanes, e);
            return;
        } catch (Error e) { // Even without memory, callers are told before the thread ends.
            failed(lanes, e);
            throw e;
        }
        replicator.answer(lanes);
    }

    private void seal(Proposal.Seal.Scope scope) throws IOException {
        switch (scope) {
            case MEMTABLE -> limit.sealMemtable();
            case SEGMENT -> limit.seal();
            case DRAFT -> {
                log.endDraft();
                limit.seal();
            }
        }
    }

    /// Returns the end of what has been written.
    Position durable() {
        return log.journal().durable();
    }

    /// Whether the proposals of callers should wait, because the space for them is being freed.
    public boolean stallsCallers() {
        boolean stalls = shortage.stallsWrites();
        if (stalls) {
            space.nudge();
        }
        return stalls;
    }

    /// Makes room for the next entry, in memory and on the disk.
    public void makeRoom() throws IOException {
        space.nudge();
        log.journal().zeroAhead(!space.isPressed());
        limit.enforce();
    }

    /// Fails the proposals of a step during which the lead was lost.
    public void abandon(List<Lane> lanes, NotLeadingException e) {
        revocations.clear();
        lanes.forEach(lane -> lane.fail(e));
    }

    private static Lane firstWithWork(List<Lane> lanes) {
        for (Lane lane : lanes) {
            if (!lane.isEmpty()) {
                return lane;
            }
        }
        throw new IllegalArgumentException("a step without a proposal");
    }

    /// Handles a step for which there was no room, so that nothing of it was done. If giving up the
    /// ballast has made room, everything is tried again, and new values are then refused. Otherwise
    /// the whole step is refused.
    private void withdraw(CommitQueue waiting, List<Lane> lanes, Lane first, ExhaustedException e) {
        revocations.clear();
        log.forgetUnwritten();
        try {
            if (e instanceof DiskFullException full && space.full(full)) {
                waiting.putBack();
                return;
            }
        } catch (IOException also) {
            also.addSuppressed(e);
            failed(lanes, also);
            return;
        } catch (Error also) {
            failed(lanes, also);
            throw also;
        }
        if (lanes.stream().allMatch(lane -> lane.answers().isEmpty())) {
            waiting.remove(first).fail(Failures.ofWrite(e));
        }
        lanes.forEach(lane -> lane.fail(Failures.ofWrite(e)));
    }

    private void failed(List<Lane> lanes, Throwable e) {
        health.fail(e);
        lanes.forEach(lane -> lane.fail(Failures.ofWrite(e)));
    }

    private void commit(CommitQueue waiting, List<Lane> lanes) throws IOException {
        OptionalLong term = replicator.term();
        TableSet set = state.hold();
        boolean hasRealDeadlines = replicator.mayUse(Features.REAL_DEADLINES, log);
        try (InFlight inFlight =
                new InFlight(state.revision(), commitTime(), log.lastIndex() + 1, uptime, hasRealDeadlines)) {
            TransactionBudget budget = new TransactionBudget(replicator::pulse);
            ProposalView view =
                    new ProposalView(set, state, values, inFlight, revocations, budget, log.featuresInUse());
            int leasesMax = Math.min(state.settings().leasesMax(), replicator.leasesHeldMax(leasesHeldMax));
            Proposer proposer = new Proposer(view, pins, space, payloadBytesLimit, leasesMax);
            for (Lane lane : lanes) {
                gather(waiting, lane, proposer, term.isPresent());
            }
            if (inFlight.isEmpty()) {
                log.sync();
            } else {
                commit(term.orElseThrow(), inFlight);
                state.leases().mayBeEmpty(inFlight.mayBeEmpty());
            }
        } finally {
            set.release();
        }
    }

    /// Takes proposals from a lane: evaluates transactions into the entry that is in flight, and
    /// appends extents. It stops when there are enough of either, so that the proposals behind them
    /// need not wait long.
    ///
    /// @param leads whether this node may change the store. It may always work on its own journal
    private void gather(CommitQueue waiting, Lane lane, Proposer proposer, boolean leads) throws IOException {
        long aheadBytes = 0;
        while (!lane.isEmpty()) {
            switch (lane.first()) {
                case Proposal.Transact _, Proposal.Trim _, Proposal.Upkeep _
                when !leads -> waiting.remove(lane).fail(NotLeadingException.before());
                case Proposal.Ahead ahead -> {
                    int bytes = ahead.length();
                    if (aheadBytes > 0 && aheadBytes + bytes > AHEAD_BYTES_PER_STEP) {
                        return;
                    }
                    waiting.remove(lane);
                    Optional<StoreException> refusal = refusalOf(ahead);
                    if (refusal.isPresent()) {
                        ahead.fail(refusal.get());
                        continue;
                    }
                    aheadBytes += bytes;
                    append(ahead, lane.answers());
                }
                case Proposal.Seal _,
                        Proposal.Cover _,
                        Proposal.Configure _,
                        Proposal.ChangeTrim _,
                        Proposal.Advance _,
                        Proposal.Adopt _ -> {
                    return; // Each has a step of its own, so that a refused one has done nothing.
                }
                case Proposal.Trim trim -> {
                    waiting.remove(lane);
                    trim(trim, proposer, lane.answers());
                }
                case Proposal.Upkeep upkeep -> {
                    if (proposer.mustWait(upkeep.task())) {
                        return;
                    }
                    waiting.remove(lane);
                    lane.answers().add(run(upkeep, proposer));
                }
                case Proposal.Transact transact -> {
                    Optional<TransactionBudget.Limit> allowed = waiting.limit(lane, proposer.isCostly());
                    if (proposer.hasEnough()
                            || allowed.isEmpty()
                            || !evaluate(transact, allowed.get(), proposer, waiting, lane)) {
                        return;
                    }
                }
            }
        }
    }

    /// Returns why something cannot go ahead into the journal; empty when it can. A sheet may hold
    /// a key that was written when frames were longer.
    private Optional<StoreException> refusalOf(Proposal.Ahead ahead) {
        if (ahead.length() > payloadBytesLimit) {
            return Optional.of(new InvalidRequestException(
                    InvalidRequestException.Reason.TRANSACTION_TOO_LARGE,
                    "a change takes " + ahead.length() + " bytes, and frameBytesMax is " + payloadBytesLimit));
        }
        return ahead.refusal(space);
    }

    /// @return false when the transaction must wait for the next step
    private boolean evaluate(
            Proposal.Transact transact,
            TransactionBudget.Limit allowed,
            Proposer proposer,
            CommitQueue waiting,
            Lane lane) {
        Answer answer;
        try {
            switch (proposer.evaluate(transact.transaction(), allowed, lane.yields())) {
                case Proposer.Outcome.Deferred _ -> {
                    return false;
                }
                case Proposer.Outcome.Yielded _ -> {
                    return waiting.yieldTurn(lane);
                }
                case Proposer.Outcome.TakesLong(TransactionBudget.Limit needed) -> {
                    waiting.putOff(lane, needed);
                    return true;
                }
                case Proposer.Outcome.Evaluated(Commit commit, TransactionBudget.Limit needed) -> {
                    waiting.note(lane, needed);
                    answer = new Answer(() -> transact.done().complete(commit), transact, commit);
                }
            }
        } catch (StoreException | IOException e) {
            StoreException failure = e instanceof IOException read ? Failures.ofRead(read) : (StoreException) e;
            if (failure instanceof CorruptionException && replicator.tryHoldForRepair()) {
                return false;
            }
            answer = refusal(transact, failure);
        } catch (RuntimeException e) { // It concerns one transaction, and the others go on.
            answer = refusal(transact, Failures.ofEvaluation(e));
        }
        waiting.remove(lane);
        lane.answers().add(answer);
        return true;
    }

    private static void trim(Proposal.Trim trim, Proposer proposer, List<Answer> answers) {
        try {
            proposer.trimTo(trim.revision());
            answers.add(new Answer(() -> trim.done().complete(null), trim));
        } catch (RevisionException e) {
            answers.add(refusal(trim, e));
        }
    }

    private static Answer run(Proposal.Upkeep upkeep, Proposer proposer) {
        try {
            boolean isDone = proposer.run(upkeep.task());
            return new Answer(() -> upkeep.done().complete(isDone), upkeep);
        } catch (StoreException e) {
            return refusal(upkeep, e);
        } catch (IOException e) {
            return refusal(upkeep, Failures.ofRead(e));
        }
    }

    /// Returns the answer to a refused proposal. The reason may lie in an earlier proposal of the
    /// batch, so the caller is told when that is durable (E1).
    private static Answer refusal(Proposal proposal, StoreException e) {
        return new Answer(() -> proposal.fail(e), proposal);
    }

    private void append(Proposal.Ahead ahead, List<Answer> answers) throws IOException {
        answers.add(new Answer(() -> {}, ahead));
        Runnable complete = switch (ahead) {
            case Proposal.Extent extent -> append(extent);
            case Proposal.DraftSheet sheet -> {
                log.append(sheet.draft(), sheet.number(), sheet.isOpen());
                yield () -> sheet.done().complete(null);
            }
        };
        answers.set(answers.size() - 1, new Answer(complete, ahead));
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
            limit.moved(pointer.length());
        } else {
            pointer = log.append(extent.upload(), extent.number(), content);
        }
        return () -> {
            if (!extent.moves() && extent.number() < CACHED_EXTENTS_MAX) {
                values.remember(pointer, content); // Not earlier: the place of a failed write is used again.
            }
            extent.done().complete(pointer);
        };
    }

    /// Commits an entry that adopts a draft, unless something has changed since the draft was made.
    /// Nothing else is in this step, so what has been applied is all that can have changed it.
    private void adopt(Proposal.Adopt adopt, List<Answer> answers) throws IOException {
        OptionalLong term = replicator.term();
        if (term.isEmpty()) {
            adopt.fail(NotLeadingException.before());
        } else if (!log.holds(adopt.draft()) || !adopt.isCurrent().getAsBoolean()) {
            adopt.done().complete(OptionalLong.empty());
        } else {
            Moment at = new Moment(state.revision() + 1, 0, 0, commitTime(), 0, 0);
            List<Effect> notes = adopt.notes(state, at).orElse(null);
            if (notes != null) {
                revocations.clear(); // The draft may attach a key that a revocation has passed.
                answers.add(new Answer(() -> adopt.done().complete(OptionalLong.of(at.revision())), adopt));
                commit(
                        term.getAsLong(),
                        List.of(),
                        EntryCodec.adoptionBytesMax(notes),
                        target ->
                                EntryCodec.encodeAdoption(target, state.revision(), at.stamp(), adopt.draft(), notes));
            }
        }
    }

    private long commitTime() {
        return Math.max(clock.millis(), state.commitTime());
    }

    /// Commits new settings in an entry of their own. So no transaction is evaluated under settings
    /// that are not those of the moment at which it takes effect.
    private void configure(Proposal.Configure configure, List<Answer> answers) throws IOException {
        StoreSettings settings = configure.settings();
        Optional<StoreException> refused = TrimChange.refusalOf(settings.retention(), state);
        if (refused.isPresent()) {
            answers.add(refusal(configure, refused.get()));
            return;
        }
        answers.add(new Answer(() -> configure.done().complete(null), configure));
        long term = replicator.term().orElseThrow(NotLeadingException::before);
        if (!settings.equals(state.settings())) {
            commit(
                    term,
                    List.of(),
                    EntryCodec.HEAD_BYTES + SettingsCodec.BYTES_MAX,
                    payload -> EntryCodec.encode(payload, state.revision(), state.commitTime(), settings));
        }
    }

    /// Commits a new trim state in an entry of its own, like new settings.
    private void changeTrim(Proposal.ChangeTrim trim, List<Answer> answers) throws IOException {
        TrimState next;
        try {
            next = trim.change().after(state).replacing(state.trimState(), clock.millis());
        } catch (StoreException e) {
            answers.add(refusal(trim, e));
            return;
        } catch (IOException e) {
            answers.add(refusal(trim, Failures.ofRead(e)));
            return;
        }
        answers.add(new Answer(() -> trim.done().complete(null), trim));
        if (!next.equals(state.trimState())) {
            commit(
                    replicator.term().orElseThrow(NotLeadingException::before),
                    List.of(),
                    EntryCodec.TRIM_STATE_OFFSET + next.bytes(),
                    payload -> EntryCodec.encode(
                            payload, state.revision(), state.commitTime(), Features.TRIM_STATE.bits(), next));
        }
    }

    /// Moves the revision ahead in an entry of its own. The first such entry is written even if it
    /// moves nothing, because it brings the feature into use.
    private void advance(Proposal.Advance advance, List<Answer> answers) throws IOException {
        long revision = Math.max(advance.revision(), state.revision());
        boolean moves = revision > state.revision();
        if (moves && SiteKeys.mayBeSite(state)) {
            String why = "the revision of a site cannot be moved ahead: do that before the store becomes one";
            answers.add(refusal(advance, new InvalidRequestException(InvalidRequestException.Reason.CONFLICT, why)));
        } else {
            answers.add(new Answer(() -> advance.done().complete(null), advance));
            if (moves || !log.featuresInUse().containsAll(Features.ETCD_SETUP)) {
                commit(
                        replicator.term().orElseThrow(NotLeadingException::before),
                        List.of(),
                        EntryCodec.ADVANCE_BYTES,
                        payload -> EntryCodec.encodeAdvance(
                                payload, state.revision(), state.commitTime(), Features.ETCD_SETUP.bits(), revision));
            }
        }
    }

    private void commit(long term, InFlight inFlight) throws IOException {
        commit(term, inFlight.uploads(), (int) inFlight.payloadBytesMax(), payload -> encode(inFlight, payload));
    }

    private void commit(
            long term, Collection<Stored.Uploaded> uploads, int payloadBytesMax, Consumer<ByteBuffer> encoding)
            throws IOException {
        if (log.lastIndex() != state.index()) {
            throw new IllegalStateException(
                    "entry " + log.lastIndex() + " is not committed: nothing can build on " + state.index());
        }
        log.append(term, uploads, payloadBytesMax, encoding);
        replicator.commit(log);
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
                limit.end();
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

package dev.longboat.raft;

import dev.longboat.engine.internal.core.ReplicaBatch;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.repair.ReplicaDamage;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a node does while it leads. It has one thing under way at a time: a batch of its store, or
/// a reform. It begins when the first entry of its term is applied, and with it all earlier ones.
/// Confined to the store-journal thread.
///
/// When space, data or file descriptors are missing:
///
/// - Each reply of a follower says what it can write: entries, only notes, only votes, or nothing.
///   The leader changes the members, transfers leadership or gives up only if those that remain are
///   able. A separate message for this would have to be matched with replies by time.
/// - A leader refuses a long delete or purge unless a follower with an equal disk would have space
///   for its entry.
/// - A leader that cannot read what another node lacks transfers leadership to one that has it too.
///   If there is none, that node fetches a snapshot. So does a follower that cannot read the values
///   which a revert brings back.
/// - If an entry makes no progress, for whatever reason, the leader steps down, provided that
///   another one could commit. Otherwise it stays for the reads, tells the entry's callers that the
///   outcome is unknown, and refuses changes until the entry is committed.
final class LeaderRole {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    private final MessageSender sender;
    private final Replica replica;
    private final RaftLog log;
    private final Raft raft;
    private final StallDetector stallDetector;
    private final RepairFacts facts;
    private final WritePause pause;
    private final Deque<Call.Reconfigure> reconfigurations = new ArrayDeque<>();

    /// The term in which the store takes changes; 0 while it takes none.
    private int term;

    private @Nullable InFlight underWay;

    /// Why changes are refused while the last entry is not committed. Any thread may read it.
    private volatile Optional<String> stall = Optional.empty();

    /// Whether a voter that has come back during this stall has had its time to catch up.
    private boolean hasAwaitedReturn;

    /// What MicroRaft works on, with what is to be done when it has succeeded, failed or stalled.
    private record InFlight(CompletableFuture<?> future, Runnable succeeded, Runnable failed, Runnable stalled) {}

    LeaderRole(
            MessageSender sender,
            Replica replica,
            RaftLog log,
            Raft raft,
            StallDetector stallDetector,
            RepairFacts facts) {
        this.sender = sender;
        this.replica = replica;
        this.log = log;
        this.raft = raft;
        this.stallDetector = stallDetector;
        this.facts = facts;
        this.pause = new WritePause(sender);
    }

    /// Whether the store takes changes.
    boolean isOn() {
        return term != 0;
    }

    Optional<String> stall() {
        return stall;
    }

    /// Whether the store takes changes in this term.
    boolean isOnIn(int wanted) {
        return term == wanted && raft.leadsIn(term);
    }

    /// Hands over to the best voter, unless something else waits to be decided.
    ///
    /// @return whether there is a voter that could take over
    boolean handOver() {
        return handOverToOneOf(raft.followers().successors());
    }

    /// Like [#handOver()], for the first of these voters that could take over.
    boolean handOverToOneOf(Stream<NodeId> voters) {
        Optional<Reform.HandOver> reform =
                voters.map(Reform.HandOver::new).filter(this::mayPass).findFirst();
        if (reform.isPresent() && reconfigurations.isEmpty()) {
            add(new Call.Reconfigure(reform.get(), new CompletableFuture<>()));
        }
        return reform.isPresent();
    }

    private boolean mayPass(Reform reform) {
        MembershipChecks membershipChecks = membershipChecks();
        return membershipChecks.to(reform).isEmpty() || (membershipChecks.isOnlyForLag(reform) && pause.isPossible());
    }

    /// Hands over because this node cannot read what another one needs.
    ///
    /// @return whether this node leads, and there is a voter that has those bytes too
    boolean giveWay() {
        FollowerTracker followers = raft.followers();
        return isOn() && handOverToOneOf(followers.successors().filter(followers::hasAllApplied));
    }

    /// Hands over to the best of these voters that is not full.
    ///
    /// @return whether this node leads, and one of them could take over
    boolean giveWayTo(List<NodeId> voters) {
        FollowerTracker followers = raft.followers();
        return isOn()
                && handOverToOneOf(
                        followers.successors().filter(voters::contains).filter(followers::takesPuts));
    }

    void add(Call.Reconfigure reconfigure) {
        if (isOn()) {
            reconfigurations.addLast(reconfigure);
        } else {
            reconfigure.refuse();
        }
    }

    /// Ends what is done, and notices when the lead has begun or ended.
    void settle() {
        if (underWay != null && underWay.future().isDone()) {
            finish(!underWay.future().isCompletedExceptionally());
        }
        if (isOn() && !raft.leadsIn(term)) {
            end();
        }
        if (!isOn() && (!raft.leads() || log.applied().term() == raft.term())) {
            stall = Optional.empty(); // That of a leader whose first entry was waiting.
        }
        if (!isOn() && raft.leadsIn(log.applied().term())) {
            term = raft.term();
            replica.lead(term);
        }
        watchProgress();
    }

    /// An entry that no majority takes holds up all writes, also those that would make room. Only
    /// a leader that lacks it can take it back, so the followers that have a large one stand back.
    private void watchProgress() {
        stallDetector.step(raft.leads());
        if (stallDetector.isSuspected() && raft.leader().isPresent()) {
            raft.standBack();
        }
        if (!stallDetector.isStalled()) {
            return;
        }
        boolean isReplaceable = raft.followers().couldAnotherCommit(replica.hasRoomForSmallEntries());
        if (isReplaceable && stall.isPresent() && !hasAwaitedReturn) {
            hasAwaitedReturn = true;
            stallDetector.forget();
        } else if (isReplaceable) {
            LOGGER.log(System.Logger.Level.WARNING, "the leader steps down, because " + stallReason());
            stallDetector.forget();
            raft.fallSilent();
        } else {
            String reason = stallReason();
            if (stall.isEmpty()) {
                hasAwaitedReturn = false;
                LOGGER.log(System.Logger.Level.WARNING, "the leader refuses writes, because " + reason);
            }
            stall = Optional.of(reason);
            if (underWay != null) {
                underWay.stalled().run();
                replica.stall(reason);
            }
        }
    }

    private String stallReason() {
        boolean isDamaged = facts.state().isUnsound()
                || !replica.unwrap(ReplicaDamage.class).files().isEmpty();
        return "no majority takes the newest write (" + raft.followers().describeLaggards()
                + (isDamaged ? "; the leader's store is damaged)" : ")");
    }

    /// Begins the next thing, unless one is under way.
    ///
    /// @return whether another step may have something to do at once
    boolean proceed() throws IOException {
        if (!isOn()) {
            return false;
        }
        if (underWay != null) {
            reconfigurations.removeIf(this::refuseIfHopeless);
            return false;
        }
        if (!reconfigurations.isEmpty() && mayJudge(reconfigurations.getFirst().reform())) {
            if (membershipChecks().isOnlyForLag(reconfigurations.getFirst().reform()) && pause.tryHold()) {
                return false;
            }
            pause.release();
            begin(reconfigurations.removeFirst());
            return true;
        }
        Optional<ReplicaBatch> batch = replica.propose();
        return batch.isPresent() && begin(batch.get());
    }

    /// What is under way may wait for long, as on full disks. A reform that would be refused now
    /// does not wait behind it. It does wait behind a change of the members, which may still fail.
    ///
    /// @return whether it has been refused
    private boolean refuseIfHopeless(Call.Reconfigure reconfigure) {
        Reform reform = reconfigure.reform();
        boolean areMembersSettled =
                log.lastMembership().since() <= log.applied().index();
        Optional<String> objection =
                areMembersSettled && mayJudge(reform) ? membershipChecks().despiteLag(reform) : Optional.empty();
        objection = objection.or(() -> stall);
        objection.ifPresent(reason -> reconfigure.outcome().complete(new Reform.Outcome.Refused(reason)));
        return objection.isPresent();
    }

    /// Just after an election, a removal would be refused for answers that are on their way.
    private boolean mayJudge(Reform reform) {
        return !(reform instanceof Reform.Remove) || raft.followers().areKnown();
    }

    private MembershipChecks membershipChecks() {
        return new MembershipChecks(sender.self(), log.members(), raft.followers(), replica.hasRoomForSmallEntries());
    }

    /// Whether there is room to record a reform. A removal is often followed by the membership
    /// entries that let a replacement in, so it needs room for those too.
    private boolean hasRoomFor(Reform reform) throws IOException {
        return switch (reform) {
            case Reform.HandOver _ -> true;
            case Reform.Add _, Reform.Promote _ -> raft.mayPromise();
            case Reform.Remove _ -> raft.mayPromiseTwice();
        };
    }

    /// @return whether the batch is decided already
    private boolean begin(ReplicaBatch batch) throws IOException {
        CompletableFuture<?> decided = switch (batch) {
            case ReplicaBatch.Changing(var entry, var slips) -> {
                log.keep(EntryId.of(entry), slips);
                yield raft.commit(entry);
            }
            case ReplicaBatch.Reading _ -> raft.confirm();
        };
        underWay = new InFlight(decided, replica::answer, this::end, () -> {});
        return decided.isDone();
    }

    private void begin(Call.Reconfigure reconfigure) throws IOException {
        Members members = log.members();
        CompletableFuture<Reform.Outcome> outcome = reconfigure.outcome();
        Runnable unknown = () -> outcome.complete(new Reform.Outcome.Unknown());
        underWay = new InFlight(outcome, unknown, unknown, unknown); // This holds if the node fails now.
        Optional<String> objection = hasRoomFor(reconfigure.reform())
                ? membershipChecks().to(reconfigure.reform())
                : Optional.of(sender.self() + " has no room on its disk");
        if (objection.isPresent()) {
            outcome.complete(new Reform.Outcome.Refused(objection.get()));
            return;
        }
        CompletableFuture<?> made = switch (reconfigure.reform()) {
            case Reform.Add(var node) -> raft.commit(members.withLearner(node));
            case Reform.Promote(var node) -> raft.commit(members.withVoter(node));
            case Reform.Remove(var node) -> raft.commit(members.without(node));
            case Reform.HandOver(var node) -> raft.handOver(node);
        };
        underWay = new InFlight(made, () -> outcome.complete(new Reform.Outcome.Done()), unknown, unknown);
    }

    private void finish(boolean hasSucceeded) {
        InFlight last = underWay;
        underWay = null;
        if (last != null) {
            (hasSucceeded ? last.succeeded() : last.failed()).run();
        }
        if (stall.isPresent() && hasSucceeded) {
            LOGGER.log(System.Logger.Level.INFO, "the leader takes writes again");
            replica.answer(); // A reform has no batch whose answer would have ended the stall.
        }
        stall = Optional.empty();
    }

    /// Gives up what is under way, and refuses what waits.
    void end() {
        term = 0;
        finish(false);
        replica.follow();
        reconfigurations.forEach(Call::refuse);
        reconfigurations.clear();
    }

    /// Tells how far a reader must have applied, when a majority has confirmed the lead. If it does
    /// not, or expired keys are still there, the reader is told nothing, and asks again.
    void confirm(Message.ReadIndexRequest wanted, Consumer<Message.ReadIndexReply> reader) throws IOException {
        if (isOn() && (!replica.hasOverdueKeys() || stall.isPresent())) {
            var _ = raft.confirm()
                    .thenAccept(index -> reader.accept(new Message.ReadIndexReply(wanted.question(), index)));
        }
    }
}

package dev.longboat.raft;

import dev.longboat.engine.internal.core.ReplicaEntry;
import dev.longboat.engine.internal.shared.Slip;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the leader of one term knows of the other nodes, and what it sends them. Confined to the
/// store-journal thread.
///
/// It also holds MicroRaft to true majorities. MicroRaft is content with two of four voters,
/// although a node that counts three or five can be elected without both. And it keeps the lead for
/// as long as learners answer.
final class FollowerTracker {
    private final int term;
    private final MessageSender sender;
    private final RaftLog log;
    private final int messageBytes;
    private final long begunMillis;
    private final ReadQuorum readQuorum;
    private final Map<NodeId, Progress> known = new HashMap<>();

    /// The last message to each node, without its entries.
    private final Map<NodeId, Message.AppendEntries> heartbeats = new TreeMap<>();

    /// When a message was last made.
    private long madeMillis;

    /// When a message was last made or repeated.
    private long sentMillis;

    /// The highest index and round that a node has confirmed, when it last answered, and what it
    /// could write then.
    private record Progress(long index, long round, long heardMillis, WriteCapacity capacity) {
        boolean can(WriteCapacity wanted) {
            return capacity.includes(wanted);
        }

        Progress then(Progress next) {
            return new Progress(
                    Math.max(index, next.index), Math.max(round, next.round), next.heardMillis, next.capacity);
        }
    }

    FollowerTracker(int term, MessageSender sender, RaftLog log, int messageBytes) {
        this.term = term;
        this.sender = sender;
        this.log = log;
        this.messageBytes = messageBytes;
        this.begunMillis = sender.millis();
        this.readQuorum = new ReadQuorum(sender);
    }

    int term() {
        return term;
    }

    /// Whether the next message to a node may wait, because it has no news and no read needs it.
    boolean maySpare(NodeId to) {
        Progress progress = known.get(to);
        return progress != null
                && progress.index() == log.last().index()
                && readQuorum.maySpare(to, log.applied().index(), log.members());
    }

    /// Returns a message with the next entries that a node lacks, which is sent now.
    ///
    /// @param guess the index that it is taken to have reached until it has answered
    Message.AppendEntries append(NodeId to, Message.Echo echo, long guess) throws IOException {
        Message.AppendEntries append = next(to, echo, guess);
        heartbeats.put(to, append.with(append.previous(), List.of()));
        madeMillis = sender.millis();
        sentMillis = madeMillis;
        return append;
    }

    /// Repeats the last messages if a heartbeat is overdue. This is safe, because the network may
    /// duplicate messages too. It stops after some seconds without a new message, because a leader
    /// with a slow disk should be replaced.
    void repeatHeartbeats() {
        long now = sender.millis();
        if (now - sentMillis >= 2 * MessageSender.HEARTBEAT_MILLIS
                && now - madeMillis < MessageSender.PATIENCE_MILLIS) {
            sentMillis = now;
            heartbeats.keySet().retainAll(log.members().all());
            heartbeats.forEach(sender::send);
        }
    }

    private Message.AppendEntries next(NodeId to, Message.Echo echo, long guess) throws IOException {
        long committed = log.applied().index();
        readQuorum.sent(to, committed);
        Progress progress = known.get(to);
        long reached = progress == null ? guess : progress.index();
        if (reached < log.base().index()) {
            return new Message.AppendEntries(term, echo, log.base(), true, committed, List.of());
        }
        List<Message.Entry> entries = new ArrayList<>();
        long bytes = 0;
        for (ReplicaEntry entry : log.after(reached)) {
            if (entries.size() == Raft.ENTRIES_MAX || bytes >= messageBytes) {
                break;
            }
            Optional<ByteBuffer> payload = log.read(entry, ReplicaEntry::payload);
            if (payload.isEmpty()) {
                break;
            }
            Optional<List<Slip>> slips = log.slipsOf(entry);
            entries.add(new Message.Entry(Math.toIntExact(entry.term()), entry.partCount(), payload.get(), slips));
            bytes += slips.map(SlipCache::bytes).orElse(0L);
            bytes += entry.partCount() > 0 ? messageBytes : payload.get().remaining();
        }
        return new Message.AppendEntries(term, echo, log.id(reached), false, committed, entries);
    }

    /// Takes an answer of this term.
    ///
    /// @return as much of it as MicroRaft may know
    Optional<Message.AppendReply> count(NodeId from, Message.AppendReply answer) {
        readQuorum.answered(from);
        Progress told = new Progress(answer.index(), answer.echo().round(), sender.millis(), answer.capacity());
        known.merge(from, told, Progress::then);
        Members members = log.members();
        if (sender.millis() - begunMillis >= MessageSender.SILENCE_MILLIS && !hasMajority(members)) {
            return Optional.empty();
        }
        if (members.voters().size() != 4) {
            return Optional.of(answer);
        }
        boolean isChanging = log.lastMembership().since() > log.applied().index(); // Then it asks for three.
        long index = isChanging ? answer.index() : Math.min(answer.index(), ofMajority(members, Progress::index));
        long round = Math.min(answer.echo().round(), ofMajority(members, Progress::round));
        return Optional.of(new Message.AppendReply(
                term, new Message.Echo(round, answer.echo().flow()), index, answer.capacity()));
    }

    /// Whether a node answers, and says that it cannot take its next entry.
    boolean isStalled(NodeId node) {
        Progress progress = known.get(node);
        return progress != null && answers(node) && !progress.can(WriteCapacity.ENTRIES);
    }

    /// Returns the highest number that enough voters have reached to be a majority with this node.
    private long ofMajority(Members members, ToLongFunction<Progress> number) {
        long[] reached = members.voters().stream()
                .map(known::get)
                .filter(Objects::nonNull)
                .mapToLong(number)
                .sorted()
                .toArray();
        int needed = members.majority() - 1;
        return reached.length < needed ? 0 : reached[reached.length - needed];
    }

    /// Whether a majority of these voters answers.
    boolean hasMajority(Members members) {
        return members.voters().stream().filter(this::answers).count() >= members.majority();
    }

    /// Whether a node has caught up, and the committed entries that it lacks weigh less than a
    /// message. For more it may turn out to have no room.
    boolean isAble(NodeId node) {
        Progress progress = known.get(node);
        if (progress == null || !hasCaughtUp(node)) {
            return false;
        }
        long applied = log.applied().index();
        long lacking = log.after(progress.index()).stream()
                .filter(entry -> entry.index() <= applied)
                .mapToLong(entry -> entry.partCount() > 0 ? messageBytes : entry.weight())
                .sum();
        return lacking < messageBytes;
    }

    /// Whether all voters have answered in this term, or have had the time for it.
    boolean areKnown() {
        return sender.millis() - begunMillis >= MessageSender.SILENCE_MILLIS
                || log.members().voters().stream().allMatch(this::answers);
    }

    boolean haveAllVotersCaughtUp() {
        return sender.others(log.members().voters()).stream().allMatch(this::hasCaughtUp);
    }

    /// Whether another voter could be elected, and could then commit. Either the voters that lack
    /// an entry elect one of them, which takes it back. Or a sound voter has the whole log, and may
    /// send what this node cannot.
    ///
    /// @param hasRoomHere whether this node has room for a membership entry
    boolean couldAnotherCommit(boolean hasRoomHere) {
        int majority = log.members().majority();
        LongPredicate couldContinue = index ->
                countVoters(other -> other.can(other.index() < index ? WriteCapacity.ENTRIES : WriteCapacity.NOTES))
                                + (hasRoomHere ? 1 : 0)
                        >= majority;
        long last = log.last().index();
        for (long kept = log.applied().index(); kept < last; kept++) {
            long index = kept;
            if (countVoters(other -> other.index() <= index && other.can(WriteCapacity.VOTES)) >= majority
                    && couldContinue.test(index)) {
                return true;
            }
        }
        return countVoters(other -> other.index() == last && other.can(WriteCapacity.PUTS)) > 0
                && couldContinue.test(last);
    }

    /// Counts among the other voters that answer.
    private long countVoters(Predicate<Progress> isSo) {
        return log.members().voters().stream()
                .filter(this::answers)
                .map(known::get)
                .filter(Objects::nonNull)
                .filter(isSo)
                .count();
    }

    /// Says for people what is known of each voter that lacks the last entry.
    String describeLaggards() {
        return sender.others(log.members().voters()).stream()
                .flatMap(node -> describeLag(node).map(lag -> sender.name(node) + " " + lag).stream())
                .collect(Collectors.joining("; "));
    }

    private Optional<String> describeLag(NodeId node) {
        Progress progress = known.get(node);
        if (progress == null || !answers(node)) {
            return Optional.of("does not answer");
        }
        if (progress.index() == log.last().index()) {
            return Optional.empty();
        }
        if (needsSnapshot(node)) {
            return Optional.of("needs a snapshot, and disk space for it");
        }
        return Optional.of(isStalled(node) ? "lacks disk space or needs a snapshot" : "has not got it");
    }

    private boolean answers(NodeId node) {
        Progress progress = known.get(node);
        return node.equals(sender.self())
                || (progress != null && sender.millis() - progress.heardMillis() < MessageSender.SILENCE_MILLIS);
    }

    /// Whether a node answers, lacks no more entries than a message can bring, and can take them.
    boolean hasCaughtUp(NodeId node) {
        Progress progress = known.get(node);
        return progress != null
                && answers(node)
                && !isStalled(node)
                && progress.index() >= Math.max(log.base().index(), log.last().index() - Raft.ENTRIES_MAX);
    }

    /// Whether a node has said that it could take puts as the leader.
    boolean takesPuts(NodeId node) {
        Progress progress = known.get(node);
        return progress != null && progress.can(WriteCapacity.PUTS);
    }

    /// Whether a node has confirmed all that is applied here.
    boolean hasAllApplied(NodeId node) {
        Progress progress = known.get(node);
        return progress != null && progress.index() >= log.applied().index();
    }

    /// Whether another member lacks applied entries, and could still catch up without a snapshot.
    boolean mayNeedTheBacklog() {
        return log.members().all().stream()
                .filter(node -> !node.equals(sender.self()) && !node.isFront())
                .anyMatch(node -> !hasAllApplied(node) && !needsSnapshot(node));
    }

    /// Whether a node is known to lack entries that are older than the backlog.
    private boolean needsSnapshot(NodeId node) {
        Progress progress = known.get(node);
        return progress != null && progress.index() < log.base().index();
    }

    /// The voters that have caught up, with the best successor first: one that is not full, and
    /// then the one that would take over soonest.
    Stream<NodeId> successors() {
        Comparator<Progress> byFitness = Comparator.comparing(Progress::capacity)
                .thenComparingLong(Progress::index)
                .thenComparingLong(Progress::heardMillis);
        return log.members().voters().stream()
                .filter(this::hasCaughtUp)
                .sorted(Comparator.comparing(node -> Objects.requireNonNull(known.get(node)), byFitness.reversed()));
    }

    /// The lowest index of the nodes that have answered lately and have a use for the backlog. One
    /// that must fetch a snapshot has none until it has begun. Fronts do not count.
    long slowestIndex(Predicate<NodeId> isCopying) {
        long slowest = Long.MAX_VALUE;
        for (Map.Entry<NodeId, Progress> each : known.entrySet()) {
            NodeId node = each.getKey();
            Progress progress = each.getValue();
            boolean hasUse = (!needsSnapshot(node) || isCopying.test(node)) && !node.isFront();
            if (hasUse && sender.millis() - progress.heardMillis() < MessageSender.PATIENCE_MILLIS) {
                slowest = Math.min(slowest, progress.index());
            }
        }
        return slowest;
    }
}

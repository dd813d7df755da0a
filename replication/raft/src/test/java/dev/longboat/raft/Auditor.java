package dev.longboat.raft;

import dev.longboat.api.StoreException;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.NodeLayout;
import dev.longboat.engine.internal.core.ReplicaEntry;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads all messages, and holds the nodes to what they say there. So a broken promise is found
/// even in a history in which nobody happens to rely on it (RA1, RA4, RA5, RA13, RA22). Confined
/// to the test's thread.
final class Auditor {
    private final Simulation simulation;
    private final World world;
    private final Map<Seat, NodeId> votes = new HashMap<>();
    private final Map<Seat, Long> confirmed = new HashMap<>();
    private final Map<Seat, Long> heardMillis = new HashMap<>();
    private final Map<Integer, NodeId> leaders = new HashMap<>();
    private final Map<NodeId, Long> terms = new HashMap<>();
    private final Set<NodeId> addressed = new HashSet<>();

    /// The newest members that each term's leader has sent. They count before they are applied.
    private final Map<Long, MembershipEntry> proposed = new HashMap<>();

    /// Whose answers wait in the inbox of each machine. A pause may come before its next step.
    private final Map<Machine, Set<Seat>> unread = new HashMap<>();

    /// The nodes that were started from an old snapshot, and have not copied the store since.
    private final Set<NodeId> restored = new HashSet<>();

    /// Those of them that have been told so.
    private final Set<NodeId> setBack = new HashSet<>();

    /// The nodes that knew of a loss before the last probe came, as after damage to their journal.
    private final Set<NodeId> aware = new HashSet<>();

    /// The machines that have been sent a part or a snapshot since their entries were last read.
    private final Set<Machine> supplied = new HashSet<>();

    /// The nodes that have lost their log and have asked the voters, with the most recent log that
    /// they were told of. An entry beyond it was never committed, and no disk has it.
    private final Map<NodeId, EntryId> surviving = new HashMap<>();

    /// A node in a term.
    private record Seat(NodeId node, long term) {}

    Auditor(Simulation simulation, World world) {
        this.simulation = simulation;
        this.world = world;
    }

    /// Excuses what a node has forgotten, until a leader has shown it.
    void restored(NodeId node) {
        restored.add(node);
        terms.remove(node);
    }

    /// Notes that a node has gone on with a snapshot.
    void exchanged(NodeId node) {
        restored.remove(node);
        setBack.remove(node);
    }

    void sent(Machine machine, Envelope envelope) {
        NodeId from = envelope.from();
        addressed.add(envelope.to());
        boolean isOfElection =
                envelope.message() instanceof Message.RequestVote || envelope.message() instanceof Message.VoteReply;
        world.require(
                !isOfElection || !setBack.contains(from), () -> from + " takes part in an election while set back");
        switch (envelope.message()) {
            case Message.RequestVote trial
            when trial.isTrial() -> {
                long promised = owed(new Seat(from, trial.term() - 1));
                world.require(
                        trial.last().index() >= promised || restored.contains(from),
                        () -> from + " has lost entry " + promised + ", which it had confirmed");
            }
            case Message.RequestVote voteRequest -> voted(machine, voteRequest.term(), from);
            case Message.VoteReply vote
            when vote.isGranted() && !vote.isTrial() -> voted(machine, vote.term(), envelope.to());
            case Message.AppendEntries append -> {
                NodeId first = leaders.putIfAbsent(append.term(), from);
                world.require(first == null || first.equals(from), () -> "two leaders in term " + append.term());
                append.entries().stream()
                        .flatMap(entry -> ReplicaEntry.noteIn(entry.payload()).stream())
                        .map(MembershipEntry::parse)
                        .forEach(note -> proposed.merge(
                                (long) append.term(), note, (old, next) -> next.since() > old.since() ? next : old));
            }
            case Message.AppendReply answer -> {
                world.require(addressed.contains(from), () -> from + " answers for another node");
                world.require(
                        hasWhole(machine, answer.index()),
                        () -> from + " confirms an entry that it has not received whole");
                confirmed.merge(new Seat(from, answer.term()), answer.index(), Math::max);
                if (answer.index() >= confirmed.getOrDefault(new Seat(from, answer.term()), 0L)) {
                    surviving.remove(from);
                }
            }
            case Message.Repair(RepairMessage.LogEndRequest _) -> surviving.putIfAbsent(from, EntryId.NONE);
            case Message.RolledBack _ -> {
                world.require(
                        restored.contains(from) || aware.contains(from),
                        () -> from + " lacks an entry that was confirmed in its name");
                setBack.add(from);
            }
            case Message.PartReply _ -> world.note("parts", from);
            default -> {}
        }
    }

    /// The index that a node must still have of what it has confirmed in a term.
    private long owed(Seat seat) {
        long promised = confirmed.getOrDefault(seat, 0L);
        EntryId last = surviving.get(seat.node());
        return last == null
                ? promised
                : Math.min(promised, Math.max(last.index(), simulation.ledger().index()));
    }

    /// Reads the uncommitted entries up to an index from a copy of the machine's disk, if they may
    /// have come from a damaged one.
    private boolean hasWhole(Machine machine, long index) {
        long committed = simulation.ledger().index();
        if (index <= committed || !supplied.remove(machine) || !simulation.rot().hasStruckOnlyOthers(machine)) {
            return true;
        }
        SimDisk copy = machine.disk().crash(CrashChoice.keepAll());
        copy.capacityBytes(1L << 50);
        try (Replica replica = IdleHost.open(
                copy, NodeLayout.storeOn(copy), simulation.options().store())) {
            for (ReplicaEntry entry : replica.takeFound()) {
                boolean counts = entry.index() > Math.max(committed, replica.appliedIndex()) && entry.index() <= index;
                for (int part = 0; counts && part < entry.partCount(); part++) {
                    var _ = entry.part(part);
                }
            }
            return true;
        } catch (IOException | StoreException _) {
            return false;
        }
    }

    private void voted(Machine voter, int term, NodeId candidate) {
        NodeId first = votes.putIfAbsent(new Seat(voter.id(), term), candidate);
        world.require(first == null || first.equals(candidate), () -> voter + " votes twice in term " + term);
        if (first == null) {
            NodeFile durable = durableFile(voter);
            world.require(
                    durable.term() == term && durable.vote().equals(Optional.of(candidate)),
                    () -> "a power cut would take the vote of " + voter);
        }
    }

    private static NodeFile durableFile(Machine machine) {
        try (DiskFile file = machine.disk().crash(CrashChoice.dropAll()).openToRead(NodeFile.NAME)) {
            byte[] bytes = new byte[(int) file.size()];
            file.readFully(ByteBuffer.wrap(bytes), 0);
            return NodeFile.decode(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void arrived(Machine receiver, Envelope envelope) {
        if (envelope.message() instanceof Message.AppendReply answer) {
            unread.computeIfAbsent(receiver, _ -> new HashSet<>()).add(new Seat(envelope.from(), answer.term()));
        } else if (envelope.message() instanceof Message.PartReply
                || envelope.message() instanceof Message.SnapshotReply) {
            supplied.add(receiver);
        } else if (envelope.message() instanceof Message.Repair(RepairMessage.LogEndReply reply)) {
            surviving.computeIfPresent(receiver.id(), (_, last) -> last.isBefore(reply.last()) ? reply.last() : last);
        } else if (envelope.message() instanceof Message.RollbackProbe) {
            aware.remove(receiver.id());
            receiver.node().filter(Node::isSetBack).ifPresent(node -> aware.add(node.id()));
        }
    }

    /// Checks a node after a step, in which it has heard all that had arrived.
    void check(Machine machine, NodeStatus status) {
        unread.getOrDefault(machine, Set.of()).forEach(seat -> heardMillis.put(seat, machine.monotonicMillis()));
        unread.remove(machine);
        NodeId node = machine.id();
        Long before = terms.put(node, status.term());
        world.require(before == null || before <= status.term(), () -> "the term of " + node + " has gone back");
        if (status.role() == NodeStatus.Role.LEADING) {
            world.require(
                    isMajority(node, status.term(), status.members(), confirmed, status.appliedIndex()),
                    () -> "no majority has entry " + status.appliedIndex());
            long lately = machine.monotonicMillis() - 4 * MessageSender.SILENCE_MILLIS;
            Members newest = Optional.ofNullable(proposed.get(status.term()))
                    .filter(note -> note.since() > status.appliedIndex())
                    .map(MembershipEntry::members)
                    .orElse(status.members());
            world.require(
                    isMajority(node, status.term(), status.members(), heardMillis, lately)
                            || isMajority(node, status.term(), newest, heardMillis, lately),
                    () -> node + " goes on leading without a majority");
        }
    }

    private static boolean isMajority(NodeId leader, long term, Members members, Map<Seat, Long> numbers, long least) {
        int count = 0;
        for (NodeId voter : members.voters()) {
            if (voter.equals(leader) || numbers.getOrDefault(new Seat(voter, term), Long.MIN_VALUE) >= least) {
                count++;
            }
        }
        return count >= members.majority();
    }
}

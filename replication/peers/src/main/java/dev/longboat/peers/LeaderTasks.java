package dev.longboat.peers;

import dev.longboat.api.SpaceStatistics;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeId;
import dev.longboat.raft.NodeStatus;
import dev.longboat.raft.Reform;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// What a leader does unasked: it lets nodes in, keeps its leases to what they have room for, and
/// hands over if its disk is full or its clock is wrong. Confined to the thread that runs the
/// [MemberTasks].
final class LeaderTasks {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.peers.Steward");

    private final MemberContext context;
    private final DiskSpaceCheck diskSpaceCheck;

    /// For how many leases the other members had room when they were heard last.
    private final Map<NodeId, Integer> leasesHeldMax = new HashMap<>();

    /// What this node has seen since it has begun to lead.
    private AdmissionPolicy admissionPolicy = new AdmissionPolicy();

    LeaderTasks(MemberContext context) {
        this.context = context;
        this.diskSpaceCheck =
                new DiskSpaceCheck(context.options().node().store().ballastBytes());
    }

    /// Makes at most one reform, and waits for it.
    void step(Node node) throws IOException {
        NodeStatus status = node.status();
        KnownPeers knownPeers = context.knownPeers();
        node.noteOthersLeasesHeldMax(leasesOfTheSmallest(knownPeers));
        boolean isCurrent = knownPeers.members().equals(status.members());
        boolean leads = status.role() == NodeStatus.Role.LEADING;
        boolean staysFull = diskSpaceCheck.staysFull(
                leads && node.store().statistics().space().alarm() == SpaceStatistics.Alarm.DISK_FULL,
                context.clock().monotonicNanos());
        if (!leads) {
            admissionPolicy = new AdmissionPolicy();
            return;
        }
        if (!isCurrent) {
            return;
        }
        List<PeerHello> answering = context.peers().peerHellos();
        AdmissionPolicy.Due due =
                admissionPolicy.due(knownPeers, answering, context.clock().monotonicNanos());
        for (NodeId impostor : due.impostors()) {
            context.book().update(known -> known.dismissing(impostor));
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "rejected a second node named " + name(impostor, knownPeers, answering));
        }
        for (Reform reform : due.reforms()) {
            if (isMade(node, reform, name(reform.node(), knownPeers, answering))) {
                return;
            }
        }
        if (staysFull) {
            handOverForDisk(node, status, freeBytes(status, answering));
        } else {
            handOverForClock(node, freeBytes(status, answering));
        }
    }

    private void handOverForDisk(Node node, NodeStatus status, Map<NodeId, Long> free) throws IOException {
        Map<NodeId, Long> ahead = aheadMillis(node);
        Predicate<NodeId> hasGoodClock = other -> ClockSkewCheck.isNear(ahead.getOrDefault(other, Long.MAX_VALUE));
        long ownBytes = context.directory().disk().usableBytes();
        diskSpaceCheck
                .successor(ownBytes, free, status.members().majority(), hasGoodClock)
                .ifPresent(other -> handOver(node, other, "this machine's disk is full"));
    }

    private void handOverForClock(Node node, Map<NodeId, Long> free) {
        ClockSkewCheck.successor(aheadMillis(node))
                .filter(median -> !diskSpaceCheck.isNearlyFull(free.getOrDefault(median, -1L))) // It would hand back.
                .filter(median -> !hasSlowDisk(median)) // So would this one.
                .ifPresent(median -> handOver(node, median, "this machine's clock is more than a second off"));
    }

    private boolean hasSlowDisk(NodeId other) {
        return context.peers().state(other).filter(NodeState::getSlowDisk).isPresent();
    }

    private void handOver(Node node, NodeId successor, String reason) {
        if (isMade(node, new Reform.HandOver(successor), context.knownPeers().name(successor))) {
            LOGGER.log(System.Logger.Level.WARNING, "leadership is transferred because " + reason);
        }
    }

    /// The free space of the other voters that are ready.
    private static Map<NodeId, Long> freeBytes(NodeStatus status, List<PeerHello> answering) {
        Map<NodeId, Long> free = new HashMap<>();
        for (PeerHello other : answering) {
            if (status.members().voters().contains(other.id()) && other.state().getReady()) {
                free.put(other.id(), other.state().getFreeBytes());
            }
        }
        return free;
    }

    /// Fronts do not count, or anybody who started a small one would stop all grants.
    private int leasesOfTheSmallest(KnownPeers knownPeers) {
        context.peers().peerHellos().forEach(other -> leasesHeldMax.put(other.id(), other.leasesHeldMax()));
        leasesHeldMax.keySet().removeIf(other -> other.isFront() || !knownPeers.isMember(other));
        return leasesHeldMax.values().stream().reduce(Integer.MAX_VALUE, Math::min);
    }

    private static String name(NodeId node, KnownPeers knownPeers, List<PeerHello> answering) {
        return answering.stream()
                .filter(other -> other.id().equals(node))
                .map(PeerHello::name)
                .findFirst()
                .orElseGet(() -> knownPeers.name(node));
    }

    private Map<NodeId, Long> aheadMillis(Node node) {
        Map<NodeId, Long> ahead = new HashMap<>(Map.of(node.id(), 0L));
        for (NodeId voter : node.status().members().voters()) {
            context.peers()
                    .find(voter)
                    .filter(other -> other.peerHello().state().getReady())
                    .ifPresent(other -> other.aheadMillis().ifPresent(by -> ahead.put(voter, by)));
        }
        return ahead;
    }

    /// A hand-over counts once it has begun, because a node without room to record the next term
    /// never learns its outcome.
    private static boolean isMade(Node node, Reform reform, String name) {
        boolean isMade = switch (node.reform(reform).join()) {
            case Reform.Outcome.Done _ -> true;
            case Reform.Outcome.Refused _ -> false;
            case Reform.Outcome.Unknown _ -> reform instanceof Reform.HandOver;
        };
        if (!isMade) {
            return false;
        }
        LOGGER.log(
                System.Logger.Level.INFO,
                switch (reform) {
                    case Reform.Remove(var front)
                    when front.isFront() -> "the front server " + name + " does not answer, and is forgotten";
                    case Reform.Add(var front) when front.isFront() -> name + " has joined as a front server";
                    case Reform.Remove _ -> "the former " + name + " is removed, because a new node has its name";
                    case Reform.Add _ -> name + " has joined as a learner";
                    case Reform.Promote _ -> name + " has caught up, and has a vote now";
                    case Reform.HandOver _ -> name + " has been asked to become the leader";
                });
        return true;
    }
}

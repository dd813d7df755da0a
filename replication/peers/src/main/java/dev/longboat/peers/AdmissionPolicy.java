package dev.longboat.peers;

import dev.longboat.raft.Members;
import dev.longboat.raft.NodeId;
import dev.longboat.raft.Reform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Decides what a leader does about nodes that want to come in. Each step follows from the members
/// and the hellos, so any leader can go on where another has stopped; it only begins its waits
/// anew. Confined to the thread that runs the [MemberTasks].
///
/// An applicant takes the place of the member of its name: that one is removed, the applicant is
/// added as a learner, and it is promoted when it has caught up. But if that member still answers,
/// the applicant is turned away for good, or it would oust the member at its next restart.
///
/// A front takes the place of no other kind of node. It is removed when it has been silent for
/// long, and applies again if it comes back.
final class AdmissionPolicy {
    /// How long a member is given to answer, unless the applicant is found at its very address.
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /// How long a front may be silent.
    static final Duration ABSENCE_MAX = Duration.ofMinutes(10);

    /// Since when each applicant has been heard.
    private final Map<NodeId, Long> sinceNanos = new HashMap<>();

    /// Since when each front has been missed.
    private final Map<NodeId, Long> missedNanos = new HashMap<>();

    /// What is due. Immutable.
    ///
    /// @param reforms are to be tried in turn, until one is made
    /// @param impostors the applicants that are to be turned away
    record Due(List<Reform> reforms, List<NodeId> impostors) {}

    /// @param knownPeers has the committed members
    /// @param answering the last hellos of the nodes that answer
    Due due(KnownPeers knownPeers, List<PeerHello> answering, long nowNanos) {
        List<NodeId> ids = answering.stream().map(PeerHello::id).toList();
        sinceNanos.keySet().retainAll(ids);
        Members members = knownPeers.members();
        List<Reform> reforms = new ArrayList<>();
        List<NodeId> impostors = new ArrayList<>();
        for (PeerHello other : answering) {
            if (deservesVote(other, members)) {
                reforms.add(new Reform.Promote(other.id()));
            }
            if (!other.isApplying()
                    || knownPeers.isMember(other.id())
                    || knownPeers.gone().contains(other.id())) {
                continue;
            }
            boolean isOverdue = nowNanos - sinceNanos.computeIfAbsent(other.id(), _ -> nowNanos) >= PATIENCE_NANOS;
            Optional<Contact> namesake = knownPeers.member(other.name()).flatMap(knownPeers::contact);
            if (namesake.isEmpty()) {
                reforms.add(new Reform.Add(other.id()));
            } else if (other.id().isFront() && !namesake.get().id().isFront()) {
                impostors.add(other.id());
            } else if (namesake.get().equals(knownPeers.self())
                    || ids.contains(namesake.get().id())) {
                if (isOverdue) {
                    impostors.add(other.id());
                }
            } else if (isOverdue
                    || namesake.get().address().equals(other.contact().address())) {
                reforms.add(new Reform.Remove(namesake.get().id()));
            }
        }
        forgotten(members, ids, nowNanos).forEach(front -> reforms.add(new Reform.Remove(front)));
        return new Due(reforms, impostors);
    }

    private List<NodeId> forgotten(Members members, List<NodeId> answering, long nowNanos) {
        List<NodeId> missed = members.learners().stream()
                .filter(node -> node.isFront() && !answering.contains(node))
                .toList();
        missedNanos.keySet().retainAll(missed);
        missed.forEach(front -> missedNanos.putIfAbsent(front, nowNanos));
        return missed.stream()
                .filter(front -> nowNanos - missedNanos.getOrDefault(front, nowNanos) >= ABSENCE_MAX.toNanos())
                .toList();
    }

    private static boolean deservesVote(PeerHello other, Members members) {
        return members.learners().contains(other.id())
                && !other.id().isFront()
                && other.state().getReady()
                && DamageRules.mayBePromoted(other.state())
                && !other.contact().staysLearner()
                && members.voters().size() < Members.VOTERS_MAX;
    }
}

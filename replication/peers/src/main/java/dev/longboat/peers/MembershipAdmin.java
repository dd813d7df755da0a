package dev.longboat.peers;

import dev.longboat.api.NotLeadingException;
import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.peers.Answer;
import dev.longboat.proto.peers.Question;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterChanged;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeId;
import dev.longboat.raft.NodeStatus;
import dev.longboat.raft.Reform;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Makes the membership changes and leadership transfers that operators ask for, at the leader. The
/// methods wait, and throw a [RefusedException] or a [NotLeadingException]. Safe for concurrent
/// use.
record MembershipAdmin(MemberContext context) {
    private static final Pattern ID = Pattern.compile("\\b[0-9a-f]{16}\\b");
    private static final long LOOK_MILLIS = 50;

    /// How often to look for a leader; this takes five seconds.
    private static final int LOOKS = 100;

    static RefusedException refusal(String reason) {
        return new RefusedException(Failure.of(ErrorReason.CLUSTER_REFUSED, reason));
    }

    /// Throws the [#refusal] with this reason unless a condition holds.
    static void require(boolean holds, String reason) {
        if (!holds) {
            throw refusal(reason);
        }
    }

    /// Has the leader make a change, whichever node that is or becomes.
    ClusterChanged ask(ClusterChange change) {
        for (int look = 1; ; look++) {
            try {
                Node node = context.health().node().orElseThrow(NotLeadingException::before);
                NodeId leader = leader(node).orElseThrow(NotLeadingException::before);
                return leader.equals(node.id()) ? make(change) : forward(change, leader);
            } catch (NotLeadingException e) {
                if (e.perhapsDone() || look == LOOKS || !context.driver().pause(LOOK_MILLIS)) {
                    throw e;
                }
            }
        }
    }

    /// A node without room to record a new term learns of its leader only from the hellos.
    private Optional<NodeId> leader(Node node) {
        NodeStatus status = node.status();
        return context.peers().peerHellos().stream()
                .filter(other -> other.state().getRole() == NodeState.Role.LEADER)
                .filter(other -> other.state().getTerm() > status.term())
                .max(Comparator.comparingLong(other -> other.state().getTerm()))
                .map(PeerHello::id)
                .or(status::leader);
    }

    private ClusterChanged forward(ClusterChange change, NodeId leader) {
        ConnectedPeers.ConnectedPeer peer = context.peers().find(leader).orElseThrow(NotLeadingException::before);
        Answer answer = peer.outbound()
                .tryAsk(Question.newBuilder().setChange(change))
                .orElseThrow(NotLeadingException::meanwhile);
        if (answer.hasPerhapsChanged()) {
            throw answer.getPerhapsChanged() ? NotLeadingException.meanwhile() : NotLeadingException.before();
        }
        require(answer.hasChanged(), answer.getRefusal());
        return answer.getChanged();
    }

    /// Makes a change if this node leads.
    ClusterChanged make(ClusterChange change) {
        Node node = context.health().node().filter(MembershipAdmin::leads).orElseThrow(NotLeadingException::before);
        String message = switch (change.getChangeCase()) {
            case PROMOTE -> promote(node, member(change.getPromote()));
            case REMOVE -> remove(node, member(change.getRemove()));
            case TRANSFER ->
                transfer(node, change.getTransfer().isEmpty() ? successor(node) : member(change.getTransfer()));
            case ADD, CHANGE_NOT_SET -> throw refusal("the request names no change that a leader makes");
        };
        return ClusterChanged.newBuilder()
                .setMessage(message)
                .setLeader(leader(node).map(this::name).orElse(""))
                .build();
    }

    private String promote(Node node, NodeId learner) {
        require(!node.status().members().voters().contains(learner), name(learner) + " has a vote already");
        requireRoom(learner);
        refuseIf(learner, state -> !DamageRules.mayBePromoted(state), "gets no vote yet");
        reform(node, new Reform.Promote(learner));
        return name(learner) + " has a vote now.";
    }

    /// A leader cannot remove itself. It hands over, and whoever is elected is asked.
    private String remove(Node node, NodeId member) {
        String name = name(member);
        if (member.isFront() && answers(node, member)) {
            throw refusal(name + " is a front server, and would come back at once: stop it first");
        }
        List<NodeId> rest = node.status().members().voters().stream()
                .filter(voter -> !voter.equals(member))
                .toList();
        require(!rest.isEmpty(), name + " is the only voter");
        long answering = rest.stream().filter(voter -> answers(node, voter)).count();
        require(answering > rest.size() / 2, "without " + name + ", no majority would answer");
        requireNoLastCopy(member, answers(node, member));
        if (!member.equals(node.id())) {
            reform(node, new Reform.Remove(member));
            return name + " has been removed. Stop it if it still runs.";
        }
        if (readyVotersWithRoom(node).size() <= rest.size() / 2) {
            throw refusal("without " + name + ", no majority would be ready and have disk space");
        }
        var _ = handOver(node, successor(node));
        throw NotLeadingException.before(); // This makes ask() repeat the removal at the new leader.
    }

    /// The member may have the last good copy of what another one lacks.
    private void requireNoLastCopy(NodeId member, boolean answers) {
        Predicate<NodeState> depends = answers ? DamageRules::dependsOnOthers : DamageRules::dependsOnTheSilent;
        List<String> damaged = context.knownPeers().members().all().stream()
                .filter(other -> !other.equals(member) && !other.isFront())
                .filter(other -> state(other).filter(depends).isPresent())
                .map(this::name)
                .sorted()
                .toList();
        if (!damaged.isEmpty()) {
            throw refusal(
                    Phrases.listed(damaged, "is", "are") + " damaged, and " + name(member)
                            + " may have the last good copy: try again when lbclient cluster status names no damage (docs/damage.md)");
        }
    }

    private void refuseIf(NodeId member, Predicate<NodeState> isTooDamaged, String consequence) {
        Optional<NodeState> damaged = state(member).filter(isTooDamaged);
        if (damaged.isPresent()) {
            throw refusal(name(member) + " " + consequence + ": "
                    + DamageRules.faults(damaged.get()).collect(Collectors.joining(", and ")));
        }
    }

    private Optional<NodeState> state(NodeId member) {
        return member.equals(context.self().id())
                ? Optional.of(context.health().state())
                : context.peers().state(member);
    }

    /// A leader that takes puts does not give way to one that would refuse them.
    private String transfer(Node node, NodeId successor) {
        boolean isFull =
                context.peers().state(successor).filter(NodeState::getFull).isPresent();
        if (isFull && node.status().room() == NodeStatus.Room.ENOUGH) {
            throw refusal(name(successor) + " has no room on its disk or in its quota, and would refuse puts");
        }
        if (successor.equals(node.id())) {
            return name(successor) + " leads already.";
        }
        refuseIf(successor, state -> state.getDifference().getOutvoted(), "cannot lead");
        if (!context.health().state().getDamage().getFailsCalls()) {
            refuseIf(successor, state -> state.getDamage().getFailsCalls(), "cannot lead");
        }
        NodeId elected = handOver(node, successor);
        require(elected.equals(successor), name(elected) + " has been elected instead of " + name(successor));
        return name(successor) + " leads now.";
    }

    /// Returns the next leader, which may be another node if the successor is slow.
    private NodeId handOver(Node node, NodeId successor) {
        requireRoom(successor);
        try {
            reform(node, new Reform.HandOver(successor));
        } catch (NotLeadingException e) {
            if (!e.perhapsDone()) {
                throw e;
            }
        }
        for (int look = 0; look < LOOKS; look++) {
            Optional<NodeId> leader = leader(node).filter(other -> !other.equals(node.id()));
            if (leader.isPresent()) {
                return leader.get();
            }
            if (!context.driver().pause(LOOK_MILLIS)) {
                break;
            }
        }
        throw NotLeadingException.meanwhile();
    }

    /// The leader's node hears nothing from one that has no room to record its term, and so could
    /// not name the cause.
    private void requireRoom(NodeId member) {
        NodeState state = context.peers().state(member).orElseThrow(() -> refusal(name(member) + " does not answer"));
        require(!state.getStalled(), name(member) + " has no room on its disk");
    }

    private NodeId successor(Node node) {
        return readyVotersWithRoom(node).stream()
                .filter(other -> !other.state().getDifference().getOutvoted())
                .max(Comparator.comparing((PeerHello other) -> !other.state().getFull())
                        .thenComparingLong(other -> other.state().getAppliedIndex()))
                .orElseThrow(() -> refusal("no other voter is ready and has disk space"))
                .id();
    }

    /// This leaves out the node itself.
    private List<PeerHello> readyVotersWithRoom(Node node) {
        List<NodeId> voters = node.status().members().voters();
        return context.peers().peerHellos().stream()
                .filter(other -> voters.contains(other.id()))
                .filter(other -> other.state().getReady() && !other.state().getStalled())
                .toList();
    }

    private boolean answers(Node node, NodeId other) {
        return other.equals(node.id()) || context.peers().find(other).isPresent();
    }

    private void reform(Node node, Reform reform) {
        switch (node.reform(reform).join()) {
            case Reform.Outcome.Done _ -> {}
            case Reform.Outcome.Refused _ when !leads(node) -> throw NotLeadingException.before();
            case Reform.Outcome.Refused(var reason) ->
                throw refusal(ID.matcher(reason).replaceAll(id -> name(NodeId.parse(id.group()))));
            case Reform.Outcome.Unknown _ -> throw NotLeadingException.meanwhile();
        }
    }

    private static boolean leads(Node node) {
        return node.status().role() == NodeStatus.Role.LEADING;
    }

    private NodeId member(String nameOrId) {
        KnownPeers knownPeers = context.knownPeers();
        return knownPeers.member(nameOrId).orElseThrow(() -> {
            List<String> names = knownPeers.members().all().stream()
                    .map(knownPeers::name)
                    .sorted()
                    .toList();
            return refusal("there is no member \"" + nameOrId + "\"; the cluster has " + Phrases.listed(names));
        });
    }

    private String name(NodeId node) {
        return context.knownPeers().name(node);
    }
}

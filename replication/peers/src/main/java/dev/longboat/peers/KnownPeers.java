package dev.longboat.peers;

import dev.longboat.raft.Cluster;
import dev.longboat.raft.Members;
import dev.longboat.raft.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What a node knows of its cluster beside Raft, and keeps over a restart. Immutable.
///
/// @param isSecure whether the nodes speak TLS
/// @param plan the list with which it is started; empty if it has joined by a ticket
/// @param committed the newest members of which it has heard; empty until it has a cluster
/// @param others the contacts of the other members
/// @param gone the nodes that have been removed or turned away. They never become members again.
///     Fronts that were removed are not among them
/// @param issuedTickets the tickets that it has issued
record KnownPeers(
        Contact self,
        boolean isSecure,
        Optional<Plan> plan,
        Optional<CommittedMembers> committed,
        List<Contact> others,
        List<NodeId> gone,
        List<IssuedTicket> issuedTickets) {
    /// Ends the objection to a node with this node's id. Other builds are understood by these
    /// words.
    static final String SAME_NODE = " are the same node, or one has a copy of the other's directory";

    KnownPeers {
        others = others.stream().sorted(Comparator.comparing(Contact::id)).toList();
        gone = gone.stream().distinct().sorted().toList();
        issuedTickets = List.copyOf(issuedTickets);
    }

    /// Returns the known peers of a node that has no cluster yet.
    static KnownPeers of(Contact self, boolean isSecure, Optional<Plan> plan) {
        return new KnownPeers(self, isSecure, plan, Optional.empty(), List.of(), List.of(), List.of());
    }

    Optional<Cluster> cluster() {
        return committed.map(CommittedMembers::cluster);
    }

    /// The committed members of a node that has a cluster.
    Members members() {
        return committed.orElseThrow().members();
    }

    /// The ids of all committed members; none until the node has a cluster.
    List<NodeId> memberIds() {
        return committed.isPresent() ? members().all() : List.of();
    }

    /// The committed voters; none until the node has a cluster.
    List<NodeId> voters() {
        return committed.isPresent() ? members().voters() : List.of();
    }

    boolean isMember(NodeId node) {
        return committed.filter(known -> known.has(node)).isPresent();
    }

    /// Whether this node has been removed or turned away.
    boolean isDismissed() {
        return gone.contains(self.id());
    }

    Optional<Contact> contact(NodeId node) {
        return Stream.concat(Stream.of(self), others.stream())
                .filter(contact -> contact.id().equals(node))
                .findFirst();
    }

    /// Returns the name of a node, or its id if the name is not known.
    String name(NodeId node) {
        return contact(node).map(Contact::name).orElseGet(node::toString);
    }

    Optional<NodeId> member(String nameOrId) {
        return memberIds().stream()
                .filter(node -> name(node).equals(nameOrId) || node.toString().equals(nameOrId))
                .findFirst();
    }

    /// Says why this node must have nothing to do with another; empty if it may. The sentence suits
    /// the logs of both.
    ///
    /// @param isSecretProved whether both have the [ClusterSecret]. It stands in for the list of
    ///     a node that has joined without one
    Optional<String> objection(PeerHello other, boolean isSecretProved) {
        String both = self.name() + " at " + self.address() + " and " + other.name() + " at "
                + other.contact().address();
        if (other.id().equals(self.id())) {
            return Optional.of(both + SAME_NODE);
        }
        if (committed.isPresent() && other.committed().isPresent()) {
            return Optional.of(
                            both + " belong to different clusters; a node enters another only with an empty directory")
                    .filter(_ -> !cluster().equals(other.committed().map(CommittedMembers::cluster)));
        }
        boolean isAgreed = (plan.isPresent() && other.plan().isPresent()) ? plan.equals(other.plan()) : isSecretProved;
        return isAgreed
                ? Optional.empty()
                : Optional.of(both + " were not started with the same list of nodes, but with " + told(plan) + " and "
                        + told(other.plan()));
    }

    private static String told(Optional<Plan> plan) {
        return plan.map(Plan::toString).orElse("a ticket");
    }

    /// Takes in what another node has said. A node without a cluster adopts that of the other.
    KnownPeers hearing(PeerHello other) {
        return other.committed()
                .map(theirs -> counting(theirs, other.contacts()))
                .orElse(this)
                .spendingTickets(other.id());
    }

    /// Drops all tickets of a name when the holder of one has said hello or is a member. Its id is
    /// no secret then, and would let anybody show the ticket again.
    private KnownPeers spendingTickets(NodeId heard) {
        List<String> names = issuedTickets.stream()
                .filter(each -> each.isClaimedBy(heard)
                        || each.claimant().filter(this::isMember).isPresent())
                .map(IssuedTicket::name)
                .toList();
        return withIssuedTickets(issuedTickets.stream()
                .filter(each -> !names.contains(each.name()))
                .toList());
    }

    /// Takes in committed members, be they older or newer, and the contacts of those who are
    /// members now. One of another cluster changes nothing.
    KnownPeers counting(CommittedMembers heard, List<Contact> contacts) {
        CommittedMembers own = committed.orElse(heard);
        if (!own.cluster().equals(heard.cluster())) {
            return this;
        }
        boolean isNews = heard.index() > own.index() && !heard.members().equals(own.members());
        CommittedMembers newer = isNews ? heard : own;
        CommittedMembers older = isNews ? own : heard;
        Stream<NodeId> left = older.members().all().stream().filter(node -> !newer.has(node) && !node.isFront());
        Map<NodeId, Contact> known = new HashMap<>();
        Stream.concat(others.stream(), contacts.stream())
                .filter(contact -> newer.has(contact.id()) && !contact.id().equals(self.id()))
                .forEach(contact -> known.merge(contact.id(), contact, Contact::orNewer));
        List<NodeId> allGone = Stream.concat(gone.stream(), left).toList();
        return new KnownPeers(
                self, isSecure, plan, Optional.of(newer), List.copyOf(known.values()), allGone, issuedTickets);
    }

    KnownPeers dismissing(NodeId node) {
        List<NodeId> more = Stream.concat(gone.stream(), Stream.of(node)).toList();
        return new KnownPeers(self, isSecure, plan, committed, others, more, issuedTickets);
    }

    KnownPeers with(Contact nextSelf, Optional<Plan> nextPlan) {
        return new KnownPeers(nextSelf, isSecure, nextPlan, committed, others, gone, issuedTickets);
    }

    KnownPeers withIssuedTickets(List<IssuedTicket> next) {
        return new KnownPeers(self, isSecure, plan, committed, others, gone, next);
    }
}

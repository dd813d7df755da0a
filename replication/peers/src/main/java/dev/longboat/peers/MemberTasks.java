package dev.longboat.peers;

import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.Cluster;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeStatus;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// What a member does ten times a second to stay connected. Confined to the one `peers-N` thread
/// that runs them.
final class MemberTasks {
    private static final System.Logger LOGGER = System.getLogger(MemberTasks.class.getName());

    private final MemberContext context;
    private final Handshaker handshaker;
    private final PeerDialers dialers;

    /// What the other nodes were last told at once.
    private List<?> announced = List.of();

    MemberTasks(MemberContext context, Handshaker handshaker, PeerDialers dialers) {
        this.context = context;
        this.handshaker = handshaker;
        this.dialers = dialers;
    }

    /// What needs no writing comes first, because it must go on while the file of peers cannot be
    /// written.
    void step() throws IOException {
        context.transport().renew(context.self().name(), context.clock());
        context.health().measure(context.directory().disk());
        List<Contact> acceptedPeers = handshaker.acceptedPeers();
        dialers.keep(addresses(context.knownPeers(), acceptedPeers));
        NodeStatus status = context.health().node().map(Node::status).orElse(null);
        if (status != null) {
            Cluster cluster = context.knownPeers().cluster().orElseThrow();
            CommittedMembers own = new CommittedMembers(cluster, status.appliedIndex(), status.members());
            context.book().update(known -> known.counting(own, acceptedPeers));
        }
        announce();
    }

    /// Writes `PEERS` and the authority anew from memory, if they are damaged or missing.
    void repairFiles(Node node, CaKeeper caKeeper) throws IOException {
        if (context.book().repair()) {
            noteRepair(node, PeersFile.NAME);
        }
        if (caKeeper.repair()) {
            noteRepair(node, "the cluster's certificate authority");
        }
    }

    private static void noteRepair(Node node, String what) {
        LOGGER.log(System.Logger.Level.WARNING, what + " was damaged or missing, and has been written anew");
        node.noteFileRepaired();
    }

    /// Says hello early when there is news.
    private void announce() {
        NodeState state = context.health().state();
        List<?> news = List.of(context.knownPeers(), state.getRole(), state.getReady());
        if (!news.equals(announced)) {
            announced = news;
            var _ = dialers.greetAll();
        }
    }

    /// Returns where other nodes are expected. An address of the plan counts until a cluster is
    /// known, and then while a member has that name, since all of them may have moved. A node that
    /// has lost all contacts calls where it did at first.
    private Set<Address> addresses(KnownPeers knownPeers, List<Contact> acceptedPeers) {
        Set<Address> addresses = new HashSet<>();
        boolean hasLostContacts = knownPeers.others().isEmpty()
                && knownPeers.memberIds().stream()
                        .anyMatch(member -> knownPeers.contact(member).isEmpty());
        if (hasLostContacts && context.options().entrance() instanceof Entrance.Invited invited) {
            addresses.addAll(invited.members());
        }
        Stream.concat(knownPeers.others().stream(), acceptedPeers.stream())
                .forEach(other -> addresses.add(other.address()));
        knownPeers.plan().stream()
                .flatMap(plan -> plan.beside(knownPeers.self().name()).stream())
                .filter(place -> knownPeers.committed().isEmpty()
                        || hasLostContacts
                        || knownPeers.member(place.name()).isPresent())
                .forEach(place -> addresses.add(place.address()));
        addresses.remove(knownPeers.self().address());
        return addresses;
    }
}

package dev.longboat.peers;

import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeStatus;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What a member does ten times a second to stay connected. Confined to the one `peers-N` thread
/// that runs them.
final class MemberTasks {
    private static final System.Logger LOGGER = System.getLogger(MemberTasks.class.getName());

    private final MemberDirectory memberDirectory;
    private final AddressBook book;
    private final PeerTransport transport;
    private final Handshaker handshaker;
    private final NodeHealth nodeHealth;
    private final PeerDialers dialers;

    /// What the other nodes were last told at once.
    private List<?> announced = List.of();

    MemberTasks(
            MemberDirectory memberDirectory,
            AddressBook book,
            PeerTransport transport,
            Handshaker handshaker,
            NodeHealth nodeHealth,
            PeerDialers dialers) {
        this.memberDirectory = memberDirectory;
        this.book = book;
        this.transport = transport;
        this.handshaker = handshaker;
        this.nodeHealth = nodeHealth;
        this.dialers = dialers;
    }

    /// What needs no writing comes first, because it must go on while the file of peers cannot be
    /// written.
    void step(Entrance entrance) throws IOException {
        transport.renew(book.knownPeers().self().name(), memberDirectory.clock());
        nodeHealth.measure(memberDirectory.disk());
        List<Contact> acceptedPeers = handshaker.acceptedPeers();
        dialers.keep(addresses(book.knownPeers(), acceptedPeers, entrance));
        Optional<NodeStatus> status = nodeHealth.node().map(Node::status);
        if (status.isPresent()) {
            CommittedMembers own = new CommittedMembers(
                    book.knownPeers().cluster().orElseThrow(),
                    status.get().appliedIndex(),
                    status.get().members());
            book.update(known -> known.counting(own, acceptedPeers));
        }
        announce();
    }

    /// Writes `PEERS` and the authority anew from memory, if they are damaged or missing.
    void repairFiles(Node node, CaKeeper caKeeper) throws IOException {
        if (book.repair()) {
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
        NodeState state = nodeHealth.state();
        List<?> news = List.of(book.knownPeers(), state.getRole(), state.getReady());
        if (!news.equals(announced)) {
            announced = news;
            var _ = dialers.greetAll();
        }
    }

    /// Returns where other nodes are expected. An address of the plan counts until a cluster is
    /// known, and then while a member has that name, since all of them may have moved. A node that
    /// has lost all contacts calls where it did at first.
    private static Set<Address> addresses(KnownPeers knownPeers, List<Contact> acceptedPeers, Entrance entrance) {
        Set<Address> addresses = new HashSet<>();
        boolean hasLostContacts = knownPeers.others().isEmpty()
                && knownPeers.committed().stream()
                        .flatMap(committed -> committed.members().all().stream())
                        .anyMatch(member -> knownPeers.contact(member).isEmpty());
        if (hasLostContacts && entrance instanceof Entrance.Invited invited) {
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

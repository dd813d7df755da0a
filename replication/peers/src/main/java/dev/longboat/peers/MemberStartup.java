package dev.longboat.peers;

import dev.longboat.certs.Authority;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.raft.Cluster;
import dev.longboat.raft.Node;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The first steps of a start: it checks the entrance against what the directory remembers, and
/// takes the address. If the node is to found its cluster alone, it makes sure that there is none
/// yet. Confined to the thread that opens the member.
final class MemberStartup {
    private static final System.Logger LOGGER = System.getLogger(MemberStartup.class.getName());

    private final MemberDirectory memberDirectory;
    private final MemberOptions options;
    private final PeerOptions peerOptions;
    private final Entrance entrance;

    /// The known peers of the last run, if that had a cluster.
    private final Optional<KnownPeers> settled;

    /// The cluster of the last run, which is known even if its peers are lost.
    private final Optional<Cluster> cluster;

    /// @throws EntranceException when the directory belongs to a node that was started otherwise
    MemberStartup(MemberDirectory memberDirectory, MemberOptions options, PeerOptions peerOptions) throws IOException {
        this.memberDirectory = memberDirectory;
        this.options = options;
        this.peerOptions = peerOptions;
        this.entrance = options.entrance();
        this.settled = StartupRepair.soundPeers(memberDirectory.disk())
                .filter(knownPeers -> knownPeers.committed().isPresent());
        this.cluster = settled.isPresent() ? settled.get().cluster() : Node.clusterAt(memberDirectory.disk());
        if (settled.isPresent()) {
            check(settled.get());
        }
    }

    private void check(KnownPeers knownPeers) throws IOException {
        String directory = "the directory " + memberDirectory.root() + " belongs to ";
        if (!knownPeers.self().id().equals(memberDirectory.id())) {
            throw new DamagedFileException(PeersFile.NAME, 0, "it is that of another node");
        }
        if (!knownPeers.self().name().equals(entrance.name())) {
            throw new EntranceException(
                    directory + "the node " + knownPeers.self().name() + ", not to " + entrance.name());
        }
        if (knownPeers.isSecure() != isSecure()) {
            throw new EntranceException(
                    directory + "a cluster that was bootstrapped " + (knownPeers.isSecure() ? "with" : "without")
                            + " TLS, which cannot be changed: start the node as it was started at first");
        }
        boolean takesUpList = knownPeers.plan().isEmpty() && hasSecret();
        if (!takesUpList && !knownPeers.plan().map(Plan::names).equals(plan().map(Plan::names))) {
            throw new EntranceException(directory + "a node that was started with "
                    + knownPeers.plan().map(plan -> "the list " + plan).orElse("a ticket")
                    + ": start it in the same way. Members are changed by lbclient cluster add and remove");
        }
    }

    private boolean hasSecret() {
        return peerOptions.secret().isPresent();
    }

    private boolean isSecure() {
        return entrance.isSecure() || hasSecret();
    }

    private Optional<Plan> plan() {
        return entrance instanceof Entrance.Listed listed ? Optional.of(listed.plan()) : Optional.empty();
    }

    /// Returns the TLS with which the node begins; empty for clear text.
    Optional<PeerTls> tls() throws IOException {
        if (!isSecure()) {
            return Optional.empty();
        }
        if (cluster.isPresent()) {
            return Optional.of(keptTls());
        }
        Clock clock = memberDirectory.clock();
        return Optional.of(
                switch (entrance) {
                    case Entrance.Invited invited
                    when invited.isSecure() ->
                        PeerTls.trusting(invited.ticket().fingerprint().orElseThrow(), clock);
                    case Entrance.Listed listed
                    when !hasSecret() -> PeerTls.of(ClusterCa.of(newAuthority(listed)), entrance.name(), clock);
                    case Entrance.Invited _, Entrance.Listed _ -> PeerTls.newcomer(entrance.name(), clock);
                });
    }

    /// With the secret, a node can fetch a lost authority as it did at first.
    private PeerTls keptTls() throws IOException {
        try {
            return PeerTls.of(keptCa(), entrance.name(), memberDirectory.clock());
        } catch (DamagedFileException e) {
            if (!hasSecret()
                    || settled.filter(known -> known.others().isEmpty()).isPresent()) {
                throw e;
            }
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "the cluster's certificate authority is damaged or missing, and is fetched from another node");
            memberDirectory.wasRepaired().set(true);
            return PeerTls.newcomer(entrance.name(), memberDirectory.clock());
        }
    }

    /// The ticket in a node's command names the CA of the day on which it joined.
    private ClusterCa keptCa() throws IOException {
        CaFiles files = new CaFiles(memberDirectory);
        ClusterCa ca = files.read();
        if (entrance instanceof Entrance.Invited invited
                && invited.isSecure()
                && ca.dropped().isEmpty()
                && !invited.ticket()
                        .fingerprint()
                        .equals(Optional.of(ca.current().fingerprint()))) {
            throw new EntranceException(
                    "the directory " + memberDirectory.root() + " belongs to another cluster than the ticket");
        }
        files.publish(ca);
        return ca;
    }

    private Authority newAuthority(Entrance.Listed listed) throws EntranceException {
        if (!listed.plan().founder().equals(listed.name())) {
            throw new EntranceException("with TLS, only " + listed.plan().founder()
                    + " is started with the list. Start "
                    + listed.name() + " with the command that it prints, or with one from: lbclient cluster add "
                    + listed.name() + ". Or give all nodes the same --cluster-secret-file");
        }
        return PeerTls.newAuthority(memberDirectory.clock());
    }

    /// Takes the address of the node, and returns its address book.
    AddressBook settle(PeerTransport transport) throws IOException {
        List<Plan.Place> others =
                plan().map(plan -> plan.beside(entrance.name())).orElse(List.of());
        for (Plan.Place other : others) {
            try {
                var _ = transport.resolve(other.address());
            } catch (UnknownHostException _) {
                // Its name may be known once it runs.
            }
        }
        Address address = listen(new PeerListener(transport, peerOptions));
        warnOfLoopback(address, others);
        KnownPeers knownPeers = settled.map(known -> known.with(known.self().at(address), plan()))
                .orElseGet(() -> KnownPeers.of(
                        new Contact(memberDirectory.id(), entrance.name(), address, 1, false), isSecure(), plan()));
        if (settled.isEmpty() && cluster.isPresent()) {
            memberDirectory.wasRepaired().set(true);
            knownPeers = StartupRepair.rebuiltPeers(knownPeers, cluster.get(), memberDirectory.clock());
        }
        if (cluster.isEmpty()
                && entrance instanceof Entrance.Listed listed
                && ClusterBootstrap.foundsAlone(listed, hasSecret())) {
            for (Plan.Place other : others) {
                checkAbsent(other, transport);
            }
            checkNotMissed(transport);
        }
        return AddressBook.open(memberDirectory.disk(), knownPeers);
    }

    /// No other node can run before it has a ticket. So if one does, this is not the beginning, but
    /// a founder whose disk was wiped.
    private void checkAbsent(Plan.Place other, PeerTransport transport) throws EntranceException {
        try {
            transport.dial(other.address()).close();
        } catch (IOException _) {
            return;
        }
        throw notTheBeginning("something listens at " + other.address() + " already", other.name());
    }

    /// Nodes that have joined later are in no list. But they keep calling the founder's address.
    private void checkNotMissed(PeerTransport transport) throws EntranceException {
        Optional<String> caller = transport.awaitCaller(ClusterBootstrap.LISTENING_MILLIS);
        if (caller.isPresent()) {
            throw notTheBeginning(
                    "something at " + caller.get() + " calls this node already", "a node of its former cluster");
        }
    }

    private EntranceException notTheBeginning(String sign, String suspect) {
        return new EntranceException(sign + ", so no new cluster is bootstrapped. If it is " + suspect + ", bring "
                + entrance.name() + " back with the command from: lbclient cluster add " + entrance.name());
    }

    private Address listen(PeerListener listener) throws IOException {
        Optional<Address> given = options.address().or(entrance::address);
        if (given.isPresent()) {
            return listener.listenAt(given.get());
        }
        List<Address> members = new ArrayList<>(joinedAt());
        settled.ifPresent(known -> known.others().forEach(other -> members.add(other.address())));
        return listener.listenAnywhere(settled.map(known -> known.self().address()), entrance.isFront(), members);
    }

    /// Returns the members that the entrance names for a node without a list.
    private List<Address> joinedAt() {
        return entrance instanceof Entrance.Invited invited ? invited.members() : List.of();
    }

    private void warnOfLoopback(Address own, List<Plan.Place> others) {
        List<Address> nodes = new ArrayList<>(joinedAt());
        others.forEach(other -> nodes.add(other.address()));
        if (peerOptions.listenAddress().isEmpty()) {
            nodes.add(own);
        }
        PeerListener.loopbackWarnings(nodes).forEach(warning -> LOGGER.log(System.Logger.Level.WARNING, warning));
    }
}

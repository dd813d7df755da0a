package dev.longboat.peers;

import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.peers.internal.HealthExchange;
import dev.longboat.peers.internal.NodeFaults;
import dev.longboat.proto.v1.NodeDamage;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.ReportedCondition;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeId;
import dev.longboat.raft.NodeStatus;
import dev.longboat.raft.internal.DamageReport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The health of this node, and why it is not ready. Safe for concurrent use; nothing here waits.
final class NodeHealth implements HealthExchange {
    /// By how many entries a node may lag and still be ready.
    private static final int LAG_MAX = 256;

    private final AddressBook book;
    private final ConnectedPeers connectedPeers;
    private final TicketIssuer ticketIssuer;
    private final DuplicateGuard duplicateGuard;
    private final DifferenceFile differenceFile;
    private final FormerMembers formerMembers;
    private final String version;
    private volatile Optional<Node> node = Optional.empty();
    private volatile String clientAddress = "";
    private volatile String etcdUrl = "";
    private volatile Optional<String> waiting = Optional.empty();
    private volatile long freeBytes = -1;
    private volatile boolean isStopping;
    private volatile BooleanSupplier isAdmitting = () -> true;
    private volatile Supplier<List<String>> caWarnings = List::of;
    private volatile List<ReportedCondition> conditions = List.of();

    NodeHealth(
            MemberDirectory directory,
            AddressBook book,
            ConnectedPeers connectedPeers,
            TicketIssuer ticketIssuer,
            DuplicateGuard duplicateGuard,
            String version) {
        this.book = book;
        this.connectedPeers = connectedPeers;
        this.ticketIssuer = ticketIssuer;
        this.duplicateGuard = duplicateGuard;
        this.differenceFile = new DifferenceFile(directory.disk());
        this.formerMembers = new FormerMembers(directory.clock());
        this.version = version;
    }

    DifferenceFile differenceFile() {
        return differenceFile;
    }

    FormerMembers formerMembers() {
        return formerMembers;
    }

    /// Notes that a caller has rejected this node's certificate. While a voter is silent, that may
    /// be the caller, with a wrong clock or an old CA.
    void noteRejection(String host) {
        if (silence(book.knownPeers()).isEmpty()) {
            formerMembers.noteDistrust(host);
        }
    }

    /// The node, once it is open.
    Optional<Node> node() {
        return node;
    }

    /// Notes what the node waits for before it can be opened, in a sentence.
    void waits(String sentence) {
        waiting = Optional.of(sentence);
    }

    void opened(Node opened) {
        differenceFile.reportTo(opened);
        node = Optional.of(opened);
    }

    void warnsOfCa(Supplier<List<String>> warnings) {
        caWarnings = warnings;
    }

    @Override
    public void announce(List<ReportedCondition> found) {
        conditions = found;
    }

    @Override
    public Map<String, Duration> clockOffsets() {
        Map<String, Duration> offsets = new TreeMap<>();
        for (ConnectedPeers.ConnectedPeer peer : connectedPeers.all()) {
            peer.aheadMillis().ifPresent(ahead -> offsets.put(peer.peerHello().name(), Duration.ofMillis(ahead)));
        }
        return offsets;
    }

    void serves(Address address) {
        clientAddress = address.toString();
    }

    void servesEtcd(String url) {
        etcdUrl = url;
    }

    void admitsWhile(BooleanSupplier condition) {
        isAdmitting = condition;
    }

    void stopping() {
        isStopping = true;
    }

    /// Looks how much room the disk has, which may wait for it.
    void measure(Disk disk) {
        try {
            freeBytes = disk.usableBytes();
        } catch (IOException _) {
            freeBytes = -1;
        }
    }

    /// Returns what is known of a node without asking it.
    static NodeState.Builder known(NodeId id, KnownPeers knownPeers) {
        Optional<Address> address = knownPeers.contact(id).map(Contact::address);
        return NodeState.newBuilder()
                .setId(id.toString())
                .setName(knownPeers.name(id))
                .setPeerAddress(address.map(Address::toString).orElse(""))
                .setVoter(knownPeers.voters().contains(id))
                .setFreeBytes(-1);
    }

    NodeState state() {
        KnownPeers knownPeers = book.knownPeers();
        NodeId self = knownPeers.self().id();
        NodeState.Builder state = known(self, knownPeers)
                .setClientAddress(clientAddress)
                .setEtcdUrl(etcdUrl)
                .addAllConditions(conditions)
                .setFreeBytes(freeBytes)
                .setServerVersion(version)
                .setFeatures(Features.SUPPORTED.bits())
                .addAllWarnings(duplicateGuard.warnings())
                .addAllWarnings(caWarnings.get())
                .addAllInvited(ticketIssuer.invited());
        differenceFile.difference().ifPresent(state::setDifference);
        Node open = node.orElse(null);
        if (open == null) {
            return state.setRole(NodeState.Role.OUTSIDER)
                    .setTrouble(waiting.orElse(state.getName() + " is starting."))
                    .build();
        }
        open.writeRefusal().ifPresent(reason -> state.addWarnings(NodeFaults.REFUSES_WRITES + reason + "."));
        open.slowSync()
                .ifPresent(sync -> state.setSlowDisk(true)
                        .addWarnings("The disk of " + state.getName() + " is slow: a sync takes " + sync.toMillis()
                                + " ms."));
        if (knownPeers.cluster().orElseThrow().founders().contains(self)) {
            formerMembers.warning(state.getName()).ifPresent(state::addWarnings);
        }
        NodeStatus status = open.status();
        DamageReport report = open.damage();
        Optional<String> trouble = trouble(knownPeers, status).or(() -> closedDoors(status));
        if (open.hasDiverged()) {
            state.setDifference(NodeFaults.DIVERGENCE);
            trouble = Optional.of(NodeFaults.DIVERGENCE.getDescription());
        }
        boolean servesKeys = open.servesKeys();
        NodeDamage damage = DamageRules.of(report, servesKeys, connectedPeers.peerHellos(), trouble.isEmpty());
        if (damage.getSidelined()) { // Anybody may read the trouble, so it names neither files nor keys.
            trouble = Optional.of((servesKeys ? "has a damaged store" : "differs from the majority")
                    + ", and leaves the calls to the intact nodes");
        }
        return state.setRole(role(knownPeers, status, state.getVoter()))
                .setReady(trouble.isEmpty())
                .setDamage(damage)
                .setTrouble(
                        trouble.map(what -> state.getName() + " " + what + ".").orElse(""))
                .setFull(status.room() != NodeStatus.Room.ENOUGH)
                .setStalled(status.room() == NodeStatus.Room.NOT_FOR_ENTRIES)
                .setTerm(status.term())
                .setLeader(status.leader().map(knownPeers::name).orElse(""))
                .setLeaderId(status.leader().map(NodeId::toString).orElse(""))
                .setAppliedIndex(status.appliedIndex())
                .setTakesWriteIds(true)
                .setRevision(open.store().revision())
                .build();
    }

    private static NodeState.Role role(KnownPeers knownPeers, NodeStatus status, boolean isVoter) {
        if (knownPeers.isDismissed() || !knownPeers.isMember(knownPeers.self().id())) {
            return NodeState.Role.OUTSIDER;
        }
        if (status.role() == NodeStatus.Role.LEADING) {
            return NodeState.Role.LEADER;
        }
        if (knownPeers.self().id().isFront()) {
            return NodeState.Role.FRONT;
        }
        return isVoter ? NodeState.Role.FOLLOWER : NodeState.Role.LEARNER;
    }

    private Optional<String> trouble(KnownPeers knownPeers, NodeStatus status) {
        NodeId self = knownPeers.self().id();
        if (isStopping || status.role() == NodeStatus.Role.ENDED) {
            return Optional.of("is stopping");
        }
        if (knownPeers.isDismissed()) {
            return Optional.of("has been removed from the cluster, or another node has its name. Stop it; it can come"
                    + " back only with an empty directory");
        }
        if (!knownPeers.isMember(self)) {
            return Optional.of("waits for a leader to add it" + silence(knownPeers));
        }
        if (node.filter(open -> open.isSetBack() && open.damage().failsCalls()).isPresent()) {
            return Optional.of("has a damaged store, and "
                    + copying(status).orElse("waits for a node that has the data" + silence(knownPeers)));
        }
        if (node.filter(Node::isSetBack).isPresent()) {
            return Optional.of("has less than it has confirmed, because its directory is an old copy or its disk has"
                    + " lost writes. It does not vote until it has fetched a snapshot. It "
                    + copying(status).orElse("waits for a node that has the data" + silence(knownPeers)));
        }
        Optional<String> copying = copying(status);
        if (copying.isPresent()) {
            return copying;
        }
        boolean leads = status.role() == NodeStatus.Role.LEADING;
        if (!leads && status.leader().filter(leader -> !leader.equals(self)).isEmpty()) {
            boolean lacksRoom = status.room() == NodeStatus.Room.NOT_FOR_ENTRIES;
            return Optional.of(
                    "knows of no leader" + (lacksRoom ? ", and has no room on its disk" : "") + silence(knownPeers));
        }
        if (hasMissedElection(status)) {
            return Optional.of("has missed an election; its disk may hang or be full");
        }
        if (leads) {
            return Optional.empty();
        }
        long lag = status.leader()
                .flatMap(connectedPeers::state)
                .map(leader -> leader.getAppliedIndex() - status.appliedIndex())
                .orElse(0L);
        if (lag > 0 && status.room() == NodeStatus.Room.NOT_FOR_ENTRIES) {
            return Optional.of(shortage(0));
        }
        return lag > LAG_MAX
                        || status.appliedIndex() == 0
                        || !status.members().all().contains(self)
                ? Optional.of("is catching up" + (lag > 1 ? ", and is " + lag + " entries behind" : ""))
                : Optional.empty();
    }

    private static Optional<String> copying(NodeStatus status) {
        return switch (status.role()) {
            case AWAITING_ROOM -> Optional.of(shortage(status.lackingBytes()));
            case COPYING ->
                Optional.of(
                        "is copying the data of the leader, and has " + (status.copiedBytes() >> 20) + " MiB so far");
            case LEADING, FOLLOWING, ENDED -> Optional.empty();
        };
    }

    private static String shortage(long lackingBytes) {
        return lackingBytes == 0
                ? "has no room on its disk for the data of the leader"
                : "must fetch a snapshot from the leader, but its disk lacks " + Math.ceilDiv(lackingBytes, 1 << 20)
                        + " MiB for that. Free some space there, and it resumes by itself";
    }

    /// The status stands still while the thread of the store does, but hellos go on.
    private boolean hasMissedElection(NodeStatus status) {
        return connectedPeers.peerHellos().stream()
                .anyMatch(other -> other.state().getReady() && other.state().getTerm() > status.term());
    }

    private Optional<String> closedDoors(NodeStatus status) {
        if (isAdmitting.getAsBoolean()) {
            return Optional.empty();
        }
        if (status.room() == NodeStatus.Room.NOT_FOR_ENTRIES) {
            return Optional.of(shortage(0));
        }
        return Optional.of(
                clientAddress.isEmpty()
                        ? "is starting, and takes no clients yet"
                        : "admits nobody until a leader has confirmed that it knows all users");
    }

    /// Returns the end of a sentence that names the voters who do not answer, or says why this node
    /// is turned away where one of them should be.
    private String silence(KnownPeers knownPeers) {
        List<NodeId> silent = knownPeers.voters().stream()
                .filter(voter -> !voter.equals(knownPeers.self().id())
                        && connectedPeers.find(voter).isEmpty())
                .toList();
        List<String> names = silent.stream()
                .map(knownPeers::name)
                .map(name -> name.equals(knownPeers.self().name()) ? "the former " + name : name)
                .sorted()
                .toList();
        return silent.stream()
                .flatMap(voter -> knownPeers.contact(voter).stream())
                .flatMap(contact -> connectedPeers.refusal(contact.address()).stream())
                .findFirst()
                .map(reason -> "; it is turned away, because " + reason)
                .orElseGet(() -> names.isEmpty() ? "" : "; " + Phrases.listed(names, "does", "do") + " not answer");
    }
}

package dev.longboat.peers;

import dev.longboat.engine.internal.shared.Features;
import dev.longboat.proto.peers.Answer;
import dev.longboat.proto.peers.Hello;
import dev.longboat.proto.peers.Question;
import dev.longboat.raft.Cluster;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// The handshake between nodes: it says hello for this node, and decides whose hello it accepts.
/// Safe for concurrent use.
final class Handshaker {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.peers.Greeter");
    private static final long ACCEPTED_PEER_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final MemberContext context;
    private final DuplicateGuard duplicateGuard;
    private final boolean hasSeedSource;
    private final Map<NodeId, AcceptedPeer> acceptedPeers = new ConcurrentHashMap<>();
    private final ClusterSigns signs;
    private final long begunNanos;

    /// A node of the list that had a cluster without a leader while this one was empty.
    private final AtomicReference<Optional<PeerHello>> survivor = new AtomicReference<>(Optional.empty());

    /// The last list of peers of which the log was told that it cannot be replaced.
    private final AtomicReference<Optional<KnownPeers>> outdated = new AtomicReference<>(Optional.empty());

    /// A node that is no member, and when it was heard last.
    private record AcceptedPeer(Contact contact, long heardNanos) {}

    Handshaker(MemberContext context, boolean hasSeedSource) {
        this.context = context;
        this.duplicateGuard = context.duplicateGuard();
        this.hasSeedSource = hasSeedSource;
        this.signs = new ClusterSigns(context.clock());
        this.begunNanos = context.clock().monotonicNanos();
    }

    Hello.Builder hello() {
        KnownPeers knownPeers = context.knownPeers();
        return Hello.newBuilder()
                .setContact(knownPeers.self().text())
                .setPlan(knownPeers.plan().map(Plan::toString).orElse(""))
                .setCensus(knownPeers.committed().map(CommittedMembers::text).orElse(""))
                .addAllOthers(knownPeers.others().stream().map(Contact::text).toList())
                .setState(context.health().state())
                .setApplying(isApplying(knownPeers))
                .setLeasesHeldMax(context.options().node().store().leasesHeldMax())
                .setHasSeedSource(hasSeedSource)
                .setFeatures(Features.SUPPORTED.bits())
                .setProcess(duplicateGuard.process())
                .setWallMillis(context.clock().wallMillis());
    }

    /// A node without a cluster wants to be a member of a new one, unless there may be one already.
    private boolean isApplying(KnownPeers knownPeers) {
        if (knownPeers.committed().isEmpty()) {
            return doubt().isEmpty();
        }
        return context.health().node().isPresent()
                && !knownPeers.isDismissed()
                && !knownPeers.isMember(knownPeers.self().id());
    }

    /// Answers the hello of a node that has dialled this one. Messages are dropped if it is gone,
    /// or may be a duplicate.
    ///
    /// @throws IOException with the reason why it is refused
    Hello.Builder answer(Hello hello, InboundConnection from) throws IOException {
        Optional<NodeId> node = hear(hello, from.connection()).map(PeerHello::id);
        boolean isGone = node.filter(context.knownPeers().gone()::contains).isPresent();
        from.greet(node.filter(_ -> !isGone));
        return hello().setDismissed(isGone);
    }

    /// Checks a hello, and learns what it tells.
    ///
    /// @return empty while it is not known whether the sender has moved or is a duplicate
    /// @throws IOException with the reason why it is refused
    Optional<PeerHello> hear(Hello hello, PeerConnection connection) throws IOException {
        PeerHello peerHello = read(hello);
        if (!connection.vouchesFor(peerHello.name())) {
            throw new IOException(peerHello.name() + " has not shown a certificate for that name");
        }
        checkIdentity(peerHello, hello.getProcess());
        Optional<String> objection = context.knownPeers().objection(peerHello, connection.isSecretProved());
        if (objection.isPresent()) {
            if (peerHello.committed().isPresent()) {
                signs.noteNode(peerHello.name() + " at " + peerHello.contact().address() + " has one");
                if (isOfAnotherCluster(peerHello)) {
                    context.health().formerMembers().noteNode(peerHello.contact());
                }
            }
            throw new IOException(objection.get());
        }
        if (!isWhoItSays(peerHello, hello.getProcess())) {
            return Optional.empty();
        }
        noteFeatures(peerHello, new Features(hello.getFeatures()));
        if (context.knownPeers().committed().isEmpty()) {
            if (peerHello.committed().isPresent()
                    && !peerHello.hasClusterFor(context.self().id())) {
                signs.noteNode(peerHello.name() + " at " + peerHello.contact().address()
                        + " has one, and joins that only when it has a leader. If most disks are lost, stop all"
                        + " nodes, this one too, and use lbserver recover");
                survivor.updateAndGet(known -> known.filter(seen ->
                                seen.state().getRevision() > peerHello.state().getRevision())
                        .or(() -> Optional.of(peerHello)));
                return Optional.of(peerHello);
            }
            if (connection.isSecretProved()) {
                return Optional.of(peerHello); // A newcomer takes a cluster only together with its authority.
            }
        }
        KnownPeers knownPeers = learn(withoutDoubtfulMoves(peerHello), hello.getDismissed());
        if (peerHello.committed().isPresent() && !knownPeers.isMember(peerHello.id())) {
            acceptedPeers.put(
                    peerHello.id(),
                    new AcceptedPeer(peerHello.contact(), context.clock().monotonicNanos()));
        }
        return Optional.of(peerHello);
    }

    private boolean isOfAnotherCluster(PeerHello other) {
        Optional<Cluster> own = context.knownPeers().cluster();
        return own.isPresent() && !own.equals(other.committed().map(CommittedMembers::cluster));
    }

    /// Tells the node what another one has announced.
    ///
    /// @throws IOException if the other one could not read the store
    private void noteFeatures(PeerHello other, Features announced) throws IOException {
        Optional<Node> node = context.health().node();
        if (node.isPresent()) {
            node.get().noteFeatures(other.id(), announced);
            if (!announced.containsAll(node.get().featuresInUse())) {
                throw new IOException(
                        other.name() + " runs a release that cannot read this cluster's store: upgrade it");
            }
        }
    }

    /// Checks this node's own part in a hello: it must not be a duplicate, nor speak to itself.
    private void checkIdentity(PeerHello other, long process) throws IOException {
        Optional<String> excluded = context.duplicateShutdown().reason();
        if (excluded.isPresent()) {
            throw new IOException(excluded.get());
        }
        Contact self = context.self();
        if (process == duplicateGuard.process()) {
            throw new IOException(self.name() + " has reached itself at another address than " + self.address());
        }
        if (other.id().equals(self.id())) {
            var _ = duplicateGuard.warn(DuplicateGuard.explain(other.contact(), self.address()));
        }
    }

    private boolean isWhoItSays(PeerHello other, long process) throws DuplicateGuard.Refusal {
        KnownPeers knownPeers = context.knownPeers();
        Optional<Contact> known = knownContact(other.id(), knownPeers);
        return known.isEmpty()
                || other.committed().isEmpty()
                || duplicateGuard.admits(other.contact(), process, known.get(), knownPeers);
    }

    /// Returns a hello without the contacts of third nodes that the guard does not believe.
    private PeerHello withoutDoubtfulMoves(PeerHello other) {
        KnownPeers knownPeers = context.knownPeers();
        return other.withOthers(other.others().stream()
                .filter(reported -> knownContact(reported.id(), knownPeers)
                        .map(known -> duplicateGuard.believes(reported, known, knownPeers))
                        .orElse(true))
                .toList());
    }

    private Optional<Contact> knownContact(NodeId node, KnownPeers knownPeers) {
        return knownPeers
                .contact(node)
                .or(() -> Optional.ofNullable(acceptedPeers.get(node)).map(AcceptedPeer::contact));
    }

    /// Says hello over a connection that this node has dialled, and returns the answer.
    Answer greet(OutboundConnection outbound) throws IOException {
        Answer answer = outbound.ask(Question.newBuilder().setHello(hello()));
        if (answer.getDuplicate()) {
            context.duplicateShutdown().note(answer.getRefusal());
        }
        return answer;
    }

    /// Makes sure that this node has moved, and is not a copy of one that still runs. The others
    /// check that too, but there may be none.
    void checkFormerAddress() {
        context.book().formerAddress().ifPresent(former -> {
            try (OutboundConnection outbound = context.transport().dial(former)) {
                if (greet(outbound).getRefusal().endsWith(KnownPeers.SAME_NODE)) {
                    context.duplicateShutdown().note(DuplicateGuard.explain(context.self(), former));
                }
            } catch (IOException _) {
                // The address is silent, as after a move.
            }
        });
    }

    /// Returns the known peers with what a hello tells. A node with a cluster goes on without news
    /// that it cannot write: the next hello tells them again, and a majority may need this node.
    private KnownPeers learn(PeerHello peerHello, boolean isDismissed) throws IOException {
        try {
            return context.book()
                    .update(known -> isDismissed
                            ? known.hearing(peerHello).dismissing(known.self().id())
                            : known.hearing(peerHello));
        } catch (IOException e) {
            if (isDismissed) {
                context.book().noteDismissal();
            }
            KnownPeers known = context.knownPeers();
            if (known.committed().isEmpty()) {
                throw e;
            }
            if (!outdated.getAndSet(Optional.of(known)).equals(Optional.of(known))) {
                LOGGER.log(System.Logger.Level.WARNING, "news of the other nodes cannot be kept: " + e.getMessage());
            }
            return known;
        }
    }

    /// @throws IOException when a part of the hello cannot be read, or its sender is too old
    static PeerHello read(Hello hello) throws IOException {
        try {
            PeerHello other = PeerHello.of(hello);
            if (!new Features(hello.getFeatures()).containsAll(Features.REQUIRED)) {
                throw new IOException(other.name()
                        + " runs a release that is too old to work with this one: upgrade it to 1.5.0 first");
            }
            return other;
        } catch (IllegalArgumentException e) {
            throw new IOException("a hello cannot be read: " + e.getMessage(), e);
        }
    }

    /// Says why there may be a cluster already, as the rest of a sentence about this node; empty if
    /// nothing speaks for it. Nodes that came by a ticket are in no list, but they keep calling.
    Optional<String> doubt() {
        long now = context.clock().monotonicNanos();
        if (now - begunNanos < TimeUnit.MILLISECONDS.toNanos(ClusterBootstrap.LISTENING_MILLIS)) {
            return Optional.of("makes sure that there is no cluster yet");
        }
        return signs.clearest().map(clause -> "does not bootstrap a new cluster, because " + clause);
    }

    /// Returns a node whose data may be newer than all that this one was started with.
    Optional<PeerHello> survivor() {
        return survivor.get();
    }

    /// Notes that a caller has not trusted this newcomer's certificate.
    void noteDistrust(String host) {
        signs.noteDistrust(host);
    }

    /// Returns the nodes that have been heard lately, were no members then, and are not gone.
    List<Contact> acceptedPeers() {
        long now = context.clock().monotonicNanos();
        List<NodeId> gone = context.knownPeers().gone();
        acceptedPeers
                .values()
                .removeIf(acceptedPeer -> now - acceptedPeer.heardNanos() > ACCEPTED_PEER_NANOS
                        || gone.contains(acceptedPeer.contact().id()));
        return acceptedPeers.values().stream().map(AcceptedPeer::contact).toList();
    }
}

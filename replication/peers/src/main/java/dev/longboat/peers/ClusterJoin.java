package dev.longboat.peers;

import com.google.protobuf.ByteString;
import dev.longboat.proto.peers.Answer;
import dev.longboat.proto.peers.Claim;
import dev.longboat.proto.peers.Question;
import dev.longboat.proto.peers.Welcome;
import dev.longboat.raft.Cluster;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Gets a node its cluster, by a ticket, by the secret or by the plan. Confined to the thread that
/// runs the [MemberTasks].
record ClusterJoin(MemberContext context, Handshaker handshaker, Seeding seeding) {
    /// Makes one attempt. A node of the plan may also get its cluster from a hello meanwhile.
    ///
    /// @return what the node waits for, in a sentence; empty when it has a cluster
    /// @throws EntranceException when its ticket is refused
    Optional<String> step() throws IOException {
        if (context.knownPeers().committed().isPresent()) {
            return context.transport().isNewcomer() ? regainAuthority() : Optional.empty();
        }
        return switch (context.options().entrance()) {
            case Entrance.Listed listed -> foundOrJoin(listed);
            case Entrance.Invited invited -> claimAtAny(invited);
        };
    }

    /// Only nodes of its own cluster are connected to a member, so any of them has the right one.
    private Optional<String> regainAuthority() throws IOException {
        for (ConnectedPeers.ConnectedPeer peer : context.peers().all()) {
            Optional<Welcome> welcome =
                    claimBySecret(peer).filter(it -> !it.getAuthority().isEmpty());
            if (welcome.isPresent() && peer.peerHello().committed().isPresent()) {
                adopt(CaCodec.decode(welcome.get()));
                return Optional.empty();
            }
        }
        return Optional.of(context.self().name()
                + " has lost the cluster's certificate authority, and waits for a node that has it.");
    }

    private Optional<Welcome> claimBySecret(ConnectedPeers.ConnectedPeer peer) {
        return peer.outbound().tryAsk(claimWith("")).filter(Answer::hasWelcome).map(Answer::getWelcome);
    }

    private Optional<String> foundOrJoin(Entrance.Listed listed) throws IOException {
        if (ClusterBootstrap.foundsAlone(listed, context.transport().secret().isPresent())) {
            return found(listed, List.of()); // The start has made sure that no other node runs.
        }
        if (context.transport().isNewcomer()) {
            joinBySecret();
        }
        Optional<String> doubt = handshaker.doubt();
        List<PeerHello> answering = context.peers().peerHellos();
        if (doubt.isEmpty() && ClusterBootstrap.isDue(context.knownPeers(), answering)) {
            return found(listed, answering);
        }
        if (context.knownPeers().committed().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(listed.name() + " " + reasonToWait(listed.plan(), answering, doubt));
    }

    /// Returns the rest of a sentence about this node. A refusal comes first, because it lasts.
    private String reasonToWait(Plan plan, List<PeerHello> answering, Optional<String> doubt) {
        List<Plan.Place> awaited = ClusterBootstrap.awaited(context.knownPeers(), answering);
        for (Plan.Place place : awaited) {
            Optional<String> refusal = context.peers().refusal(place.address());
            if (context.transport().isNewcomer() && refusal.isPresent()) {
                return "waits for " + place.name() + " at " + place.address() + ": " + refusal.get() + ".";
            }
        }
        if (doubt.isPresent()) {
            return doubt.get() + ".";
        }
        if (awaited.isEmpty()) {
            return "waits for " + plan.founder() + " to bootstrap the cluster.";
        }
        List<String> places = awaited.stream()
                .map(place -> place.name() + " at " + place.address())
                .toList();
        return "waits for " + Phrases.listed(places)
                + ". A new cluster is bootstrapped when all its nodes have started.";
    }

    /// Founds a cluster of this node and those that answer, or first makes its seed. That may take
    /// long, so the next attempt asks the others again.
    ///
    /// @return what the node waits for
    private Optional<String> found(Entrance.Listed listed, List<PeerHello> answering) throws IOException {
        Optional<String> objection = seeding.objection(listed, answering);
        if (objection.isPresent()) {
            return objection;
        }
        if (seeding.isPending()) {
            return Optional.of(seeding.make(listed, answering));
        }
        Optional<PeerHello> survivor = handshaker.survivor().filter(seeding::isBehind);
        if (survivor.isPresent()) {
            return Optional.of(
                    listed.name() + " does not bootstrap a cluster, because it has seen one with newer data at "
                            + survivor.get().name() + ". Start " + listed.name()
                            + " again: with --found-from and the store from lbserver recover, or unchanged to give that data up.");
        }
        List<Contact> others =
                seeding.cofounders(answering.stream().map(PeerHello::contact).toList());
        Cluster cluster = ClusterBootstrap.newCluster(
                context.self(), others, context.directory().randomness());
        if (context.knownPeers().isSecure()) {
            adopt(context.transport().ca().orElseGet(() -> ClusterCa.of(PeerTls.newAuthority(context.clock()))));
        }
        context.book().update(known -> known.counting(CommittedMembers.founding(cluster), others));
        return Optional.empty();
    }

    /// Asks a node that has a cluster for its authority, if both have proved the secret.
    private void joinBySecret() throws IOException {
        for (ConnectedPeers.ConnectedPeer peer : context.peers().all()) {
            boolean hasCluster =
                    peer.peerHello().hasClusterFor(context.directory().id());
            Optional<Welcome> welcome = hasCluster ? claimBySecret(peer) : Optional.empty();
            if (welcome.isPresent()) {
                enter(welcome.get());
                return;
            }
        }
    }

    private Question.Builder claimWith(String ticketSecret) {
        return Question.newBuilder()
                .setClaim(Claim.newBuilder()
                        .setKnowsRotation(true)
                        .setSecret(ByteString.copyFromUtf8(ticketSecret))
                        .setNode(context.directory().id().number()));
    }

    private Optional<String> claimAtAny(Entrance.Invited invited) throws IOException {
        List<String> awaited = new ArrayList<>();
        for (Address member : invited.members()) {
            Optional<String> waiting = claim(new Entrance.Invited(member, invited.ticket(), invited.isFront()));
            if (waiting.isEmpty()) {
                return waiting;
            }
            awaited.add(waiting.get());
        }
        return Optional.of(String.join(" ", awaited));
    }

    private Optional<String> claim(Entrance.Invited invited) throws IOException {
        Answer answer;
        try (OutboundConnection outbound = context.transport().dial(invited.issuer())) {
            answer = outbound.ask(claimWith(invited.ticket().secret()));
        } catch (EntranceException e) {
            throw e;
        } catch (IOException e) {
            boolean mayNeedTicket = context.transport().tls().isEmpty()
                    && invited.ticket().isBlank()
                    && !(e instanceof ConnectException || e instanceof UnknownHostException);
            String reason = mayNeedTicket
                    ? "it does not answer like a node without TLS. Is this its port for other nodes, and has it no TLS?"
                    : e.getMessage() + ".";
            return Optional.of(invited.name() + " waits for the node at " + invited.issuer() + ": " + reason);
        }
        if (!answer.hasWelcome()) {
            throw new EntranceException("the node at " + invited.issuer() + " says that " + answer.getRefusal()
                    + ". Get a new command from: lbclient cluster add " + invited.name());
        }
        enter(answer.getWelcome());
        return Optional.of(invited.name() + " waits until the node at " + invited.issuer() + " has a cluster.")
                .filter(_ -> context.knownPeers().committed().isEmpty());
    }

    private void enter(Welcome welcome) throws IOException {
        Contact self = context.self();
        PeerHello issuer = Handshaker.read(welcome.getHello());
        if (issuer.committed().isEmpty()) {
            return;
        }
        if (self.id().isFront()
                && issuer.contacts().stream()
                        .anyMatch(member -> member.name().equals(self.name())
                                && !member.id().isFront())) {
            throw new EntranceException(
                    "the cluster has a node named " + self.name() + ": give the front another name");
        }
        if (context.knownPeers().isSecure()) {
            adopt(CaCodec.decode(welcome));
        }
        context.book()
                .update(known -> known.with(known.self().stayingLearner(welcome.getStaysLearner()), known.plan())
                        .hearing(issuer));
    }

    /// The authority is kept before the cluster, so a node that has one can also speak to it.
    private void adopt(ClusterCa ca) throws IOException {
        new CaFiles(context.directory()).keep(ca);
        context.transport().use(PeerTls.of(ca, context.self().name(), context.clock()));
    }
}

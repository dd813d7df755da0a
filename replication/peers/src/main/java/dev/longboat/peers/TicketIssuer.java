package dev.longboat.peers;

import dev.longboat.disk.Clock;
import dev.longboat.disk.Randomness;
import dev.longboat.proto.peers.Claim;
import dev.longboat.proto.peers.Welcome;
import dev.longboat.raft.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Issues the tickets of this node, and honours each once. No other node knows them, so no two can
/// honour the same. Safe for concurrent use.
record TicketIssuer(AddressBook book, PeerTransport transport, Clock clock, Randomness randomness) {
    static final Duration LIFE = Duration.ofHours(24);

    /// How many invited names a node tells. Each hello carries them.
    private static final int TOLD_MAX = 10;

    /// Returns the entrance for a new node.
    ///
    /// @throws IllegalArgumentException when no node can have this name
    Entrance.Invited issue(String name, Optional<Address> address, boolean staysLearner) throws IOException {
        String secret = HexFormat.of().toHexDigits(randomness.nextLong())
                + HexFormat.of().toHexDigits(randomness.nextLong());
        Ticket ticket =
                new Ticket(name, address, settledCa().map(ca -> ca.current().fingerprint()), secret);
        long endMillis = clock.wallMillis() + LIFE.toMillis();
        IssuedTicket issuedTicket =
                new IssuedTicket(IssuedTicket.hashOf(secret), name, endMillis, staysLearner, Optional.empty());
        KnownPeers knownPeers = book.update(known -> known.withIssuedTickets(
                Stream.concat(valid(known), Stream.of(issuedTicket)).toList()));
        return new Entrance.Invited(knownPeers.self().address(), ticket);
    }

    /// Returns the names of the newest tickets that are unused and still good.
    List<String> invited() {
        return valid(book.knownPeers()).toList().reversed().stream()
                .filter(each -> each.claimant().isEmpty())
                .map(IssuedTicket::name)
                .distinct()
                .limit(TOLD_MAX)
                .sorted()
                .toList();
    }

    /// Makes the tickets for a name worthless.
    ///
    /// @return what has become of them, in a sentence; empty if there were none
    Optional<String> withdraw(String name) throws IOException {
        List<IssuedTicket> dropped = new ArrayList<>();
        KnownPeers _ = book.update(known -> {
            dropped.clear();
            valid(known).filter(each -> each.name().equals(name)).forEach(dropped::add);
            return dropped.isEmpty()
                    ? known
                    : known.withIssuedTickets(valid(known)
                            .filter(each -> !each.name().equals(name))
                            .toList());
        });
        if (dropped.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                dropped.stream().anyMatch(each -> each.claimant().isPresent())
                        ? "A ticket of " + name + " had been used already, so its holder may still join, and is"
                                + " trusted like a node. No ticket of that name is good any more."
                        : "The ticket of " + name + " has been withdrawn.");
    }

    /// Takes a ticket, and returns what its node needs, but for the hello.
    ///
    /// @throws IOException with the reason why it is refused
    Welcome.Builder honour(Claim claim) throws IOException {
        NodeId node = new NodeId(claim.getNode());
        if (claim.getSecret().isEmpty() && node.isFront() && transport.tls().isEmpty()) {
            return Welcome.newBuilder();
        }
        Optional<ClusterCa> ca = settledCa();
        String hash = IssuedTicket.hashOf(claim.getSecret().toStringUtf8());
        List<IssuedTicket> issuedTickets = book.update(known -> known.withIssuedTickets(
                        valid(known).map(each -> each.claimed(hash, node)).toList()))
                .issuedTickets();
        IssuedTicket issuedTicket = issuedTickets.stream()
                .filter(each -> each.hash().equals(hash) && each.isClaimedBy(node))
                .findFirst()
                .orElseThrow(() ->
                        new IOException("the ticket has been used or withdrawn, has expired, or is from another node"));
        return welcome(ca).setStaysLearner(issuedTicket.staysLearner());
    }

    /// Returns what a node needs that has proved the secret, but for the hello.
    Welcome.Builder welcome() throws IOException {
        return welcome(transport.ca());
    }

    private static Welcome.Builder welcome(Optional<ClusterCa> ca) {
        return ca.map(CaCodec::welcome).orElseGet(Welcome::newBuilder);
    }

    /// Whether tickets are refused. The holder of an old key could get one as `root` (PE10).
    boolean isSuspended() {
        return transport.ca().filter(ClusterCa::isRotating).isPresent();
    }

    private Stream<IssuedTicket> valid(KnownPeers knownPeers) {
        return knownPeers.issuedTickets().stream().filter(each -> clock.wallMillis() < each.endMillis());
    }

    private Optional<ClusterCa> settledCa() throws IOException {
        Optional<ClusterCa> ca = transport.ca();
        if (ca.filter(ClusterCa::isRotating).isPresent()) {
            throw new IOException(
                    "tickets are withdrawn while the CA is being replaced: a node joins with --cluster-secret-file");
        }
        return ca;
    }
}

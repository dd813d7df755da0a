package dev.longboat.server.config;

import dev.longboat.peers.Address;
import dev.longboat.peers.Entrance;
import dev.longboat.raft.Members;
import java.nio.file.Path;
import java.util.Optional;

/// What makes a server a node of a cluster. Immutable.
///
/// @param address where other nodes reach it, if that is not what the entrance says
/// @param listenAddress where it listens for them, if that is given
/// @param clientAddress where clients reach it, if that is given
/// @param secretFile the file with the cluster secret
public record NodeConfig(
        Entrance entrance,
        Optional<Address> address,
        Optional<Address> listenAddress,
        Optional<Address> clientAddress,
        Optional<Path> secretFile) {
    /// Whether it is the first of its list, which founds the cluster.
    public boolean isFounder() {
        return entrance instanceof Entrance.Listed listed
                && listed.plan().names().getFirst().equals(listed.name());
    }

    /// Returns the name or address by which other nodes call this machine, if it is given.
    public Optional<String> host() {
        return address.or(entrance::address).map(Address::host);
    }

    /// Whether an address is plainly one of the loopback. No name server is asked.
    static boolean isLoopback(Address address) {
        return address.host().matches("localhost|127\\..*|::1");
    }

    /// Returns how many ports after the usual one this node begins to look for a free one. That is
    /// the number of nodes of the same machine that come before it in the list.
    public int placeOnMachine() {
        if (entrance instanceof Entrance.Invited invited) {
            return placeBeside(invited.issuer());
        }
        return entrance instanceof Entrance.Listed listed
                ? (int) listed.plan().places().stream()
                        .takeWhile(place -> !place.name().equals(listed.name()))
                        .filter(place ->
                                host().equals(Optional.of(place.address().host())))
                        .count()
                : 0;
    }

    /// A node with a ticket has no list. If its port for other nodes closely follows that of the
    /// issuer, so does that for clients. Otherwise it leaves room for a whole list on the loopback.
    private int placeBeside(Address issuer) {
        int distance = address.or(entrance::address)
                .filter(own -> own.host().equals(issuer.host()))
                .map(own -> own.port() - issuer.port())
                .orElse(0);
        if (distance > 0 && distance < Members.VOTERS_MAX) {
            return distance;
        }
        return isLoopback(issuer) ? Members.VOTERS_MAX : 0;
    }
}

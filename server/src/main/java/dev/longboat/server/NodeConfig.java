package dev.longboat.server;

import dev.longboat.peers.Address;
import dev.longboat.peers.Entrance;
import java.util.Optional;

/// What makes a server a node of a cluster. Immutable.
///
/// @param address where other nodes reach it, if that is not what the entrance says
record NodeConfig(Entrance entrance, Optional<Address> address) {
    /// Returns the name or address by which other nodes call this machine, if it is given.
    Optional<String> host() {
        return address.or(entrance::address).map(Address::host);
    }

    /// Returns how many nodes of the same machine come before this one in the list.
    int placeOnMachine() {
        return entrance instanceof Entrance.Listed listed
                ? (int) listed.plan().places().stream()
                        .takeWhile(place -> !place.name().equals(listed.name()))
                        .filter(place ->
                                host().equals(Optional.of(place.address().host())))
                        .count()
                : 0;
    }
}

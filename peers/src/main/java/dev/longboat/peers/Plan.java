package dev.longboat.peers;

import dev.longboat.raft.Members;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The nodes with which a cluster is meant to begin. The first of them founds it. Immutable.
public record Plan(List<Seat> seats) {
    /// The name of a node with its address.
    public record Seat(String name, Address address) {
        public Seat {
            Contact.checkName(name);
        }

        @Override
        public String toString() {
            return name + "=" + address;
        }
    }

    public Plan {
        seats = List.copyOf(seats);
        if (seats.isEmpty() || seats.size() > Members.VOTERS_MAX) {
            throw new IllegalArgumentException(
                    "a cluster begins with 1 to " + Members.VOTERS_MAX + " nodes, not " + seats.size());
        }
        if (seats.stream().map(Seat::name).distinct().count() < seats.size()
                || seats.stream().map(Seat::address).distinct().count() < seats.size()) {
            throw new IllegalArgumentException("two nodes have the same name or the same address");
        }
    }

    /// Reads a list such as `n1=db1:7001,n2=db2:7001`.
    ///
    /// @throws IllegalArgumentException when the text is no such list
    public static Plan parse(String text) {
        return new Plan(Stream.of(text.split(",", -1)).map(Plan::seat).toList());
    }

    private static Seat seat(String text) {
        String[] parts = text.strip().split("=", 2);
        if (parts.length < 2) {
            throw new IllegalArgumentException("\"" + text + "\" is not a name with an address, such as n1=db1:7001");
        }
        return new Seat(parts[0], Address.parse(parts[1]));
    }

    /// The names, in the order of the list.
    public List<String> names() {
        return seats.stream().map(Seat::name).toList();
    }

    /// Returns the address of a node, if it is in the list.
    public Optional<Address> address(String name) {
        return seats.stream()
                .filter(seat -> seat.name().equals(name))
                .map(Seat::address)
                .findFirst();
    }

    /// The name of the node that founds the cluster.
    String founder() {
        return seats.getFirst().name();
    }

    /// Returns all nodes but one.
    List<Seat> beside(String name) {
        return seats.stream().filter(seat -> !seat.name().equals(name)).toList();
    }

    @Override
    public String toString() {
        return seats.stream().map(Seat::toString).collect(Collectors.joining(","));
    }
}

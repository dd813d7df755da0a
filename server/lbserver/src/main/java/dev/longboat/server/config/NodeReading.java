package dev.longboat.server.config;

import dev.longboat.peers.Address;
import dev.longboat.peers.Entrance;
import dev.longboat.peers.Plan;
import dev.longboat.peers.Ticket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Reads the settings that make a server a node of a cluster. Confined to one thread.
///
/// @param isEncrypted whether TLS is asked for
/// @param fault is told what is wrong with a setting
record NodeReading(Map<Setting, Given> given, boolean isEncrypted, boolean isFront, BiConsumer<Setting, String> fault) {
    /// The settings that mean nothing without an entrance.
    static final List<Setting> OF_ANY_NODE =
            List.of(Setting.PEER_ADDRESS, Setting.PEER_LISTEN, Setting.CLIENT_ADDRESS, Setting.CLUSTER_SECRET_FILE);

    /// Returns the node; empty when a setting is wrong, or when none is given.
    Optional<NodeConfig> node() {
        Optional<Address> address = read(Setting.PEER_ADDRESS, Address::parse);
        Optional<Address> listenAddress = read(Setting.PEER_LISTEN, Address::parse);
        Optional<Address> clientAddress = read(Setting.CLIENT_ADDRESS, NodeReading::reachable);
        Optional<Path> secretFile = read(Setting.CLUSTER_SECRET_FILE, Path::of);
        boolean joinsBySecret = secretFile.isPresent() && has(Setting.JOIN) && !has(Setting.CLUSTER);
        Optional<Entrance> entrance = (isFront || joinsBySecret) && !has(Setting.TICKET) ? uninvited() : entrance();
        if (secretFile.isPresent()
                && !isEncrypted
                && entrance.filter(it -> !it.isSecure()).isPresent()) {
            fault.accept(Setting.CLUSTER_SECRET_FILE, "needs TLS: add --secure, or --tls-cert and --tls-key");
        }

        return entrance.map(it -> new NodeConfig(it, address, listenAddress, clientAddress, secretFile));
    }

    private static Address reachable(String text) {
        Address address = Address.parse(text);
        if (address.host().matches("0\\.0\\.0\\.0|[0:]+")) {
            throw new IllegalArgumentException(address.host() + " is no address at which clients can reach this node");
        }
        return address;
    }

    private Optional<Entrance> entrance() {
        boolean isListed = has(Setting.NODE) || has(Setting.CLUSTER);
        boolean isInvited = has(Setting.JOIN) || has(Setting.TICKET);
        if (isListed && isInvited) {
            fault.accept(
                    has(Setting.JOIN) ? Setting.JOIN : Setting.TICKET,
                    "goes without --node and --cluster: the ticket has the name");
        } else if (isListed && hasBoth(Setting.NODE, Setting.CLUSTER)) {
            return read(Setting.CLUSTER, Plan::parse)
                    .flatMap(plan -> read(Setting.NODE, name -> new Entrance.Listed(name, plan, isEncrypted)));
        } else if (isInvited && hasBoth(Setting.JOIN, Setting.TICKET)) {
            return invited();
        } else if (!isListed && !isInvited) {
            OF_ANY_NODE.stream()
                    .filter(this::has)
                    .forEach(setting -> fault.accept(setting, "needs --node and --cluster, or --join and --ticket"));
        }
        return Optional.empty();
    }

    private Optional<Entrance> invited() {
        Optional<Address> issuer = read(Setting.JOIN, Address::parse);
        Optional<Ticket> ticket = read(Setting.TICKET, Ticket::parse);
        if (isEncrypted && ticket.isPresent() && ticket.get().fingerprint().isEmpty()) {
            fault.accept(Setting.TICKET, "is for a cluster without TLS: leave out --secure and the settings of --tls");
        }
        return issuer.flatMap(at -> ticket.map(shown -> new Entrance.Invited(at, shown, isFront)));
    }

    /// Returns the entrance of a node that needs no ticket: a front without TLS, or any node with
    /// the cluster secret.
    private Optional<Entrance> uninvited() {
        if (!has(Setting.JOIN) || has(Setting.CLUSTER)) {
            fault.accept(
                    Setting.FRONT, "needs --join with the address at which nodes reach a member, and no --cluster");
            return Optional.empty();
        }
        if (isEncrypted && !has(Setting.CLUSTER_SECRET_FILE)) {
            fault.accept(
                    Setting.FRONT,
                    "needs --ticket if there is TLS; get one from: lbclient cluster add NAME. Or give it --cluster-secret-file");
            return Optional.empty();
        }
        Optional<List<Address>> members = read(Setting.JOIN, NodeReading::addresses);
        if (has(Setting.NODE)) {
            return members.flatMap(
                    at -> read(Setting.NODE, name -> new Entrance.Invited(at, blankTicket(name), isFront)));
        }
        if (!isFront) {
            fault.accept(Setting.JOIN, "needs --node with a name that no other node has, or --ticket");
            return Optional.empty();
        }
        if (!members.orElse(List.of()).stream().allMatch(NodeConfig::isLoopback)) {
            fault.accept(Setting.FRONT, "needs --node with a name that no other node has, if it joins another machine");
        }
        return members.map(at -> Entrance.front(nameOfFront(), at));
    }

    private static Ticket blankTicket(String name) {
        return new Ticket(name, Optional.empty(), Optional.empty(), "");
    }

    private static List<Address> addresses(String text) {
        return Stream.of(text.split(",", -1)).map(Address::parse).toList();
    }

    /// Fronts of one machine differ by their ports, so the first port makes a name.
    private String nameOfFront() {
        return "front"
                + text(Setting.PORT)
                        .map(ports -> "-" + ports.split("\\D", -1)[0])
                        .orElse("");
    }

    private boolean hasBoth(Setting one, Setting other) {
        if (has(one) != has(other)) {
            fault.accept(has(one) ? one : other, "needs " + (has(one) ? other : one).option() + " too");
        }
        return has(one) && has(other);
    }

    private boolean has(Setting setting) {
        return text(setting).isPresent();
    }

    private Optional<String> text(Setting setting) {
        return Optional.ofNullable(given.get(setting))
                .map(Given::text)
                .filter(text -> !text.equals(setting.fallback()));
    }

    private <T> Optional<T> read(Setting setting, Function<String, T> parse) {
        try {
            return text(setting).map(parse);
        } catch (IllegalArgumentException e) {
            fault.accept(setting, "cannot be used: " + e.getMessage());
            return Optional.empty();
        }
    }
}

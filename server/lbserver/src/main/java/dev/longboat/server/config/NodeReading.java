package dev.longboat.server.config;

import dev.longboat.peers.Address;
import dev.longboat.peers.Entrance;
import dev.longboat.peers.Plan;
import dev.longboat.peers.Ticket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads the settings that make a server a node of a cluster. Confined to one thread.
///
/// @param isEncrypted whether TLS is asked for
record NodeReading(SettingValues values, boolean isEncrypted, boolean isFront) {
    /// The settings that mean nothing without an entrance.
    static final List<Setting> OF_ANY_NODE =
            List.of(Setting.PEER_ADDRESS, Setting.PEER_LISTEN, Setting.CLIENT_ADDRESS, Setting.CLUSTER_SECRET_FILE);

    /// Returns the node; empty when a setting is wrong, or when none is given.
    Optional<NodeConfig> node() {
        Optional<Address> address = values.readIfSet(Setting.PEER_ADDRESS, Address::parse);
        Optional<Address> listenAddress = values.readIfSet(Setting.PEER_LISTEN, Address::parse);
        Optional<Address> clientAddress = values.readIfSet(Setting.CLIENT_ADDRESS, NodeReading::reachable);
        Optional<Path> secretFile = values.readIfSet(Setting.CLUSTER_SECRET_FILE, Path::of);
        boolean joinsBySecret = secretFile.isPresent() && values.has(Setting.JOIN) && !values.has(Setting.CLUSTER);
        Optional<Entrance> entrance =
                (isFront || joinsBySecret) && !values.has(Setting.TICKET) ? uninvited() : entrance();
        if (secretFile.isPresent()
                && !isEncrypted
                && entrance.filter(it -> !it.isSecure()).isPresent()) {
            values.fault(Setting.CLUSTER_SECRET_FILE, "needs TLS: add --secure, or --tls-cert and --tls-key");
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
        boolean isListed = values.has(Setting.NODE) || values.has(Setting.CLUSTER);
        boolean isInvited = values.has(Setting.JOIN) || values.has(Setting.TICKET);
        if (isListed && isInvited) {
            values.fault(
                    values.has(Setting.JOIN) ? Setting.JOIN : Setting.TICKET,
                    "goes without --node and --cluster: the ticket has the name");
        } else if (isListed && values.hasBoth(Setting.NODE, Setting.CLUSTER)) {
            return values.readIfSet(Setting.CLUSTER, Plan::parse)
                    .flatMap(plan ->
                            values.readIfSet(Setting.NODE, name -> new Entrance.Listed(name, plan, isEncrypted)));
        } else if (isInvited && values.hasBoth(Setting.JOIN, Setting.TICKET)) {
            return invited();
        } else if (!isListed && !isInvited) {
            OF_ANY_NODE.stream()
                    .filter(values::has)
                    .forEach(setting -> values.fault(setting, "needs --node and --cluster, or --join and --ticket"));
        }
        return Optional.empty();
    }

    private Optional<Entrance> invited() {
        Optional<Address> issuer = values.readIfSet(Setting.JOIN, Address::parse);
        Optional<Ticket> ticket = values.readIfSet(Setting.TICKET, Ticket::parse);
        if (isEncrypted && ticket.isPresent() && ticket.get().fingerprint().isEmpty()) {
            values.fault(Setting.TICKET, "is for a cluster without TLS: leave out --secure and the settings of --tls");
        }
        return issuer.flatMap(at -> ticket.map(shown -> new Entrance.Invited(at, shown, isFront)));
    }

    /// Returns the entrance of a node that needs no ticket: a front without TLS, or any node with
    /// the cluster secret.
    private Optional<Entrance> uninvited() {
        if (!values.has(Setting.JOIN) || values.has(Setting.CLUSTER)) {
            values.fault(
                    Setting.FRONT, "needs --join with the address at which nodes reach a member, and no --cluster");
            return Optional.empty();
        }
        if (isEncrypted && !values.has(Setting.CLUSTER_SECRET_FILE)) {
            values.fault(
                    Setting.FRONT,
                    "needs --ticket if there is TLS; get one from: lbclient cluster add NAME. Or give it --cluster-secret-file");
            return Optional.empty();
        }
        Optional<List<Address>> members = values.readIfSet(Setting.JOIN, NodeReading::addresses);
        if (values.has(Setting.NODE)) {
            return members.flatMap(
                    at -> values.readIfSet(Setting.NODE, name -> new Entrance.Invited(at, blankTicket(name), isFront)));
        }
        if (!isFront) {
            values.fault(Setting.JOIN, "needs --node with a name that no other node has, or --ticket");
            return Optional.empty();
        }
        if (!members.orElse(List.of()).stream().allMatch(NodeConfig::isLoopback)) {
            values.fault(Setting.FRONT, "needs --node with a name that no other node has, if it joins another machine");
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
        return values.has(Setting.PORT) ? "front-" + values.text(Setting.PORT).split("\\D", -1)[0] : "front";
    }
}

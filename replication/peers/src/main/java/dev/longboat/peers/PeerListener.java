package dev.longboat.peers;

import dev.longboat.raft.Members;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Chooses where a node listens for other nodes and which address it announces to them, and begins
/// to listen. Confined to the thread that opens the member.
///
/// @param isLocal tells whether an address is one of this machine
record PeerListener(PeerTransport transport, PeerOptions options, Predicate<InetAddress> isLocal) {
    private static final System.Logger LOGGER = System.getLogger(PeerListener.class.getName());
    private static final int USUAL_PORT = 7001;
    private static final int PORTS_TRIED = 100;

    PeerListener(PeerTransport transport, PeerOptions options) {
        this(transport, options, PeerListener::isOfThisMachine);
    }

    private static boolean isOfThisMachine(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException _) {
            return true; // The attempt to listen will tell.
        }
    }

    /// Listens for nodes that call this address.
    ///
    /// @throws EntranceException a temporary one while its name does not lead to this machine
    Address listenAt(Address announced) throws IOException {
        if (isLiteral(announced) && announced.resolve().getAddress().isAnyLocalAddress()) {
            throw new EntranceException(announced + " is no address at which other nodes can reach this one. To listen"
                    + " on all interfaces, give it as --peer-listen");
        }
        listen(options.listenAddress().isPresent() ? options.listenAddress().get() : localAddress(announced));
        return announced;
    }

    /// An address of this machine is taken as it is, because it may have been chosen to keep the
    /// port off other networks.
    private Address localAddress(Address announced) throws IOException {
        InetAddress host = resolve(announced);
        boolean isName = !isLiteral(announced);
        if (options.listensEverywhere() && (isName || !isLocal.test(host))) {
            return new Address("0.0.0.0", announced.port());
        }
        if (isName && !isLocal.test(host)) {
            throw EntranceException.temporary("the name " + announced.host() + " leads to " + host.getHostAddress()
                    + ", which is not this machine. If the port is forwarded from there, give --peer-listen");
        }
        return announced;
    }

    /// Listens for a node that was given no address to announce.
    ///
    /// @param last what it announced in its last run, which it keeps while it can
    /// @param members where other nodes are. This node is reached by the interface that leads there
    Address listenAnywhere(Optional<Address> last, boolean isFront, List<Address> members) throws IOException {
        if (options.listenAddress().isPresent()) {
            Address local = options.listenAddress().get();
            Address announced = resolve(local).isAnyLocalAddress()
                    ? new Address(interfaceTowards(members).getHostAddress(), local.port())
                    : local;
            return listenAt(announced);
        }
        if (last.isPresent() && !isGone(last.get())) {
            try {
                return listenAt(last.get());
            } catch (BindException e) {
                if (!isFront) { // Fronts come and go, so another one may have taken the port meanwhile.
                    throw e;
                }
                return listenOnFreePort(resolve(last.get()));
            }
        }
        Address chosen = listenOnFreePort(interfaceTowards(members));
        last.ifPresent(gone -> LOGGER.log(
                System.Logger.Level.INFO,
                gone + " is no address of this machine any more; the node moves to " + chosen));
        return chosen;
    }

    private boolean isGone(Address last) throws UnknownHostException {
        return isLiteral(last) && !isLocal.test(last.resolve().getAddress());
    }

    private InetAddress interfaceTowards(List<Address> members) throws IOException {
        List<String> reasons = new ArrayList<>();
        for (Address member : members) {
            try (DatagramSocket route = new DatagramSocket()) {
                route.connect(transport.resolve(member)); // This sends nothing.
                return route.getLocalAddress();
            } catch (UnknownHostException e) {
                reasons.add(String.valueOf(e.getMessage()));
            } catch (SocketException _) {
                reasons.add("there is no route to " + member.host());
            }
        }
        throw EntranceException.temporary(reasons.getFirst());
    }

    private Address listenOnFreePort(InetAddress host) throws IOException {
        // On one machine, the first ports belong to the nodes of a plan, even while those are down.
        for (int port = USUAL_PORT + (host.isLoopbackAddress() ? Members.VOTERS_MAX : 0); ; port++) {
            try {
                Address address = new Address(host.getHostAddress(), port);
                listen(address);
                return address;
            } catch (BindException e) {
                if (port == USUAL_PORT + PORTS_TRIED - 1) {
                    throw e;
                }
            }
        }
    }

    private void listen(Address local) throws IOException {
        try {
            transport.listen(local);
        } catch (UnknownHostException e) {
            throw EntranceException.temporary(String.valueOf(e.getMessage()));
        }
    }

    private InetAddress resolve(Address address) throws IOException {
        try {
            return transport.resolve(address).getAddress();
        } catch (UnknownHostException e) {
            throw EntranceException.temporary(String.valueOf(e.getMessage()));
        }
    }

    /// Returns a warning for each name that leads to the loopback while another node is not there.
    /// Debian, for one, puts the machine's own name into `/etc/hosts` with 127.0.1.1.
    static List<String> loopbackWarnings(List<Address> nodes) {
        List<Address> onLoopback =
                nodes.stream().filter(PeerListener::isOnLoopback).toList();
        return nodes.stream()
                .filter(node -> !onLoopback.contains(node))
                .limit(1)
                .flatMap(elsewhere -> onLoopback.stream()
                        .filter(node -> !isLiteral(node))
                        .map(node -> "the name " + node.host() + " leads to the loopback of this machine, but "
                                + elsewhere.host() + " does not. If the nodes cannot reach each other, correct"
                                + " /etc/hosts, or give --peer-listen"))
                .distinct()
                .toList();
    }

    private static boolean isOnLoopback(Address address) {
        try {
            return address.resolve().getAddress().isLoopbackAddress();
        } catch (UnknownHostException _) {
            return false;
        }
    }

    /// Whether the host means the same whatever a name server says.
    private static boolean isLiteral(Address address) {
        String host = address.host();
        return host.equals("localhost") || NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    }
}

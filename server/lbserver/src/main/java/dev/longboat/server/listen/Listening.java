package dev.longboat.server.listen;

import dev.longboat.peers.Address;
import dev.longboat.peers.Member;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.NodeConfig;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.tls.OwnCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The addresses that a server listens on, with their final ports. Immutable.
///
/// @param sockets at least one
/// @param free holds the ports that were free, to be closed when the server listens on them
public record Listening(List<InetSocketAddress> sockets, FreePorts free) {
    public Listening {
        sockets = List.copyOf(sockets);
    }

    /// Resolves the names and chooses the ports of gRPC.
    ///
    /// @throws ConfigException when a name is unknown, or when an address is not a loopback address
    ///     and `--insecure` was not given
    /// @throws IOException when there is no address to listen on
    public static Listening of(ServerConfig config) throws ConfigException, IOException {
        List<InetAddress> addresses = resolved(config.listen());
        if (!config.insecure() && !config.isEncrypted()) {
            refuseBeyondLoopback(addresses);
        }
        return on(addresses, config.ports(), new FreePorts(namedPorts(config)));
    }

    /// Returns the ports that the settings of the APIs name.
    static Set<Integer> namedPorts(ServerConfig config) {
        return Arrays.stream(Port.values())
                .flatMap(port -> port.numbers(config).stream())
                .filter(number -> number > 0)
                .collect(Collectors.toSet());
    }

    /// Listens for a moment on every port that the configuration names.
    ///
    /// @throws IOException when one of them cannot be listened on
    public void tryPorts(ServerConfig config) throws IOException {
        for (int port : namedPorts(config)) {
            for (InetSocketAddress socket : withPort(port).sockets()) {
                new ServerSocket(port, 1, socket.getAddress()).close();
            }
        }
    }

    /// Returns the same addresses with another port.
    ///
    /// @param port 0 for a free one
    /// @throws IOException when no port is free
    Listening withPort(int port) throws IOException {
        return on(sockets.stream().map(InetSocketAddress::getAddress).distinct().toList(), List.of(port), free);
    }

    private static Listening on(List<InetAddress> addresses, List<Integer> ports, FreePorts free) throws IOException {
        List<InetSocketAddress> sockets = new ArrayList<>();
        for (int port : ports) {
            int settled = port == 0 ? free.choose(addresses) : port;
            addresses.forEach(address -> sockets.add(new InetSocketAddress(address, settled)));
        }
        return new Listening(sockets, free);
    }

    /// Resolves the names. `localhost` stands for 127.0.0.1 and, where the machine has it, for ::1,
    /// because some clients connect to the one and some to the other.
    private static List<InetAddress> resolved(List<String> names) throws ConfigException, IOException {
        Set<InetAddress> addresses = new LinkedHashSet<>();
        List<String> faults = new ArrayList<>();
        for (String name : names) {
            try {
                if (name.equals("localhost")) {
                    addresses.add(InetAddress.ofLiteral("127.0.0.1"));
                    InetAddress six = InetAddress.ofLiteral("::1");
                    if (canBind(new InetSocketAddress(six, 0))) {
                        addresses.add(six);
                    }
                } else {
                    addresses.addAll(List.of(InetAddress.getAllByName(name)));
                }
            } catch (UnknownHostException _) {
                faults.add("listen: " + name + " is neither an address nor a known host name");
            }
        }
        if (!faults.isEmpty()) {
            throw new ConfigException(faults);
        }
        return List.copyOf(addresses);
    }

    private static void refuseBeyondLoopback(List<InetAddress> addresses) throws ConfigException {
        List<String> faults = addresses.stream()
                .filter(address -> !address.isLoopbackAddress())
                .map(address -> "listen: " + address.getHostAddress() + " can be reached from other machines, and there"
                        + " is no TLS: passwords and data would cross the network in clear text. Say --secure, which"
                        + " makes certificates and the first user, or listen on localhost. --insecure allows it as it"
                        + " is")
                .toList();
        if (!faults.isEmpty()) {
            throw new ConfigException(faults);
        }
    }

    /// Whether a server could listen on all of these addresses now.
    public boolean isFree() {
        return sockets.stream().allMatch(Listening::canBind);
    }

    private static boolean canBind(InetSocketAddress socket) {
        try (ServerSocket _ = new ServerSocket(socket.getPort(), 1, socket.getAddress())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Returns the first port.
    public int port() {
        return sockets.getFirst().getPort();
    }

    /// Returns whether only this machine can reach the server.
    public boolean isLoopback() {
        return sockets.stream().allMatch(socket -> socket.getAddress().isLoopbackAddress());
    }

    /// Returns whether the server listens on all interfaces.
    public boolean isEverywhere() {
        return sockets.stream().anyMatch(socket -> socket.getAddress().isAnyLocalAddress());
    }

    /// Returns the addresses as text, such as `127.0.0.1:50051`.
    public List<String> names() {
        return sockets.stream().map(Listening::name).toList();
    }

    private static String name(InetSocketAddress socket) {
        String host = socket.getAddress().getHostAddress();
        return (host.contains(":") ? "[" + host.replace("0:0:0:0:0:0:0:1", "::1") + "]" : host) + ":"
                + socket.getPort();
    }

    /// Returns the name or address by which other machines call this one.
    public String host() {
        InetAddress address = outermost();
        if (address.isLoopbackAddress()) {
            return "localhost";
        }
        if (address.isAnyLocalAddress()) {
            return OwnCertificates.machineName().orElse("localhost");
        }
        String text = address.getHostAddress().split("%", 2)[0];
        return text.contains(":") ? "[" + text + "]" : text;
    }

    /// Returns where clients on other machines reach the services, or else those on this one.
    public Address clientAddress(ServerConfig config, Member member) {
        Optional<Address> given = config.node().flatMap(NodeConfig::clientAddress);
        if (given.isPresent()) {
            return given.get();
        }
        InetAddress address = outermost();
        return new Address(address.isAnyLocalAddress() ? member.address().host() : address.getHostAddress(), port());
    }

    /// Returns the first address that other machines can reach, or else the first one.
    private InetAddress outermost() {
        return sockets.stream()
                .map(InetSocketAddress::getAddress)
                .filter(it -> !it.isLoopbackAddress())
                .findFirst()
                .orElse(sockets.getFirst().getAddress());
    }
}

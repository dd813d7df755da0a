package dev.longboat.cli;

import dev.longboat.client.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The addresses at which a store may be found, written as `HOST[:PORT],HOST[:PORT]`. Immutable.
///
/// A command chooses one of them before it sends anything, and stays with it. Going on to the next
/// after a failed call could apply a write twice (L8).
///
/// @param all at least one address, in the order in which they are tried
record Servers(List<Endpoint> all) {
    /// The longest wait for one server. It leaves TCP the time to repeat a lost packet.
    private static final int PATIENCE_MILLIS_MAX = 2000;

    Servers {
        all = List.copyOf(all);
    }

    static Servers of(Endpoint only) {
        return new Servers(List.of(only));
    }

    /// Reads addresses with commas between them.
    ///
    /// @throws IllegalArgumentException if one of them is no address
    static Servers parse(String text) {
        return new Servers(Stream.of(text.split(",", -1)).map(Endpoint::parse).toList());
    }

    /// Returns the first server that accepts a connection. The last one is not tried here: the call
    /// itself finds out, and says what is wrong.
    Endpoint firstReachable(Duration timeout) {
        int millis = Math.clamp(timeout.toMillis() / all.size(), 1, PATIENCE_MILLIS_MAX);
        return all.stream()
                .limit(all.size() - 1)
                .filter(server -> accepts(server, millis))
                .findFirst()
                .orElseGet(all::getLast);
    }

    private static boolean accepts(Endpoint server, int millis) {
        return addresses(server).stream().anyMatch(address -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(address, server.port()), millis);
                return true;
            } catch (IOException _) {
                return false;
            }
        });
    }

    /// Returns whether nothing that is sent to any of the servers leaves this machine.
    boolean areLoopback() {
        return all.stream()
                .map(Servers::addresses)
                .allMatch(found -> !found.isEmpty() && found.stream().allMatch(InetAddress::isLoopbackAddress));
    }

    private static List<InetAddress> addresses(Endpoint server) {
        try {
            return List.of(InetAddress.getAllByName(server.host()));
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    @Override
    public String toString() {
        return all.stream().map(Endpoint::toString).collect(Collectors.joining(","));
    }
}

package dev.longboat.interop;

import static org.awaitility.Awaitility.await;

import dev.longboat.rig.Ports;
import dev.longboat.testkit.HangTimeout;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A single server or a cluster with the etcd API, in processes of their own on free ports of the
/// loopback interface. Safe for concurrent use, if only one thread starts and ends servers.
final class Servers implements Closeable {
    private static final Duration ELECTION_MAX = HangTimeout.DURATION;

    private final List<Server> servers = new ArrayList<>();

    private Servers() {}

    /// Starts `count` servers that hold one store, and waits until all are ready.
    ///
    /// @param directory gets a directory for each server, with its data and its log
    /// @param options   further options of the product, for each server
    static Servers start(Product product, Path directory, int count, String... options) throws IOException {
        return start(product, directory, count, Optional.empty(), options);
    }

    /// Starts one server whose clients must use TLS and show a certificate, and waits for it.
    static Servers startWithTls(Product product, Path directory, Certificates files) throws IOException {
        return start(product, directory, 1, Optional.of(files));
    }

    private static Servers start(
            Product product, Path directory, int count, Optional<Certificates> tls, String... options)
            throws IOException {
        List<Integer> ports = Ports.free(3 * count);
        List<Product.Node> nodes = IntStream.range(0, count)
                .mapToObj(i -> new Product.Node(
                        "n" + (i + 1), ports.get(3 * i), ports.get(3 * i + 1), ports.get(3 * i + 2), tls))
                .toList();
        Servers started = new Servers();
        try {
            for (Product.Node node : nodes) {
                Path own = Files.createDirectories(directory.resolve(node.name()));
                Program plain = product.server(node, nodes, own.resolve("data")).with(options);
                Program command =
                        tls.map(files -> product.withTls(plain, files)).orElse(plain);
                started.servers.add(new Server(node, command, own));
            }
            for (Server server : started.servers) {
                server.awaitReady();
            }
            return started;
        } catch (IOException | RuntimeException e) {
            started.close();
            throw e;
        }
    }

    List<Server> all() {
        return List.copyOf(servers);
    }

    Server first() {
        return servers.getFirst();
    }

    /// Returns the URLs of all servers, separated by commas.
    String urls() {
        return servers.stream().map(Server::url).collect(Collectors.joining(","));
    }

    /// Waits until a server leads, and returns it.
    Server leader() {
        return leaderOf(servers);
    }

    /// Waits until one of these servers leads, and returns it.
    static Server leaderOf(List<Server> servers) {
        return await("a leader")
                .atMost(ELECTION_MAX)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> findLeader(servers), Optional::isPresent)
                .orElseThrow();
    }

    private static Optional<Server> findLeader(List<Server> servers) throws IOException {
        for (Server server : servers) {
            if (server.isLeader()) {
                return Optional.of(server);
            }
        }
        return Optional.empty();
    }

    /// Kills the servers that run.
    @Override
    public void close() {
        servers.forEach(Server::close);
    }
}

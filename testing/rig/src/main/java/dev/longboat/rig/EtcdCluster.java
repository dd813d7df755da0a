package dev.longboat.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Three nodes of etcd on the loopback interface. It connects clients to its leader. Safe for
/// concurrent use.
public final class EtcdCluster implements Target {
    /// How the nodes differ from a single one, for a reader. With the usual second, they would
    /// elect new leaders on a machine whose processors are fully used.
    public static final String PATIENCE = "--election-timeout=3000";

    private final List<ServerProcess> nodes = new CopyOnWriteArrayList<>();
    private final List<List<String>> commands = new ArrayList<>();
    private final Path directory;

    private EtcdCluster(Path directory) {
        this.directory = directory;
    }

    /// Founds a cluster, and waits until each node has served a read.
    ///
    /// @param directory gets a directory for each node, with its data and its log
    public static EtcdCluster found(Path directory) throws IOException {
        return found(
                directory,
                IntStream.range(0, Cluster.NODES)
                        .mapToObj(i -> directory.resolve("n" + i).resolve("data"))
                        .toList(),
                List.of(PATIENCE));
    }

    /// Like [#found(Path)], with the data of each node in a given place, and with these options.
    public static EtcdCluster found(Path directory, List<Path> places, List<String> settings) throws IOException {
        List<Integer> ports = Ports.free(2 * Cluster.NODES);
        String members = IntStream.range(0, Cluster.NODES)
                .mapToObj(i -> "n" + i + "=http://127.0.0.1:" + ports.get(Cluster.NODES + i))
                .collect(Collectors.joining(","));
        EtcdCluster cluster = new EtcdCluster(directory);
        try {
            for (int i = 0; i < Cluster.NODES; i++) {
                Path data = Files.createDirectories(places.get(i));
                List<String> options = Peer.etcdOptions(ports.get(i), ports.get(Cluster.NODES + i), data);
                options.addAll(List.of("--name=n" + i, "--initial-cluster=" + members));
                options.addAll(settings);
                cluster.commands.add(options);
                cluster.nodes.add(Peer.ETCD.launch(options, ports.get(i), data, cluster.log(i)));
            }
            for (ServerProcess node : cluster.nodes) {
                node.awaitRead();
            }
            return cluster;
        } catch (IOException e) {
            cluster.close();
            throw e;
        }
    }

    private Path log(int node) throws IOException {
        return Files.createDirectories(directory.resolve("n" + node)).resolve("log");
    }

    public ServerProcess node(int index) {
        return nodes.get(index);
    }

    /// Starts a node that has ended, and waits until it has served a read.
    public void restart(int index) throws IOException {
        ServerProcess ended = nodes.get(index);
        ended.close();
        nodes.set(index, Peer.ETCD.launch(commands.get(index), ended.port(), ended.directory(), log(index)));
        nodes.get(index).awaitRead();
    }

    /// Returns the index of the node that leads.
    public int leader() throws IOException {
        for (int i = 0; i < nodes.size(); i++) {
            try (EtcdConnection connection =
                    new EtcdConnection("127.0.0.1:" + nodes.get(i).port())) {
                if (connection.isToLeader()) {
                    return i;
                }
            }
        }
        throw new IOException("etcd has no leader");
    }

    @Override
    public List<Long> pids() {
        return nodes.stream().map(ServerProcess::pid).toList();
    }

    @Override
    public long pid() {
        return pids().getFirst();
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public Duration startup() {
        return nodes.getLast().startup();
    }

    @Override
    public Connection connect(String door, int window) throws IOException {
        return new EtcdConnection("127.0.0.1:" + nodes.get(leader()).port());
    }

    @Override
    public void stop() throws IOException {
        for (ServerProcess node : nodes) {
            node.stop();
        }
    }

    @Override
    public void kill() {
        nodes.forEach(ServerProcess::kill);
    }

    @Override
    public void close() {
        nodes.forEach(ServerProcess::close);
    }
}

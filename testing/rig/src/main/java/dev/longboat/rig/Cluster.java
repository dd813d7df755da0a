package dev.longboat.rig;

import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.NodeState.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Three [Node]s of ours that hold one store. As a [Target], it connects clients to its leader.
/// Safe for concurrent use, if only one thread starts and ends nodes.
public final class Cluster implements Target {
    /// How many nodes a cluster has.
    public static final int NODES = 3;

    private static final Duration POLL = Duration.ofMillis(50);

    private final List<Node> nodes;
    private final Path directory;
    private volatile Duration startup = Duration.ZERO;

    private Cluster(List<Node.Seat> seats, Path directory) {
        String members = IntStream.range(0, seats.size())
                .mapToObj(i ->
                        name(i) + "=" + seats.get(i).host() + ":" + seats.get(i).peerPort())
                .collect(Collectors.joining(","));
        this.nodes = IntStream.range(0, seats.size())
                .mapToObj(i -> new Node(name(i), seats.get(i), members))
                .toList();
        this.directory = directory;
    }

    private static String name(int index) {
        return "n" + (index + 1);
    }

    /// Founds a cluster on free ports of the loopback interface, and waits until it is whole.
    ///
    /// @param directory gets a directory for each node, with its data and its log
    /// @param launcher  the program `lbserver`
    public static Cluster found(Path directory, Path launcher) throws IOException {
        return found(directory, (ServerSettings usual) -> usual.launcher(launcher));
    }

    /// Like [#found(Path, Path)], with other settings than the usual ones.
    public static Cluster found(Path directory, UnaryOperator<ServerSettings> changing) throws IOException {
        List<Integer> ports = Ports.free(2 * NODES);
        List<Node.Seat> seats = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            ServerSettings settings =
                    changing.apply(ServerSettings.below(Files.createDirectories(directory.resolve(name(i)))));
            seats.add(
                    new Node.Seat("127.0.0.1", ports.get(i), ports.get(NODES + i), settings, UnaryOperator.identity()));
        }
        return found(directory, seats);
    }

    /// Founds a cluster with a node on each seat, and waits until it is whole.
    ///
    /// @param directory the directory below which the data of all nodes lie
    public static Cluster found(Path directory, List<Node.Seat> seats) throws IOException {
        Cluster cluster = new Cluster(seats, directory);
        try {
            for (Node node : cluster.nodes) {
                node.start();
            }
            cluster.startup = cluster.awaitWhole().process().sinceStart();
            return cluster;
        } catch (IOException e) {
            cluster.close();
            throw e;
        }
    }

    public List<Node> nodes() {
        return nodes;
    }

    /// Returns all nodes except one.
    public List<Node> others(Node node) {
        return nodes.stream().filter(other -> !other.equals(node)).toList();
    }

    /// Returns the addresses of all nodes, in the form that our client takes.
    public String endpoints() {
        return nodes.stream().map(Node::endpoint).collect(Collectors.joining(","));
    }

    /// Waits until the cluster is whole, for as long as a server may take to start.
    ///
    /// @return the leader
    public Node awaitWhole() throws IOException {
        return awaitWhole(ServerProcess.START_MAX);
    }

    /// Waits until the cluster is *whole*: all nodes are ready, have a vote, and name the same
    /// leader.
    ///
    /// @return the leader
    /// @throws IOException when a node has ended or the time is up; the message says how each is
    public Node awaitWhole(Duration most) throws IOException {
        long end = System.nanoTime() + most.toNanos();
        while (true) {
            List<NodeState> states = nodes.stream().map(Node::state).toList();
            for (int i = 0; i < nodes.size(); i++) {
                if (!nodes.get(i).process().isAlive()) {
                    throw nodes.get(i).process().failure("ended");
                }
                if (isWholeUnder(states.get(i), states)) {
                    return nodes.get(i);
                }
            }
            if (System.nanoTime() - end > 0) {
                throw new IOException("the cluster is not whole after " + most.toSeconds() + " s: " + words(states));
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private static boolean isWholeUnder(NodeState leader, List<NodeState> states) {
        return leader.getRole() == Role.LEADER
                && states.stream()
                        .allMatch(state -> state.getReady()
                                && state.getVoter()
                                && state.getTerm() == leader.getTerm()
                                && state.getLeader().equals(leader.getName()));
    }

    private String words(List<NodeState> states) {
        return IntStream.range(0, nodes.size())
                .mapToObj(i -> "%s is %s in term %d (%s)"
                        .formatted(
                                nodes.get(i),
                                states.get(i).getRole(),
                                states.get(i).getTerm(),
                                states.get(i).getReady()
                                        ? "ready"
                                        : states.get(i).getTrouble()))
                .collect(Collectors.joining("; "));
    }

    /// Stops all nodes at the same moment with SIGSTOP.
    public void freeze() throws IOException, InterruptedException {
        Child.freeze(nodes.stream().map(Node::process).toList());
    }

    @Override
    public List<Long> pids() {
        return nodes.stream().map(node -> node.process().pid()).toList();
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
        return startup;
    }

    @Override
    public Connection connect(String door, int window) throws IOException {
        return (door.isEmpty() ? Door.NATIVE : Door.named(door))
                .open(awaitWhole().endpoint(), window);
    }

    @Override
    public void stop() throws IOException {
        for (Node node : nodes) {
            node.process().stop(0);
        }
    }

    @Override
    public void kill() {
        nodes.forEach(node -> node.process().kill());
    }

    @Override
    public void close() {
        nodes.forEach(Node::close);
    }
}

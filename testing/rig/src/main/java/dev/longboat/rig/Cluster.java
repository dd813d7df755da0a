package dev.longboat.rig;

import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.NodeState.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Three [Node]s that hold one store. As a [Target], it connects clients to its leader. Safe for
/// concurrent use, if only one thread starts and ends nodes.
public sealed class Cluster implements Target permits EtcdCluster {
    /// How many nodes a cluster has.
    public static final int NODES = 3;

    private static final Duration POLL = Duration.ofMillis(50);

    /// Starts the node with an index.
    interface Founder {
        Node start(int index) throws IOException;
    }

    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    private final int stopped;
    private volatile Duration startup = Duration.ZERO;

    /// @param stopped the exit code of a node after SIGTERM
    Cluster(int stopped) {
        this.stopped = stopped;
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
        List<Node.Seat> seats = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            seats.add(Node.Seat.onLoopback(changing.apply(settings(directory, i))));
        }
        return found(seats);
    }

    /// Founds a cluster with a node on each seat, and waits until it is whole.
    public static Cluster found(List<Node.Seat> seats) throws IOException {
        String members = members(i -> seats.get(i).host() + ":" + seats.get(i).peerPort());
        return new Cluster(0).begin(i -> seats.get(i).start(name(i), "--node=" + name(i), "--cluster=" + members));
    }

    static String name(int index) {
        return "n" + (index + 1);
    }

    static ServerSettings settings(Path directory, int index) throws IOException {
        return ServerSettings.below(Files.createDirectories(directory.resolve(name(index))));
    }

    static String members(IntFunction<String> address) {
        return IntStream.range(0, NODES)
                .mapToObj(i -> name(i) + "=" + address.apply(i))
                .collect(Collectors.joining(","));
    }

    final Cluster begin(Founder founder) throws IOException {
        try {
            for (int i = 0; i < NODES; i++) {
                nodes.add(founder.start(i));
            }
            startup = awaitWhole().process().sinceStart();
            return this;
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    public List<Node> nodes() {
        return List.copyOf(nodes);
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
            List<NodeState> states = nodes.stream().map(this::state).toList();
            for (int i = 0; i < NODES; i++) {
                if (!nodes.get(i).process().isAlive()) {
                    throw nodes.get(i).process().failure("ended");
                }
                if (isWholeUnder(states.get(i), states)) {
                    return nodes.get(i);
                }
            }
            if (System.nanoTime() - end > 0) {
                throw new IOException("the cluster is not whole after " + most.toSeconds() + " s: " + states);
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    NodeState state(Node node) {
        return node.state();
    }

    private static boolean isWholeUnder(NodeState leader, List<NodeState> states) {
        return leader.getRole() == Role.LEADER
                && states.stream()
                        .allMatch(state -> state.getReady()
                                && state.getVoter()
                                && state.getTerm() == leader.getTerm()
                                && state.getLeader().equals(leader.getName()));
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
    public Duration startup() {
        return startup;
    }

    @Override
    public Connection connect(String door, int window) throws IOException {
        return Door.named(door).open(awaitWhole().endpoint(), window);
    }

    /// Stops one node in order.
    public void stop(Node node) throws IOException {
        node.process().stop(stopped);
    }

    @Override
    public void stop() throws IOException {
        for (Node node : nodes) {
            stop(node);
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

package dev.longboat.rig;

import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.DescribeNodeRequest;
import dev.longboat.proto.v1.NodeState;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// An `lbserver` of a [Cluster]. It can be ended, and started again with the same command. Safe for
/// concurrent use, if only one thread starts and ends it.
public final class Node implements Closeable {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration DESCRIBE_MAX = Duration.ofSeconds(5);
    private static final Duration CHANGE_MAX = Duration.ofSeconds(20);

    /// Where a node runs. Immutable.
    ///
    /// @param port     the port for clients
    /// @param peerPort the port for the other nodes; a site has none, and ignores it
    /// @param machine  turns a command into one that runs on the node's machine
    public record Seat(
            String host, int port, int peerPort, ServerSettings settings, UnaryOperator<List<String>> machine) {}

    private final String name;
    private final Seat seat;
    private final List<String> command;
    private final ManagedChannel channel;
    private volatile @Nullable Child child;

    /// Prepares a node, and does not start it.
    ///
    /// @param members all nodes of its cluster, as `--cluster` takes them
    Node(String name, Seat seat, String members) {
        this.name = name;
        this.seat = seat;
        List<String> words = new ArrayList<>(seat.settings().command(seat.port()));
        words.addAll(List.of("--node=" + name, "--listen=" + seat.host(), "--http-port=off"));
        words.add("--cluster=" + members);
        this.command = seat.machine().apply(words);
        this.channel = NettyChannelBuilder.forAddress(seat.host(), seat.port())
                .usePlaintext()
                .build();
    }

    /// Waits until the node is ready, for as long as a server may take to start.
    ///
    /// @throws IOException when it ends instead, or takes too long
    public void awaitReady() throws IOException {
        while (!state().getReady()) {
            if (!process().isAlive() || process().sinceStart().compareTo(ServerProcess.START_MAX) > 0) {
                throw process().failure("has not become ready");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /// Returns the address for clients, as `host:port`.
    public String endpoint() {
        return seat.host() + ":" + seat.port();
    }

    /// Returns the directory of its data.
    public Path directory() {
        return seat.settings().data();
    }

    /// Starts the node, and does not wait for it.
    public void start() throws IOException {
        child = new Child(
                name, command, seat.settings().environment(), seat.settings().log());
    }

    /// Returns the process of the last start.
    public Child process() {
        Child started = child;
        if (started == null) {
            throw new IllegalStateException(name + " has never been started");
        }
        return started;
    }

    /// Asks the node how it is. If it does not answer, its role is `UNKNOWN`.
    public NodeState state() {
        try {
            return stub(DESCRIBE_MAX).describe(DescribeNodeRequest.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            channel.resetConnectBackoff();
            return NodeState.newBuilder()
                    .setTrouble(String.valueOf(e.getMessage()))
                    .build();
        }
    }

    /// Asks this node to have the lead handed over, as an operator does.
    ///
    /// @throws IOException when that is refused or fails
    public void handOverTo(Node next) throws IOException {
        try {
            stub(CHANGE_MAX)
                    .change(ClusterChange.newBuilder().setTransfer(next.name).build());
        } catch (StatusRuntimeException e) {
            throw new IOException("the lead was not handed over to " + next + ": " + e.getMessage(), e);
        }
    }

    private ClusterGrpc.ClusterBlockingStub stub(Duration most) {
        return ClusterGrpc.newBlockingStub(channel).withDeadlineAfter(most.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// Kills the node if it runs.
    @Override
    public void close() {
        channel.shutdownNow();
        Child started = child;
        if (started != null) {
            started.close();
        }
    }

    /// Returns its name, such as `n1`.
    @Override
    public String toString() {
        return name;
    }
}

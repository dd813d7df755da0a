package dev.longboat.rig;

import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.DescribeNodeRequest;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.SiteStatus;
import dev.longboat.proto.v1.SiteStatusRequest;
import dev.longboat.proto.v1.SitesGrpc;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// A server of a [Cluster], or a site of a [Fleet]. It can be ended, and started again with the
/// same command. Safe for concurrent use, if only one thread starts and ends it.
public final class Node implements Closeable {
    private static final Duration STATE_MAX = Duration.ofSeconds(5);
    private static final Duration CHANGE_MAX = Duration.ofSeconds(20);

    /// Where an `lbserver` runs. Immutable.
    ///
    /// @param port     the port for clients
    /// @param peerPort the port for the other nodes; a site has none, and ignores it
    /// @param machine  turns a command into one that runs on the node's machine
    public record Seat(
            String host, int port, int peerPort, ServerSettings settings, UnaryOperator<List<String>> machine) {
        static Seat onLoopback(ServerSettings settings) throws IOException {
            return new Seat("127.0.0.1", Ports.free(), Ports.free(), settings, UnaryOperator.identity());
        }

        /// Starts a server here, and does not wait for it.
        Node start(String name, String... options) throws IOException {
            List<String> words = new ArrayList<>(settings.command(port));
            words.addAll(List.of("--listen=" + host, "--http-port=off"));
            words.addAll(List.of(options));
            Child child = new Child(name, machine.apply(words), settings.environment(), settings.log());
            return new Node(name, host, port, settings.data(), child);
        }
    }

    private final String name;
    private final String host;
    private final int port;
    private final Path directory;
    private final ManagedChannel channel;
    private volatile Child child;

    /// @param directory the directory of its data
    public Node(String name, String host, int port, Path directory, Child child) {
        this.name = name;
        this.host = host;
        this.port = port;
        this.directory = directory;
        this.child = child;
        this.channel = NettyChannelBuilder.forAddress(host, port).usePlaintext().build();
    }

    /// Returns the address for clients, as `host:port`.
    public String endpoint() {
        return host + ":" + port;
    }

    public int port() {
        return port;
    }

    public Path directory() {
        return directory;
    }

    /// Returns a channel for stubs. It lasts through restarts, and ends with this.
    public Channel channel() {
        return channel;
    }

    /// Kills the node if it runs, starts it again, and does not wait for it.
    public void start() throws IOException {
        child = child.again();
    }

    /// Returns the process of the last start.
    public Child process() {
        return child;
    }

    /// Asks a node of a cluster how it is. If it does not answer, its role is `UNKNOWN`.
    public NodeState state() {
        try {
            return ClusterGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(STATE_MAX)
                    .describe(DescribeNodeRequest.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            channel.resetConnectBackoff();
            return NodeState.newBuilder().setTrouble(e.toString()).build();
        }
    }

    /// Asks this node to have the lead handed over, as an operator does.
    ///
    /// @throws IOException when that is refused or fails
    public void handOverTo(Node next) throws IOException {
        try {
            ClusterGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(CHANGE_MAX)
                    .change(ClusterChange.newBuilder().setTransfer(next.name).build());
        } catch (StatusRuntimeException e) {
            throw new IOException("the lead was not handed over to " + next + ": " + e.getMessage(), e);
        }
    }

    /// Asks a site how it is. If it does not answer, the status has no name.
    public SiteStatus siteStatus() {
        try {
            return SitesGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(STATE_MAX)
                    .status(SiteStatusRequest.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            channel.resetConnectBackoff();
            return SiteStatus.newBuilder().setVerdict(e.toString()).build();
        }
    }

    /// Waits until a site answers with the wanted status.
    ///
    /// @param otherwise what is wrong with the site if that does not happen
    public void awaitSite(String otherwise, Predicate<SiteStatus> wanted) throws IOException {
        child.await(otherwise, () -> {
            SiteStatus status = siteStatus();
            return !status.getName().isEmpty() && wanted.test(status);
        });
    }

    /// Kills the node if it runs.
    @Override
    public void close() {
        channel.shutdownNow();
        child.close();
    }

    /// Returns its name, such as `n1`.
    @Override
    public String toString() {
        return name;
    }
}

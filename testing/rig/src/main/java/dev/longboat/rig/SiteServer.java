package dev.longboat.rig;

import dev.longboat.proto.v1.OtherSite;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/// An `lbserver` that is a site of a [Fleet]. It can be killed, and started again with the same
/// command. Safe for concurrent use, if only one thread starts and ends it.
public final class SiteServer implements Closeable {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration STATUS_MAX = Duration.ofSeconds(5);

    /// How a site is started. Immutable.
    ///
    /// @param environment variables that it gets besides those of this program
    /// @param log         the file to which its output is appended
    public record Launch(List<String> command, Map<String, String> environment, Path log) {}

    private final String name;
    private final String host;
    private final int port;
    private final Launch launch;
    private final ManagedChannel channel;
    private volatile Child child;

    /// Starts a site, and does not wait for it.
    SiteServer(String name, String host, int port, Launch launch) throws IOException {
        this.name = name;
        this.host = host;
        this.port = port;
        this.launch = launch;
        this.child = new Child(name, launch.command(), launch.environment(), launch.log());
        this.channel = NettyChannelBuilder.forAddress(host, port).usePlaintext().build();
    }

    /// Returns the address for clients, as `host:port`.
    public String endpoint() {
        return host + ":" + port;
    }

    public int port() {
        return port;
    }

    /// Returns a channel for stubs. It lasts through restarts, and ends with this.
    public Channel channel() {
        return channel;
    }

    /// Kills the site with SIGKILL, starts it again, and waits until it answers.
    public void crash() throws IOException {
        if (!child.isAlive()) {
            throw child.failure("ended");
        }
        child.kill();
        child = new Child(name, launch.command(), launch.environment(), launch.log());
        awaitAnswer();
    }

    /// Asks the site how it is. If it does not answer, the status has no name.
    public SiteStatus status() {
        try {
            return SitesGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(STATUS_MAX.toMillis(), TimeUnit.MILLISECONDS)
                    .status(SiteStatusRequest.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            channel.resetConnectBackoff();
            return SiteStatus.newBuilder()
                    .setVerdict(String.valueOf(e.getMessage()))
                    .build();
        }
    }

    /// Waits until the site answers, for as long as a server may take to start.
    public void awaitAnswer() throws IOException {
        await("does not answer", status -> !status.getName().isEmpty());
    }

    /// Waits until the site says that it is in step with so many others.
    void awaitInStep(int others) throws IOException {
        await(
                "is not in step",
                status -> !status.getName().isEmpty()
                        && status.getSitesList().stream()
                                        .filter(other -> other.getState() == OtherSite.State.IN_STEP)
                                        .count()
                                == others);
    }

    /// Waits until the status is as wanted, for as long as a server may take to start.
    ///
    /// @param otherwise what is wrong with the site if that does not happen
    /// @throws IOException when the site ends, or the time is up
    public void await(String otherwise, Predicate<SiteStatus> wanted) throws IOException {
        long end = System.nanoTime() + ServerProcess.START_MAX.toNanos();
        for (SiteStatus status = status(); !wanted.test(status); status = status()) {
            if (!child.isAlive() || System.nanoTime() - end > 0) {
                throw child.failure(otherwise + " (" + status.getVerdict() + ")");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /// Kills the site if it runs.
    @Override
    public void close() {
        channel.shutdownNow();
        child.close();
    }

    /// Returns its name, such as `bergen`.
    @Override
    public String toString() {
        return name;
    }
}

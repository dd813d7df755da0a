package dev.longboat.bench.hostile.actor;

import dev.longboat.rig.Ports;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// An `lbserver` that serves all its APIs, to which actors connect. Safe for concurrent use.
///
/// @param settings how it was started
public record TargetServer(ServerProcess process, int textPort, int httpPort, ServerSettings settings)
        implements Closeable {
    /// How long a server may take to end after its connections have ended.
    private static final Duration LAST_BREATH = Duration.ofSeconds(1);

    private static final int ANSWER_BYTES_MAX = 256 << 20;
    private static final EventLoopGroup HONEST_LOOP =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("honest", true), NioIoHandler.newFactory());

    /// Starts a server and waits until it answers.
    ///
    /// @throws IOException when it ends instead; the message has the end of its log
    public static TargetServer start(ServerSettings settings) throws IOException {
        int textPort = Ports.free();
        int httpPort = Ports.free();
        List<String> arguments = new ArrayList<>(settings.arguments());
        arguments.addAll(List.of("--text-port=" + textPort, "--http-port=" + httpPort));
        ServerProcess process = ServerProcess.start(settings.arguments(arguments.toArray(String[]::new)));
        try {
            process.process().awaitLog("ready on .*:" + process.port()); // gRPC answers before HTTP does.
        } catch (IOException e) {
            process.close();
            throw e;
        }
        return new TargetServer(process, textPort, httpPort, settings);
    }

    /// Returns the address at which the server answers gRPC.
    public String endpoint() {
        return process.endpoint();
    }

    /// Opens a plain gRPC connection, without the limits and precautions of the official client.
    public ManagedChannel openChannel() {
        return channelBuilder().build();
    }

    /// Opens the connection of an honest client. It must not wait for the threads of this process
    /// that hostile clients keep busy, because the server would be blamed for that.
    public ManagedChannel openHonestChannel() {
        return channelBuilder()
                .eventLoopGroup(HONEST_LOOP)
                .channelType(NioSocketChannel.class)
                .build();
    }

    private NettyChannelBuilder channelBuilder() {
        return NettyChannelBuilder.forTarget(endpoint()).usePlaintext().maxInboundMessageSize(ANSWER_BYTES_MAX);
    }

    /// Returns whether the server has ended, or ends within a second. That would explain why a call
    /// has failed.
    public boolean hasEnded() {
        try {
            return process.awaitEnd(LAST_BREATH).isPresent();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /// Returns the line of the log that says why the server ended.
    public String lastWords() throws IOException {
        List<String> lines = Files.readAllLines(settings.log()).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("\t"))
                .toList();
        return lines.stream()
                .filter(line -> line.contains("OutOfMemoryError"))
                .findFirst()
                .orElse(lines.isEmpty() ? "" : lines.getLast());
    }

    @Override
    public void close() {
        process.close();
    }
}

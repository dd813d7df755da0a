package dev.longboat.bench.hostile.actor;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

/// Opens a plain gRPC connection to a server, without the limits and precautions of the official
/// client. Safe for concurrent use.
public final class OpenChannel {
    private static final int ANSWER_BYTES_MAX = 256 << 20;

    private static final EventLoopGroup HONEST_LOOP =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("honest", true), NioIoHandler.newFactory());

    private OpenChannel() {}

    public static ManagedChannel to(TargetServer server) {
        return builder(server).build();
    }

    /// Opens the connection of an honest client. It must not wait for the threads of this process
    /// that hostile clients keep busy, because the server would be blamed for that.
    public static ManagedChannel honest(TargetServer server) {
        return builder(server)
                .eventLoopGroup(HONEST_LOOP)
                .channelType(NioSocketChannel.class)
                .build();
    }

    private static NettyChannelBuilder builder(TargetServer server) {
        return NettyChannelBuilder.forTarget(server.endpoint()).usePlaintext().maxInboundMessageSize(ANSWER_BYTES_MAX);
    }
}

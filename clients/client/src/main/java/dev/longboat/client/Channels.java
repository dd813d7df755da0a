package dev.longboat.client;

import io.grpc.Deadline;
import io.grpc.LoadBalancerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.NameResolverRegistry;
import io.grpc.internal.DnsNameResolverProvider;
import io.grpc.internal.PickFirstLoadBalancerProvider;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Sets up and closes the gRPC channels of a client. Immutable; holds no state.
final class Channels {
    /// The largest answer that the client accepts. The answers of `longboat.v1` are always smaller.
    private static final int ANSWER_BYTES_MAX = 16 * 1024 * 1024;

    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private static final int KEEP_ALIVE_SECONDS = 30;
    private static final int KEEP_ALIVE_TIMEOUT_SECONDS = 10;

    private Channels() {}

    /// Returns the builder of a channel to one server. [#open] adds the certificates.
    ///
    /// @param threads the client's own network thread; empty if it shares those of other clients
    static NettyChannelBuilder builder(Endpoint where, ClientOptions options, Optional<EventLoopGroup> threads) {
        addProviders(NameResolverRegistry.getDefaultRegistry(), LoadBalancerRegistry.getDefaultRegistry());
        NettyChannelBuilder channel = NettyChannelBuilder.forAddress(where.host(), where.port())
                .directExecutor()
                .intercept(new GetMarshaller.Interceptor())
                // gRPC's own pool frees its chunks after a long message, and zeroes new ones.
                .withOption(ChannelOption.ALLOCATOR, ByteBufAllocator.DEFAULT)
                .disableServiceConfigLookUp()
                .initialFlowControlWindow(options.windowBytes())
                .maxInboundMessageSize(ANSWER_BYTES_MAX)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        threads.or(NetworkDriver::shared)
                .ifPresent(loops -> channel.eventLoopGroup(loops).channelType(NioSocketChannel.class));
        if (!options.tls().isEncrypted()) {
            channel.usePlaintext();
        }
        if (options.token().isEmpty()) {
            return channel;
        }
        Metadata credentials = new Metadata();
        credentials.put(AUTHORIZATION, "Bearer " + options.token());
        return channel.intercept(MetadataUtils.newAttachHeadersInterceptor(credentials));
    }

    /// Registers the name resolver and the load balancer that every channel needs, where gRPC has
    /// not found them itself. It replaces nothing that the program has registered.
    ///
    /// gRPC finds its providers through files in `META-INF/services`. Several of its jars have
    /// files of the same name, and a shaded jar keeps only the first of each unless it is told to
    /// merge them. A merged file in our own jar would help only if that jar came first.
    static void addProviders(NameResolverRegistry resolvers, LoadBalancerRegistry balancers) {
        if (resolvers.getProviderForScheme("dns") == null) {
            resolvers.register(new DnsNameResolverProvider());
        }
        if (balancers.getProvider("pick_first") == null) {
            balancers.register(new PickFirstLoadBalancerProvider());
        }
    }

    /// Returns a network thread for one client.
    @SuppressWarnings("deprecation") // Netty 4.1, which Spring Boot 3 chooses, has no other way.
    static EventLoopGroup ownThread() {
        return new NioEventLoopGroup(1);
    }

    /// Builds a channel whose calls pass the bookmark, and then perhaps share a session.
    static ManagedChannel open(
            Endpoint where,
            ClientOptions options,
            Optional<EventLoopGroup> threads,
            Bookmark bookmark,
            Multiplexing multiplexing) {
        NettyChannelBuilder builder = builder(where, options, threads);
        CompletableFuture<ManagedChannel> built = new CompletableFuture<>();
        builder.intercept(new Reconnection(built::join, RetryPolicy.of(options)));
        if (multiplexing != Multiplexing.NEVER) {
            Multiplexer multiplexer = new Multiplexer(multiplexing == Multiplexing.ALWAYS, Multiplexer.LIFETIME);
            builder.intercept(multiplexer);
            var unused = built.thenAccept(multiplexer::follow);
        }
        if (options.tls().isEncrypted()) {
            ReloadingSslContext.install(
                    builder, options.tls(), () -> built.join().enterIdle());
        }
        built.complete(builder.intercept(bookmark).build()); // The last interceptor runs first.
        return built.join();
    }

    /// Closes a channel with its streams, and ends its thread if it has one of its own.
    static void close(ManagedChannel channel, OpenStreams streams, Optional<EventLoopGroup> threads) {
        channel.shutdownNow();
        streams.abandonAll();
        // In a callback, the wait would be for this very thread.
        if (Delivery.isRunning() || !awaitEnd(channel, streams, threads)) {
            threads.ifPresent(own -> {
                var unused = own.shutdownGracefully(); // It ends once it is quiet.
            });
        }
    }

    /// Waits until the connection and its streams have ended, and then ends its thread.
    ///
    /// @return false if the wait was interrupted
    private static boolean awaitEnd(ManagedChannel channel, OpenStreams streams, Optional<EventLoopGroup> threads) {
        try {
            Deadline deadline = Deadline.after(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            streams.drainAll(deadline);
            channel.awaitTermination(deadline.timeRemaining(TimeUnit.MILLISECONDS), TimeUnit.MILLISECONDS);
            if (threads.isPresent()) {
                threads.get().shutdownGracefully(0, 1, TimeUnit.SECONDS).await(1, TimeUnit.SECONDS);
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}

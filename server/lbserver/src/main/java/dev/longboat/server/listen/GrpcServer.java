package dev.longboat.server.listen;

import dev.longboat.access.GuardedStore;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Limits;
import dev.longboat.calls.SessionHeader;
import dev.longboat.classic.BasicService;
import dev.longboat.classic.CounterService;
import dev.longboat.classic.TimestampService;
import dev.longboat.grpc.method.ForeignCalls;
import dev.longboat.grpc.method.GrpcSetup;
import dev.longboat.grpc.server.AccessService;
import dev.longboat.grpc.server.AdminService;
import dev.longboat.grpc.server.ClocksService;
import dev.longboat.grpc.server.ClusterService;
import dev.longboat.grpc.server.LongboatService;
import dev.longboat.grpc.server.SitesService;
import dev.longboat.proto.keyvalue.KeyValueGrpc;
import dev.longboat.proto.kvs.KVSGrpc;
import dev.longboat.proto.project.KeyValueStoreGrpc;
import dev.longboat.proto.v1.AccessGrpc;
import dev.longboat.proto.v1.AdminGrpc;
import dev.longboat.proto.v1.ClocksGrpc;
import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.SitesGrpc;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.tls.ClientCertificates;
import dev.longboat.server.tls.Tls;
import dev.longboat.transport.ConnectionGate;
import dev.longboat.transport.ConnectionSlots;
import dev.longboat.transport.NetworkSizes;
import dev.longboat.transport.SocketTransport;
import dev.longboat.transport.TlsHandshakes;
import io.grpc.Attributes;
import io.grpc.BindableService;
import io.grpc.Grpc;
import io.grpc.Server;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.ServiceDescriptor;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.ChannelzService;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionService;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The network side: one gRPC server with our own services, health, reflection and channelz, or one
/// with those of etcd. Safe for concurrent use.
public final class GrpcServer implements Listener {
    private static final int CONNECTION_WINDOW_BYTES = 4 << 20;
    private static final int METADATA_BYTES_MAX = 16 << 10;
    private static final int HANDSHAKE_SECONDS = 5;

    /// How long a connection may stay without a call. Watches and sessions are calls.
    private static final int IDLE_MINUTES = 5;

    /// How often either side may reset a call before the connection is cut. Whoever gives up a call
    /// causes some resets, because parts of its request or answer are still on their way.
    private static final int RESETS_MAX = 100_000;

    private static final int RESETS_WINDOW_SECONDS = 30;

    /// etcd permits a ping every 5 s. One that the network has delayed must not count against the
    /// next.
    private static final int ETCD_PING_SECONDS = 4;

    /// How much of a request arrives before there is memory for all of it.
    private static final int ETCD_WINDOW_BYTES = 64 << 10;

    /// With fewer streams, a multiplexed session would take a scarce one, and undo the limit.
    private static final int MULTIPLEXING_STREAMS_MIN = 100;

    private static final int CHANNELZ_PAGE = 100;

    /// How often a node of a cluster looks whether it is ready.
    private static final int REPORT_MILLIS = 200;

    private final Server server;
    private final HealthStatusManager health;
    private final Loops loops;
    private final Listening listening;

    private GrpcServer(Server server, HealthStatusManager health, Loops loops, Listening listening) {
        this.listening = listening;
        this.server = server;
        this.health = health;
        this.loops = loops;
    }

    /// The event loops: one accepts connections, the others serve them. Other ports may use them
    /// too.
    record Loops(EventLoopGroup accepting, EventLoopGroup serving) {
        private static Loops start() {
            return new Loops(
                    SocketTransport.loops(1, "lb-accept"), SocketTransport.loops(NetworkSizes.HERE.loops(), "lb-loop"));
        }

        private void end() {
            var _ = accepting.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            var _ = serving.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    /// Prepares everything that needs no store, so that it can be done while the store is being
    /// opened. This includes the descriptors of the services, which take as long as all the rest.
    public static Prepared prepare(ServerConfig config, Listening listening) {
        Loops loops = Loops.start();
        ConnectionSlots slots =
                new ConnectionSlots(config.connectionsMax(), new TlsHandshakes(config.callBudgetBytes()));
        ConnectionGate gate = new ConnectionGate(slots, config.callBudgetBytes(), config.isEncrypted());
        NettyServerBuilder builder = builder(config, listening, loops, gate).permitKeepAliveTime(10, TimeUnit.SECONDS);
        return new Prepared(builder, listening, notServing(services()), loops, slots, gate);
    }

    private static HealthStatusManager notServing(List<ServiceDescriptor> services) {
        HealthStatusManager health = new HealthStatusManager();
        setStatus(health, services, ServingStatus.NOT_SERVING);
        return health;
    }

    private static void setStatus(HealthStatusManager health, List<ServiceDescriptor> services, ServingStatus status) {
        health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
        services.forEach(service -> health.setStatus(service.getName(), status));
    }

    private static NettyServerBuilder builder(
            ServerConfig config, Listening listening, Loops loops, ConnectionGate gate) {
        List<InetSocketAddress> sockets = listening.sockets();
        NettyServerBuilder builder = NettyServerBuilder.forAddress(sockets.getFirst())
                .channelFactory(() -> SocketTransport.listener(gate))
                .bossEventLoopGroup(loops.accepting())
                .workerEventLoopGroup(loops.serving())
                .withChildOption(ChannelOption.ALLOCATOR, NetworkSizes.POOL)
                .directExecutor()
                .initialFlowControlWindow(CONNECTION_WINDOW_BYTES)
                .maxInboundMessageSize(Limits.INBOUND_BYTES_MAX)
                .maxInboundMetadataSize(METADATA_BYTES_MAX)
                .maxConcurrentCallsPerConnection(config.streamsMax())
                .maxRstFramesPerWindow(RESETS_MAX, RESETS_WINDOW_SECONDS)
                .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                .maxConnectionIdle(IDLE_MINUTES, TimeUnit.MINUTES)
                .keepAliveTime(1, TimeUnit.MINUTES)
                .keepAliveTimeout(20, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
        sockets.stream().skip(1).forEach(builder::addListenAddress);
        return builder;
    }

    /// A network side that has no services and does not listen yet.
    ///
    /// @param slots those of the connections on all ports, also on ports that others listen on
    public record Prepared(
            NettyServerBuilder builder,
            Listening listening,
            HealthStatusManager health,
            Loops loops,
            ConnectionSlots slots,
            ConnectionGate gate) {
        /// Adds the services, listens and serves.
        ///
        /// @param around the interceptors that every call of every service passes through, in order
        /// @param tls encrypts every connection; empty for clear text
        /// @throws IOException when an address is taken, or does not belong to this machine
        public GrpcServer start(
                ServerConfig config, CallResources resources, List<ServerInterceptor> around, Optional<Tls> tls)
                throws IOException {
            builder.addService(new LongboatService(resources))
                    .addService(new AdminService(resources))
                    .addService(new AccessService(resources))
                    .addService(new ClusterService(resources))
                    .addService(new SitesService(resources))
                    .addService(new ClocksService(resources))
                    .addService(new BasicService(resources, config.largeAnswerBytesMax(), ZoneId.systemDefault()))
                    .addService(new CounterService(resources))
                    .addService(new ForeignCalls(resources, resources.access(), GuardedStore::requireReadingAll)
                            .waiting() // It asks the event loops of other connections.
                            .around(ChannelzService.newInstance(CHANNELZ_PAGE)));
            new TimestampService(resources).services().forEach(builder::addService);
            if (config.streamsMax() < MULTIPLEXING_STREAMS_MIN) {
                builder.intercept(SessionHeader.ignoring());
            }
            return listen(resources, around, tls, services());
        }

        /// Starts a second server, with the services of etcd, on the same event loops.
        ///
        /// @param shared the gate of its port, which also takes HTTP
        /// @throws IOException when the port is taken
        GrpcServer startEtcd(
                ServerConfig config,
                Listening listening,
                ConnectionGate shared,
                List<ServerServiceDefinition> services,
                CallResources resources,
                Optional<Tls> tls)
                throws IOException {
            NettyServerBuilder etcd = GrpcServer.builder(config, listening, loops, shared)
                    .permitKeepAliveTime(ETCD_PING_SECONDS, TimeUnit.SECONDS)
                    .flowControlWindow(ETCD_WINDOW_BYTES)
                    .addServices(services);
            List<ServiceDescriptor> reported = services.stream()
                    .map(ServerServiceDefinition::getServiceDescriptor)
                    .toList();
            return new Prepared(etcd, listening, notServing(reported), loops, slots, shared)
                    .listen(resources, List.of(), tls, reported);
        }

        /// Adds what every server has, and listens.
        ///
        /// @param reported the services whose health is reported
        private GrpcServer listen(
                CallResources resources,
                List<ServerInterceptor> around,
                Optional<Tls> tls,
                List<ServiceDescriptor> reported)
                throws IOException {
            if (tls.isPresent()) {
                builder.sslContext(tls.get().forGrpc()).addTransportFilter(new CertifiedUsers(tls.get()));
            }
            GrpcSetup.prepare(resources, builder, gate::streams)
                    .addService(
                            new ForeignCalls(resources, resources.access().lastKnown(), GuardedStore::requireAnyRight)
                                    .around(health.getHealthService()));
            ForeignCalls reflecting = new ForeignCalls(resources, resources.access(), GuardedStore::requireAnyRight);
            reflections().forEach(service -> builder.addService(reflecting.around(service)));
            around.forEach(builder::intercept);
            Server server = builder.build().start();
            Runnable report = () -> report(resources, reported);
            report.run();
            if (resources.node().getRole() != NodeState.Role.ALONE) {
                var _ = resources
                        .timer()
                        .scheduleWithFixedDelay(report, REPORT_MILLIS, REPORT_MILLIS, TimeUnit.MILLISECONDS);
            }
            return new GrpcServer(server, health, loops, listening);
        }

        /// Ends the event loops after a start that has failed.
        public void end() {
            loops.end();
        }

        /// Tells health checks whether this node is ready, and the statistics who leads.
        private void report(CallResources resources, List<ServiceDescriptor> reported) {
            NodeState node = resources.node();
            setStatus(health, reported, node.getReady() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
            resources.statistics().noteLeader(node.getLeader());
            if (!node.getLeader().isEmpty()) {
                resources.statistics().noteLedTerm(node.getTerm());
            }
        }
    }

    /// Notes for each connection which user the certificate of the client names. Immutable.
    private static final class CertifiedUsers extends ServerTransportFilter {
        private static final Attributes.Key<ClientCertificates.Use> USE = Attributes.Key.create("certificate");

        private final Tls tls;

        CertifiedUsers(Tls tls) {
            this.tls = tls;
        }

        @Override
        public Attributes transportReady(Attributes transport) {
            Optional<ClientCertificates.Use> use = tls.use(transport.get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
            use.ifPresent(ClientCertificates.Use::noteConnected);
            return use.isEmpty()
                    ? transport
                    : transport.toBuilder()
                            .set(GrpcSetup.CERTIFIED_USER, use.get().user())
                            .set(USE, use.get())
                            .build();
        }

        @Override
        public void transportTerminated(@Nullable Attributes transport) {
            Optional.ofNullable(transport)
                    .map(ready -> ready.get(USE))
                    .ifPresent(ClientCertificates.Use::noteDisconnected);
        }
    }

    /// Returns both versions of reflection.
    @SuppressWarnings("deprecation") // Python's client and Evans ask only for v1alpha.
    private static List<BindableService> reflections() {
        return List.of(ProtoReflectionServiceV1.newInstance(), ProtoReflectionService.newInstance());
    }

    /// Returns the services whose health is reported.
    private static List<ServiceDescriptor> services() {
        return List.of(
                LongboatGrpc.getServiceDescriptor(),
                AdminGrpc.getServiceDescriptor(),
                AccessGrpc.getServiceDescriptor(),
                ClusterGrpc.getServiceDescriptor(),
                SitesGrpc.getServiceDescriptor(),
                ClocksGrpc.getServiceDescriptor(),
                KeyValueGrpc.getServiceDescriptor(),
                KeyValueStoreGrpc.getServiceDescriptor(),
                dev.longboat.proto.alias.KeyValueStoreGrpc.getServiceDescriptor(),
                KVSGrpc.getServiceDescriptor());
    }

    /// Returns everything that callers can call.
    public List<ServerServiceDefinition> exported() {
        return server.getServices();
    }

    /// Reports to health checks that the server is stopping, and takes no new connection and no new
    /// call.
    @Override
    public void refuseNew() {
        health.enterTerminalState();
        server.shutdown();
    }

    /// Waits for the calls in flight, then ends those that are left.
    @Override
    public boolean drain(Duration most) throws InterruptedException {
        boolean drained = server.awaitTermination(most.toMillis(), TimeUnit.MILLISECONDS);
        if (!drained) {
            server.shutdownNow();
            server.awaitTermination(2, TimeUnit.SECONDS);
        }
        return drained;
    }

    /// Ends the event loops, with every connection that is left. To be called when nobody else uses
    /// them any more.
    @Override
    public void close() {
        disconnect();
        loops.end();
    }

    /// Ends every connection, and leaves the event loops running.
    void disconnect() {
        server.shutdownNow();
    }

    @Override
    public Listening listening() {
        return listening;
    }
}

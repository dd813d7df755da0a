package dev.longboat.etcd;

import dev.longboat.calls.CallResources;
import dev.longboat.etcd.metrics.EtcdMetrics;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Assembles the gRPC services of the etcd API. Safe for concurrent use.
public final class EtcdServices {
    private final EtcdContext context;
    private final List<ServerServiceDefinition> definitions;

    /// @param storeId tells the id of the store, from which the id of the cluster is made
    public EtcdServices(CallResources resources, Supplier<UUID> storeId, LocalMember local, EtcdOptions options) {
        EtcdMetrics metrics = new EtcdMetrics(
                resources, options.version().server(), options.version().minor());
        this.context = new EtcdContext(resources, options, new Headers(resources, storeId), metrics);
        Responses responses = new Responses(context);
        LeaderPresence leader = LeaderPresence.following(resources);
        ClusterService cluster = new ClusterService(context, local);
        this.definitions = Stream.of(
                        new KvService(context, responses),
                        new AuthService(context),
                        new WatchService(context, leader),
                        new LeaseService(context, leader, responses),
                        new LockService(context),
                        new ElectionService(context),
                        cluster,
                        new MaintenanceService(context, local, cluster))
                .map(service -> ServerInterceptors.intercept(service, leader, new EtcdCalls(metrics.refusals()::note)))
                .map(metrics.calls()::around)
                .toList();
    }

    /// What the services are made from.
    public EtcdContext context() {
        return context;
    }

    /// The services, for a server that `GrpcSetup` has prepared.
    public List<ServerServiceDefinition> definitions() {
        return definitions;
    }
}

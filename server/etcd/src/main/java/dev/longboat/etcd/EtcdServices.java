package dev.longboat.etcd;

import dev.longboat.calls.CallResources;
import dev.longboat.etcd.metrics.EtcdMetrics;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/// Assembles the gRPC services of the etcd API. Safe for concurrent use.
public final class EtcdServices {
    private final EtcdContext context;
    private final List<ServerServiceDefinition> definitions;

    /// @param storeId tells the id of the store, from which the id of the cluster is made
    public EtcdServices(CallResources resources, Supplier<UUID> storeId, LocalMember local, EtcdOptions options) {
        EtcdMetrics metrics = new EtcdMetrics(
                resources, options.version().server(), options.version().minor());
        this.context = new EtcdContext(resources, options, Headers.following(resources, storeId), metrics);
        List<BindableService> services = new ArrayList<>();
        Responses responses = new Responses(context);
        services.add(new KvService(context, responses));
        services.add(new AuthService(context));
        LeaderPresence leader = LeaderPresence.following(resources);
        services.add(new WatchService(context, leader));
        services.add(new LeaseService(context, leader, responses));
        services.add(new LockService(context));
        services.add(new ElectionService(context));
        ClusterService cluster = new ClusterService(context, local);
        services.add(cluster);
        services.add(new MaintenanceService(context, local, cluster));
        this.definitions = services.stream()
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

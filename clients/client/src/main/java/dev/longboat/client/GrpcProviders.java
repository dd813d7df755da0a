package dev.longboat.client;

import io.grpc.LoadBalancerRegistry;
import io.grpc.NameResolverRegistry;
import io.grpc.internal.DnsNameResolverProvider;
import io.grpc.internal.PickFirstLoadBalancerProvider;

/// Registers the name resolver and the load balancer that every channel needs, where gRPC has not
/// found them itself. Holds no state.
///
/// gRPC finds its providers through files in `META-INF/services`. Several of its jars have files of
/// the same name, and a shaded jar keeps only the first of each unless it is told to merge them. A
/// merged file in our own jar would help only if that jar came first.
final class GrpcProviders {
    private GrpcProviders() {}

    /// Adds what is missing, and replaces nothing that the program has registered.
    static void complete(NameResolverRegistry resolvers, LoadBalancerRegistry balancers) {
        if (resolvers.getProviderForScheme("dns") == null) {
            resolvers.register(new DnsNameResolverProvider());
        }
        if (balancers.getProvider("pick_first") == null) {
            balancers.register(new PickFirstLoadBalancerProvider());
        }
    }
}

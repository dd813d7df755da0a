package dev.longboat.etcd;

import dev.longboat.etcdproto.WatchGrpc;
import dev.longboat.grpc.method.DuplexMethod;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;

/// The service `etcdserverpb.Watch`. Each call is a [WatchStream]. Safe for concurrent use.
record WatchService(EtcdContext context, LeaderPresence leader) implements BindableService {
    @Override
    public ServerServiceDefinition bindService() {
        return context.service(WatchGrpc.getServiceDescriptor())
                .method(
                        WatchGrpc.getWatchMethod(),
                        new DuplexMethod<>(
                                context.resources(),
                                (requests, headers) -> new WatchStream(
                                        context, requests, Credentials.ifAny(headers), leader.reasonToEnd(headers))))
                .build();
    }
}

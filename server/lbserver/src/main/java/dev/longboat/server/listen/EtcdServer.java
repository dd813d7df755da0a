package dev.longboat.server.listen;

import dev.longboat.calls.CallResources;
import dev.longboat.engine.Store;
import dev.longboat.etcd.EtcdServices;
import dev.longboat.etcd.LocalMember;
import dev.longboat.etcd.gateway.Gateway;
import dev.longboat.etcd.gateway.Pages;
import dev.longboat.peers.Address;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.ServerConfig.EtcdConfig;
import dev.longboat.server.tls.Tls;
import dev.longboat.transport.ConnectionGate;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The network side of the etcd API: one port with gRPC and HTTP, on the addresses and the event
/// loops of the other services. Safe for concurrent use.
///
/// @param url where clients reach it, as the list of members says
public record EtcdServer(Listening listening, String url, GrpcServer grpc, Gateway gateway) implements Listener {
    /// What the etcd API needs to know of the server. Immutable.
    ///
    /// @param tls encrypts every connection; empty for clear text
    /// @param around the interceptors that every call passes through
    public record Prepared(
            ServerConfig config,
            CallResources resources,
            Backing backing,
            Optional<Tls> tls,
            ServerMetrics metrics,
            List<ServerInterceptor> around) {
        /// Starts to listen and serve; empty when no etcd port is configured.
        ///
        /// @param others the addresses of the other services
        /// @param network the event loops and the places of connections, which all ports share
        /// @throws IOException when the port is taken
        public Optional<EtcdServer> start(Listening others, GrpcServer.Prepared network) throws IOException {
            if (config.etcd().isEmpty()) {
                return Optional.empty();
            }
            EtcdConfig etcd = config.etcd().get();
            Store store = backing.store();
            Listening listening = others.withPort(etcd.port());
            String url = etcd.url().orElseGet(() -> url(listening));
            backing.member().ifPresent(member -> member.servesEtcd(url));
            LocalMember local = new LocalMember(() -> url, store::statistics);
            EtcdServices api = new EtcdServices(resources, store::id, local, etcd.options());
            store.core().timeSyncs(api.context().metrics().syncs()::record);
            List<ServerServiceDefinition> services = api.definitions().stream()
                    .map(service -> ServerInterceptors.intercept(service, around))
                    .toList();
            Pages pages = new Pages(
                    api.context(),
                    store::statistics,
                    () -> ProcessMetrics.text() + metrics.get().text(),
                    session -> tls.flatMap(it -> it.user(session)),
                    session -> tls.orElseThrow().admits(session));
            Optional<SslContext> encryption =
                    tls.isPresent() ? Optional.of(tls.get().forHttp1()) : Optional.empty();
            Gateway gateway = new Gateway(
                    resources, services, etcd.options(), pages, network.loops().serving(), encryption);
            ConnectionGate gate = network.gate().sharedWith(gateway::serve);
            GrpcServer grpc = network.startEtcd(config, listening, gate, services, resources, tls);
            return Optional.of(new EtcdServer(listening, url, grpc, gateway));
        }

        /// Returns where clients on other machines reach the port, or else those on this one.
        private String url(Listening listening) {
            String scheme = config.isEncrypted() ? "https://" : "http://";
            if (backing.member().isPresent()) {
                Address node = listening.clientAddress(config, backing.member().get());
                return scheme + new Address(node.host(), listening.port());
            }
            return scheme
                    + (listening.isLoopback()
                            ? listening.names().getFirst()
                            : listening.host() + ":" + listening.port());
        }
    }

    @Override
    public void refuseNew() {
        grpc.refuseNew();
    }

    /// Waits for the calls in flight, then ends those that are left.
    @Override
    public boolean drain(Duration most) throws InterruptedException {
        long deadline = System.nanoTime() + most.toNanos();
        boolean drained = grpc.drain(most);
        return gateway.drain(Duration.ofNanos(deadline - System.nanoTime())) && drained;
    }

    @Override
    public void close() {
        grpc.disconnect();
        gateway.end();
    }
}

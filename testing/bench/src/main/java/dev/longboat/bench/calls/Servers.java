package dev.longboat.bench.calls;

import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.rig.Peer;
import dev.longboat.rig.Ports;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Longboat and its peers with their default settings, each started when it is first needed.
/// Confined to the main thread.
final class Servers implements Closeable {
    private final Scratch scratch = new Scratch();
    private final List<Closeable> opened = new ArrayList<>();
    private final Map<Api, Calls> calls = new EnumMap<>(Api.class);
    private final Map<Peer, ServerProcess> peers = new EnumMap<>(Peer.class);
    private final int httpPort = Ports.free();
    private final int etcdPort = Ports.free();
    private @Nullable ServerProcess longboat;

    Servers() throws IOException {}

    /// Returns why an interface cannot be measured here; empty if it can.
    static Optional<String> missing(Api api) {
        return api.peer().isPresent() ? Optional.empty() : (api == Api.REDIS ? Peer.REDIS : Peer.ETCD).missing();
    }

    Path directory() {
        return scratch.directory();
    }

    Calls calls(Api api) throws IOException {
        Calls known = calls.get(api);
        if (known == null) {
            known = switch (api) {
                case REDIS -> new RedisCalls(peer(Peer.REDIS).port());
                case ETCD -> new EtcdCalls(peer(Peer.ETCD).port());
                case ETCD_GATEWAY -> new GatewayCalls(peer(Peer.ETCD).port());
                case EMBEDDED ->
                    new JavaCalls(closing(Store.open(directory().resolve("embedded"), StoreOptions.defaults())), null);
                case JAVA -> {
                    String endpoint = longboat().endpoint();
                    yield new JavaCalls(
                            closing(LongboatClient.connect(endpoint)), () -> LongboatClient.connect(endpoint));
                }
                case GRPC -> new GrpcCalls(longboat().port());
                case JSON, ETCD_API -> {
                    longboat();
                    yield api == Api.JSON ? new JsonCalls(httpPort) : new EtcdCalls(etcdPort);
                }
            };
            calls.put(api, known);
        }
        return known;
    }

    private TypedStore closing(TypedStore store) {
        opened.add(store::close);
        return store;
    }

    ServerProcess longboat() throws IOException {
        if (longboat == null) {
            longboat = awaited(ServerProcess.launch(
                    ServerSettings.below(directory()).arguments("--http-port=" + httpPort, "--etcd-port=" + etcdPort)));
        }
        return longboat;
    }

    ServerProcess peer(Peer peer) throws IOException {
        ServerProcess server = peers.get(peer);
        if (server == null) {
            server = awaited(peer.launch(
                    Files.createDirectory(directory().resolve(peer.toString())),
                    directory().resolve(peer + ".log")));
            peers.put(peer, server);
        }
        return server;
    }

    private ServerProcess awaited(ServerProcess server) throws IOException {
        opened.add(server);
        server.awaitRead();
        return server;
    }

    @Override
    public void close() throws IOException {
        try (scratch) {
            for (Closeable each : opened.reversed()) {
                each.close();
            }
        }
    }
}

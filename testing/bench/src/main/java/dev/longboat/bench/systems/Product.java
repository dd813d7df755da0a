package dev.longboat.bench.systems;

import dev.longboat.api.Key;
import dev.longboat.api.Retention;
import dev.longboat.bench.load.Clients;
import dev.longboat.bench.load.Workload;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.EtcdCluster;
import dev.longboat.rig.Peer;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.StoreConnection;
import dev.longboat.rig.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A kind of store that we can start and measure, ours or a peer. Immutable.
///
/// @param name     its name in options and results
/// @param doors    its interfaces; the first is the usual one, and its name is empty
/// @param loading  the fastest way to load it
/// @param settings returns its version, its durability and its other unusual settings
/// @param missing  returns why it cannot run here; empty when it can
public record Product(
        String name,
        List<String> doors,
        Loading loading,
        Supplier<String> settings,
        Supplier<Optional<String>> missing,
        Starter starter) {
    /// How pairs are loaded before anything is measured.
    ///
    /// @param door     the interface that the clients use
    /// @param clients  how many clients load pairs; 0 when nothing needs to be loaded
    /// @param inFlight how many operations each client has under way
    /// @param batch    how many pairs a client writes in one transaction
    public record Loading(String door, int clients, int inFlight, int batch) {
        private static final Loading BY_MANY = new Loading("", 32, 1, 1);
        private static final Loading NONE = new Loading("", 0, 1, 1);
        private static final Loading BY_SESSIONS = new Loading("session", 4, 1024, 1);

        static Loading inBatches(int batch) {
            return new Loading("", 4, 1, batch);
        }
    }

    public interface Starter {
        /// Starts a store in a directory that is new or was left by an earlier one, and waits until
        /// it serves a read.
        ///
        /// @param workload the load for which the store is started
        Target start(Path directory, Workload workload) throws IOException;
    }

    /// How long a start may take. This is longer than a server needs to read its whole log.
    private static final Duration START_MAX = Duration.ofMinutes(10);

    /// The end of the name of every product that has three nodes.
    public static final String CLUSTER_SUFFIX = "-cluster";

    /// The name of our server when it is called through etcd's API.
    public static final String ETCD_API = "longboat-etcd";

    /// With the usual second, etcd would elect new leaders on a machine whose processors are full.
    private static final String ETCD_PATIENCE = "--election-timeout=3000";

    static final List<Product> ALL = List.of(
            server("longboat", ServerSettings.ours()),
            new Product(
                    "longboat-secure",
                    List.of("", "session"),
                    Loading.BY_SESSIONS,
                    () -> "lbserver --secure; our client with a token whose role grants 100 ranges of keys",
                    Optional::empty,
                    SecureServer::start),
            new Product(
                    ETCD_API,
                    Loading.BY_MANY,
                    () ->
                            "lbserver --etcd-port, otherwise defaults; an answered put is synced; the same clients as etcd's",
                    (directory, workload) -> ServerProcess.launchEtcdApi(
                                    ServerSettings.below(Files.createDirectories(directory)))
                            .awaited(firstKey(workload), START_MAX)),
            peer(Peer.ETCD, 1),
            peer(Peer.REDIS, 1),
            cluster("longboat" + CLUSTER_SUFFIX, ServerSettings.ours()),
            new Product(
                    Peer.ETCD + CLUSTER_SUFFIX,
                    List.of(""),
                    Loading.BY_MANY,
                    () -> "three nodes, clients at the leader, " + ETCD_PATIENCE + "; " + Peer.ETCD.settings(),
                    Peer.ETCD::missing,
                    (directory, _) ->
                            EtcdCluster.foundEtcd(unused(directory), usual -> usual.arguments(ETCD_PATIENCE))),
            new Product(
                    "echo",
                    Loading.NONE,
                    () -> "keyvalue.KeyValue by grpc-java, which answers as many bytes as are asked for and stores"
                            + " nothing; bare stubs, one connection for each client",
                    EchoServer::start),
            disk(BareDisk.Way.DISK),
            disk(BareDisk.Way.DISK_GROWING),
            disk(BareDisk.Way.DISK_CACHED),
            disk(BareDisk.Way.DISK_CACHED_GROWING),
            library(
                    "store",
                    () -> "dev.longboat.engine.Store with defaults, every put synced",
                    directory -> new StoreConnection(Store.open(directory, StoreOptions.defaults()))),
            library(
                    "store-newest",
                    () -> "like store, but only the newest version of a key is kept",
                    directory -> new StoreConnection(Store.open(
                            directory,
                            StoreOptions.builder().retention(Retention.newest()).build()))),
            library("rocksdb", () -> RocksDb.settings(false), RocksDb::new),
            library("rocksdb-blob", () -> RocksDb.settings(true), directory -> new RocksDb(directory, true)));

    /// Makes a product that has one door and runs everywhere.
    private Product(String name, Loading loading, Supplier<String> settings, Starter starter) {
        this(name, List.of(""), loading, settings, Optional::empty, starter);
    }

    /// Returns the product with this name.
    ///
    /// @throws IllegalArgumentException when there is none; the message lists all products
    static Product named(String name) {
        return ALL.stream()
                .filter(product -> product.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no system is named '" + name + "'; there are "
                        + ALL.stream().map(Product::name).collect(Collectors.joining(", "))));
    }

    /// Returns our server, from this build or from another one.
    static Product server(String name, Path launcher) {
        return new Product(
                name,
                List.of("", "session", "basic", "unary", Clients.SHARED),
                Loading.BY_SESSIONS,
                () -> "lbserver with defaults; an answered write is synced; our client, one connection for each"
                        + " client, whose small calls use a session. unary: a gRPC call for each. shared: all"
                        + " threads on one client. session: a pipelined stream. basic: keyvalue.KeyValue by bare stubs",
                Optional::empty,
                (directory, workload) -> ServerProcess.start(
                        ServerSettings.below(Files.createDirectories(directory)).launcher(launcher),
                        firstKey(workload)));
    }

    /// Returns three nodes of our server, from this build or from another one.
    static Product cluster(String name, Path launcher) {
        return new Product(
                name,
                List.of("", "session", "unary", Clients.SHARED),
                Loading.BY_SESSIONS,
                () -> "three nodes of lbserver with defaults; an answered write is synced by a majority, reads are"
                        + " linearizable; our client, one connection to the leader for each client, whose small"
                        + " calls use a session. unary: a gRPC call for each. shared: all threads on one client."
                        + " session: a pipelined stream",
                Optional::empty,
                (directory, _) -> Cluster.found(unused(directory), launcher));
    }

    /// Returns this product, loaded in transactions of so many pairs if it is a server. All servers
    /// then get the same clients.
    public Product loadedIn(int batch) {
        if (batch > 1 && doors.contains("session")) {
            return new Product(name, doors, Loading.inBatches(batch), settings, missing, starter);
        }
        return Stream.of(Peer.values())
                .filter(peer -> peer.toString().equals(name))
                .findFirst()
                .map(peer -> peer(peer, batch))
                .orElse(this);
    }

    /// Returns the directory for a cluster, which cannot start again because its ports are drawn.
    private static Path unused(Path directory) {
        if (Files.exists(directory)) {
            throw new IllegalArgumentException("a cluster cannot take part in an experiment that starts it again");
        }
        return directory;
    }

    private static Product peer(Peer peer, int batch) {
        Loading loading = batch > 1 ? Loading.inBatches(batch) : Loading.BY_MANY;
        return new Product(
                peer.toString(), List.of(""), loading, peer::settings, peer::missing, (directory, workload) -> {
                    Path data = Files.createDirectories(directory.resolve("data"));
                    return peer.launchForBatches(batch, data, directory.resolve("log"))
                            .awaited(firstKey(workload), START_MAX);
                });
    }

    private static Product disk(BareDisk.Way way) {
        return new Product(
                way.toString(),
                Loading.NONE,
                way::settings,
                (directory, workload) -> new Library(directory, within -> new BareDisk(within, workload, way)));
    }

    private static Product library(String name, Supplier<String> settings, Library.Opener opener) {
        return new Product(name, Loading.BY_MANY, settings, (directory, _) -> new Library(directory, opener));
    }

    private static Key firstKey(Workload workload) {
        return Key.of(workload.dataset().key(0));
    }
}

package dev.longboat.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.longboat.access.Access;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Draining;
import dev.longboat.calls.Membership;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.StallTimeout;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterChanged;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.Cluster;
import dev.longboat.raft.Network;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeOptions;
import dev.longboat.raft.NodePorts;
import dev.longboat.raft.NodeStatus;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.server.health.CertificateCheck;
import dev.longboat.server.listen.CallThreads;
import dev.longboat.server.listen.FreePorts;
import dev.longboat.server.listen.GrpcServer;
import dev.longboat.server.listen.Listening;
import dev.longboat.server.listen.ServerMetrics;
import dev.longboat.server.listen.TextServer;
import dev.longboat.server.listen.WebPort;
import dev.longboat.server.listen.WebSide;
import dev.longboat.web.CallTimer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// A real node behind all services, with few reader threads. A test can hold back the letters that
/// come to it, and move its clock forward. Its membership knows only this node and always calls it
/// ready, so whatever says otherwise comes from the services. Safe for concurrent use.
final class ServedNode implements Clock, Membership {
    private static final int MIB = 1 << 20;

    final Node node;
    final Access access;
    final CallThreads threads;
    final CallResources resources;
    final Visit visit;

    private final AtomicLong aheadNanos = new AtomicLong();
    private final List<byte[]> held = new ArrayList<>();
    private final GrpcServer services;
    private final TextServer text;
    private final WebSide web;
    private boolean isHolding;
    private volatile OptionalLong stoppedNanos = OptionalLong.empty();
    private volatile Optional<String> lastWords = Optional.empty();

    ServedNode(Cluster cluster, Disk disk, Randomness randomness, Network network, int readers)
            throws IOException, ConfigException {
        threads = CallThreads.start(readers);
        StoreOptions options = StoreOptions.defaults().toBuilder()
                .memoryBytes(32 * MIB)
                .callbacksBlock(false)
                .build();
        node = Node.open(cluster, new NodePorts(disk, this, randomness, overheard(network)), NodeOptions.of(options));
        access = Access.open(store(), this);
        resources = new CallResources(
                access,
                new CallStatistics(Clock.system()),
                new ReaderPool(threads.readers(), 1000),
                new ByteBudget(100 * MIB),
                threads.timer(),
                new Draining(),
                MIB,
                "test",
                this);
        Given free = new Given("0", "test");
        Map<Setting, Given> given = Map.of(
                Setting.PORT, free,
                Setting.HTTP_PORT, free,
                Setting.TEXT_PORT, free,
                Setting.LISTEN, new Given("127.0.0.1", "test"));
        ServerConfig config = ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here());
        Listening listening = Listening.of(config);
        try (FreePorts _ = listening.free()) {
            GrpcServer.Prepared prepared = GrpcServer.prepare(config, listening);
            text = TextServer.start(config, listening, resources, prepared.slots(), Optional.empty())
                    .orElseThrow();
            services = prepared.start(config, resources, List.of(), Optional.empty());
            web = new WebSide.Prepared(
                            config,
                            resources,
                            store(),
                            Optional.empty(),
                            new ServerMetrics(
                                    resources,
                                    store(),
                                    new CallTimer(this),
                                    new CertificateCheck(
                                            config,
                                            Optional.empty(),
                                            Optional.empty(),
                                            Optional.empty(),
                                            Optional.empty(),
                                            resources.access(),
                                            this)),
                            Optional.empty())
                    .start(new WebPort(config, listening), prepared)
                    .orElseThrow();
        }
        visit = new Visit(
                listening.port(), text.listening().port(), web.listening().port());
    }

    private Network overheard(Network network) {
        return (to, letter) -> {
            overhear(new String(letter, ISO_8859_1));
            network.send(to, letter);
        };
    }

    /// Looks and holds in one step, so that a letter that is sent again cannot undo a release.
    private synchronized void overhear(String letter) {
        isHolding |= lastWords.filter(letter::contains).isPresent();
    }

    Store store() {
        return node.store();
    }

    boolean leads() {
        return node.status().role() == NodeStatus.Role.LEADING;
    }

    synchronized void receive(byte[] letter) {
        if (isHolding) {
            held.add(letter);
        } else {
            node.receive(letter);
        }
    }

    /// Holds back all letters to this node. Its own still leave.
    synchronized void hold() {
        isHolding = true;
    }

    synchronized boolean isHolding() {
        return isHolding;
    }

    /// Holds back all letters to this node from the moment at which it sends one with this text.
    void holdAfter(String words) {
        lastWords = Optional.of(words);
    }

    /// Delivers the letters that were held back, and all further ones.
    synchronized void release() {
        lastWords = Optional.empty();
        isHolding = false;
        held.forEach(node::receive);
        held.clear();
    }

    /// Stops the clock of the node for good, so that nothing in it gives up waiting.
    void stopClock() {
        stoppedNanos = OptionalLong.of(System.nanoTime());
    }

    /// Moves the clock of the node forward, and looks at the calls that last.
    void pass(Duration time) {
        aheadNanos.addAndGet(time.toNanos());
        new StallTimeout(resources.budget(), Duration.ofMinutes(1), Duration.ofSeconds(1)).look();
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public long monotonicNanos() {
        return stoppedNanos.orElseGet(System::nanoTime) + aheadNanos.get();
    }

    @Override
    public NodeState here() {
        NodeStatus status = node.status();
        return NodeState.newBuilder()
                .setName(node.id().toString())
                .setRole(leads() ? NodeState.Role.LEADER : NodeState.Role.FOLLOWER)
                .setReady(true)
                .setTerm(status.term())
                .setLeader(status.leader().map(String::valueOf).orElse(""))
                .build();
    }

    @Override
    public CompletableFuture<ClusterStatus> status() {
        return CompletableFuture.completedFuture(ClusterStatus.newBuilder()
                .setHealth(ClusterStatus.Health.DEGRADED)
                .addNodes(resources.node())
                .build());
    }

    @Override
    public CompletableFuture<ClusterChanged> change(ClusterChange change) {
        return CompletableFuture.completedFuture(ClusterChanged.newBuilder()
                .setMessage("Done.")
                .setJoinCommand("lbserver --ticket secret")
                .setLeader(change.getTransfer())
                .build());
    }

    void close() {
        visit.close();
        web.close();
        text.close();
        services.close();
        threads.end();
        access.close();
        node.close();
    }
}

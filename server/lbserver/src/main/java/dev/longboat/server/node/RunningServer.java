package dev.longboat.server.node;

import dev.longboat.access.Access;
import dev.longboat.api.StoreException;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Draining;
import dev.longboat.calls.SingleServer;
import dev.longboat.calls.StallTimeout;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.grpc.method.DamageFailover;
import dev.longboat.grpc.server.AdviceService;
import dev.longboat.server.backup.EmptyStart;
import dev.longboat.server.backup.RunningBackups;
import dev.longboat.server.backup.StartRepair;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.ServerConfig.TlsFiles;
import dev.longboat.server.follow.CopyHealth;
import dev.longboat.server.follow.RecordingService;
import dev.longboat.server.follow.RunningCopy;
import dev.longboat.server.follow.WriteBack;
import dev.longboat.server.follow.WriteBackService;
import dev.longboat.server.health.CertificateCheck;
import dev.longboat.server.health.HealthMonitor;
import dev.longboat.server.listen.Backing;
import dev.longboat.server.listen.CallThreads;
import dev.longboat.server.listen.EtcdServer;
import dev.longboat.server.listen.FreePorts;
import dev.longboat.server.listen.GrpcServer;
import dev.longboat.server.listen.Listener;
import dev.longboat.server.listen.Listeners;
import dev.longboat.server.listen.Listening;
import dev.longboat.server.listen.Port;
import dev.longboat.server.listen.ServerMetrics;
import dev.longboat.server.listen.TextServer;
import dev.longboat.server.listen.WebSide;
import dev.longboat.server.tls.Tls;
import dev.longboat.web.CallTimer;
import io.grpc.ServerInterceptor;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// A running server. It owns the readers, the network side and, unless that belongs to a node, the
/// store. It ends them in order. Safe for concurrent use.
public final class RunningServer implements Running {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.RunningServer");
    private static final int READS_WAITING_MAX = 10_000;
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final Backing backing;
    private final Protection protection;
    private final Optional<RunningSite> site;
    private final CallThreads threads;
    private final Draining draining = new Draining();
    private final ServerMetrics metrics;
    private final HealthMonitor health;
    private final Listeners listeners = new Listeners();
    private final RunningBackups backups;
    private final Optional<RunningCopy> copy;

    private final AtomicBoolean closed = new AtomicBoolean();

    /// How long a stop waits for the calls in flight.
    private final Duration drain;

    /// Opens the store and serves it.
    ///
    /// @throws dev.longboat.api.StoreException when the directory cannot be opened
    /// @throws ConfigException when an address is unknown or not allowed, or a certificate cannot
    ///     be used
    /// @throws IOException when an address cannot be listened on
    public static RunningServer start(ServerConfig config, String version) throws ConfigException, IOException {
        return start(config, version, new CompletableFuture<>());
    }

    /// Does the same, but `stop` ends the wait of an [EmptyStart] or a [StartRepair].
    public static RunningServer start(ServerConfig config, String version, CompletableFuture<?> stop)
            throws ConfigException, IOException {
        Protection.check(config);
        if (config.site().isPresent()) {
            var _ = config.site().get().brokerOptions(); // Fails before a store has been made.
        }
        SecretFiles secrets = SecretFiles.read(config);
        Listening listening = Listening.of(config);
        Startup startup = Startup.of(config, version, listening, secrets);
        try (FreePorts _ = listening.free()) {
            EmptyStart.await(config, startup.webPort(), stop);
            boolean isOlder = StoreVerifier.isOlderFormat(config.data());
            if (isOlder) {
                listening.tryPorts(config); // After the upgrade there is no way back.
            }
            startup.webPort()
                    .waitsFor(() -> isOlder
                            ? "the store has an older format, and is being upgraded"
                            : "the store is being opened");
            return start(config, listening, startup, new StartRepair(config, startup.webPort(), stop));
        } catch (ConfigException | IOException | RuntimeException e) {
            startup.webPort().close();
            throw e;
        }
    }

    /// Serves the store of a node.
    ///
    /// @param former the protection of the store that this one has replaced
    static RunningServer serve(ServerConfig config, Backing backing, Startup startup, Optional<Protection> former)
            throws ConfigException, IOException {
        Listening listening = Listening.of(config);
        GrpcServer.Prepared network = GrpcServer.prepare(config, listening);
        try (FreePorts _ = listening.free()) {
            return new RunningServer(
                    config, listening, CompletableFuture.completedFuture(network), backing, startup, former);
        } catch (ConfigException | IOException | RuntimeException e) {
            network.end();
            throw e;
        }
    }

    private static RunningServer start(ServerConfig config, Listening listening, Startup startup, StartRepair repair)
            throws ConfigException, IOException {
        CompletableFuture<GrpcServer.Prepared> network = CompletableFuture.supplyAsync(
                () -> {
                    startup.webPort().listenEarly();
                    return GrpcServer.prepare(config, listening);
                },
                work -> Thread.ofPlatform().daemon().name("lb-network").start(work));
        while (true) {
            try {
                return new RunningServer(config, listening, network, open(config, repair), startup, Optional.empty());
            } catch (StoreException e) {
                if (!repair.repairs(e)) {
                    throw e;
                }
            }
        }
    }

    private static Backing open(ServerConfig config, StartRepair repair) throws ConfigException {
        Store store = repair.open(storeOptions(config));
        try {
            new TrimSetup(config).begin(store);
        } catch (ConfigException | RuntimeException e) {
            store.close();
            throw e;
        }
        return new Backing(store, Optional.empty());
    }

    /// Starts everything on an open store. If that fails, the store is released.
    private RunningServer(
            ServerConfig config,
            Listening listening,
            CompletableFuture<GrpcServer.Prepared> network,
            Backing backing,
            Startup startup,
            Optional<Protection> former)
            throws ConfigException, IOException {
        this.backing = backing;
        this.drain = Duration.ofSeconds(config.drainSeconds());
        Store store = backing.store();
        store.core().leftOut().ifPresent(sentence -> LOGGER.log(Level.WARNING, sentence));
        WatchWarning.of(store, config.etcd().isPresent()).ifPresent(sentence -> LOGGER.log(Level.WARNING, sentence));
        store.core().scrub().bytesPerSecond(config.scrubBytesPerSecond());
        store.core().scrub().repeatAfterHours(config.scrubHours());
        try {
            this.protection = Protection.open(config, listening, backing, startup.rootUser(), former);
        } catch (ConfigException | RuntimeException e) {
            backing.release();
            throw e;
        }
        try {
            this.copy = RunningCopy.prepare(config, store, protection.access());
            this.site = startSite(config, backing, protection.access());
        } catch (ConfigException | RuntimeException e) {
            protection.giveUp();
            backing.release();
            throw e;
        }
        this.threads = CallThreads.start(config.readers());
        CallResources resources = new CallResources(
                protection.access(),
                new CallStatistics(Clock.system()),
                threads.pool(READS_WAITING_MAX, config.spareReaders()),
                new ByteBudget(config.callBudgetBytes()),
                threads.timer(),
                draining,
                config.memoryBytes(),
                startup.version(),
                backing.member().isPresent()
                        ? backing.member().get()
                        : new SingleServer(
                                listening.names().getFirst(),
                                startup.version(),
                                store::revision,
                                () -> store.core().scrub().status().findings()),
                site.isPresent() ? site.get() : RunningSite.withoutSite(store));
        watchPatience(config, resources);
        this.backups = new RunningBackups(config, backing, resources.statistics());
        CertificateCheck certificates = protection.certificateCheck(config, backing, copy.map(it -> it::certificates));
        this.health = HealthSetup.monitor(config, backing, resources, site, backups, certificates);
        CallTimer calls = new CallTimer(Clock.system());
        this.metrics = new ServerMetrics(resources, store, calls, certificates);
        try {
            Optional<Tls> tls = protection.tls();
            List<ServerInterceptor> around = interceptors(config, backing, calls);
            GrpcServer.Prepared prepared = network.join();
            TextServer.start(config, listening, resources, prepared.slots(), tls)
                    .ifPresent(text -> listeners.add(Port.TEXT, text));
            Optional<WriteBack> writeBack = copy.flatMap(RunningCopy::writeBack);
            writeBack.ifPresent(etcd -> prepared.builder().addService(new WriteBackService(resources, etcd)));
            prepared.builder()
                    .addService(new AdviceService(resources, () -> store.space().ruleWaits()))
                    .addService(new RecordingService(resources, store, config.follow()))
                    .addService(new SettingsService(resources, store, config));
            listeners.add(Port.GRPC, prepared.start(config, resources, around, tls));
            new EtcdServer.Prepared(config, resources, backing, tls, metrics, around)
                    .start(listening, prepared)
                    .ifPresent(etcd -> listeners.add(Port.ETCD, etcd));
            new WebSide.Prepared(config, resources, store, tls, metrics, writeBack.map(etcd -> etcd))
                    .start(startup.webPort(), prepared)
                    .ifPresent(web -> listeners.add(Port.HTTP, web));
            health.add(new CopyHealth(store, config.follow(), Clock.system()::wallMillis));
            if (backing.member().isEmpty()) {
                health.add(() -> new TrimSetup(config).findings(store));
            }
            health.start();
            copy.ifPresent(it -> it.start(resources.membership()));
        } catch (IOException | RuntimeException e) {
            health.close();
            backups.close();
            listeners.close();
            metrics.close();
            threads.end();
            site.ifPresent(RunningSite::close);
            protection.giveUp();
            backing.release();
            throw e;
        }
    }

    private static List<ServerInterceptor> interceptors(ServerConfig config, Backing backing, CallTimer calls) {
        List<ServerInterceptor> around = new ArrayList<>();
        backing.member().map(DamageFailover::new).ifPresent(around::add);
        if (config.httpPort().isPresent() || config.etcd().isPresent()) {
            around.add(calls);
        }
        return around;
    }

    /// Starts to stay in step with other sites, if the server is one.
    private static Optional<RunningSite> startSite(ServerConfig config, Backing backing, Access access)
            throws ConfigException {
        if (config.site().isEmpty()) {
            var _ = RunningSite.endEpoch(backing.store());
            return Optional.empty();
        }
        boolean wantsCertificates =
                config.tls().filter(TlsFiles::requiresClient).isPresent();
        return Optional.of(new RunningSite(config.site().get(), backing, access, wantsCertificates));
    }

    /// Begins to cut off callers that leave a request unfinished or an answer unread for too long.
    private static void watchPatience(ServerConfig config, CallResources resources) {
        StallTimeout stallTimeout =
                new StallTimeout(resources.budget(), Duration.ofSeconds(config.patienceSeconds()), LOOK);
        var _ = resources
                .timer()
                .scheduleWithFixedDelay(stallTimeout::look, LOOK.toMillis(), LOOK.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// What the store forgets is left to [TrimSetup].
    static StoreOptions storeOptions(ServerConfig config) {
        long ballastBytes = config.ballastBytes() == ServerConfig.BALLAST_THAT_SUITS_THE_DISK
                ? DiskShare.ballastBytes(DiskShare.bytes(config.data(), 0))
                : config.ballastBytes();
        StoreOptions.Builder options = DiskShare.options(DiskShare.bytes(config.data(), config.quotaBytes()))
                .memoryBytes(config.memoryBytes())
                .ballastBytes(ballastBytes)
                .quotaBytes(config.quotaBytes())
                .acceptShortJournal(config.acceptShortJournal())
                .closingFlushBytesMin(1) // After a stop, damage in the journal costs only its values.
                .leasesHeldMax(config.leasesMax().isPresent() ? Integer.MAX_VALUE : config.leasesHeldMax())
                .callbacksBlock(false); // The callbacks of the services never block.
        config.leasesMax().ifPresent(options::leasesMax);
        config.compression().ifPresent(name -> {
            if (name.equals(ServerConfig.NO_COMPRESSION)) {
                options.withoutCompression();
            } else {
                options.compression(name);
            }
        });
        return options.build();
    }

    public Store store() {
        return backing.store();
    }

    public HealthMonitor health() {
        return health;
    }

    public Protection protection() {
        return protection;
    }

    public Optional<RunningSite> site() {
        return site;
    }

    public Listening listening() {
        return listeners.at(Port.GRPC).orElseThrow().listening();
    }

    Listeners listeners() {
        return listeners;
    }

    /// Returns the side that serves HTTP; empty when there is none.
    public Optional<Listener> web() {
        return listeners.at(Port.HTTP);
    }

    /// Returns the server of the text protocol; empty when there is none.
    public Optional<Listener> text() {
        return listeners.at(Port.TEXT);
    }

    /// Returns the server of the etcd API; empty when there is none.
    public Optional<EtcdServer> etcd() {
        return listeners.at(Port.ETCD).map(EtcdServer.class::cast);
    }

    @Override
    public CompletableFuture<Throwable> failure() {
        return store().failure();
    }

    @Override
    public Optional<String> backupDebt() {
        return backups.debt();
    }

    @Override
    public void abandon() {
        copy.ifPresent(RunningCopy::close);
        backups.close();
        refuseNew();
        listeners.drain(Duration.ofSeconds(1));
    }

    /// Closes the services of a store that has been exchanged, and so has no last backup.
    void closeExchanged() {
        backups.close();
        close();
    }

    /// Stops the server in order (V3): it refuses new calls, waits for those in flight, takes a
    /// last backup, then syncs and closes the store.
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        refuseNew();
        if (!listeners.drain(drain)) {
            LOGGER.log(Level.WARNING, "calls were still in flight after {0} s and were ended", drain.toSeconds());
        }
        copy.ifPresent(RunningCopy::close);
        threads.end();
        listeners.close();
        metrics.close();
        site.ifPresent(RunningSite::close);
        protection.close();
        backups.finish();
        backups.close();
        backing.release();
    }

    private void refuseNew() {
        health.close();
        listeners.refuseNew();
        draining.begin();
    }
}

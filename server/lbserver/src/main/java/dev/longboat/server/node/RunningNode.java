package dev.longboat.server.node;

import dev.longboat.api.NotLeadingException;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.TrimSettings;
import dev.longboat.engine.Store;
import dev.longboat.peers.EntranceException;
import dev.longboat.peers.Member;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.listen.Listening;
import dev.longboat.server.listen.WebPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// A running node of a cluster: a member, and the services on its store. When the store is
/// exchanged for a copy, the services close and open again on the same ports. Safe for concurrent
/// use.
public final class RunningNode implements Running {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.RunningNode");
    private static final long LOOK_MILLIS = 200;

    /// How often services try to open again, because a connection may hold their port for a moment.
    private static final int REOPENINGS_MAX = 25;

    private final Member member;
    private final String version;
    private final List<String> invitations;
    private final Startup startup;
    private final TrimSetup trim;
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final CompletableFuture<Void> tending;
    private volatile NodeServices services;

    private RunningNode(
            Member member,
            String version,
            List<String> invitations,
            Startup startup,
            TrimSetup trim,
            NodeServices services) {
        this.member = member;
        this.version = version;
        this.invitations = invitations;
        this.startup = startup;
        this.trim = trim;
        this.services = services;
        var _ = member.ended().whenComplete((_, cause) -> {
            if (!closing.isDone()) {
                failure.complete(cause == null ? new IllegalStateException("the node has ended") : cause);
            }
        });
        this.tending = CompletableFuture.runAsync(
                this::tend, work -> Thread.ofPlatform().daemon().name("lb-node").start(work));
    }

    /// Waits until the node has a cluster, and serves its store.
    ///
    /// @param stop ends the wait when it completes
    /// @return empty when the wait was ended
    /// @throws UncheckedIOException when the member cannot be opened, or cannot join
    /// @throws StoreException when the store cannot be opened
    /// @throws IOException when an API cannot listen
    public static Optional<RunningNode> start(ServerConfig config, String version, CompletableFuture<?> stop)
            throws ConfigException, IOException {
        Protection.check(config);
        SecretFiles secrets = SecretFiles.read(config);
        NodeOpening opening = new NodeOpening(config, stop);
        if (!opening.awaitListenName()) {
            return Optional.empty();
        }
        Listening listening = Listening.of(config);
        listening.free().close();
        Startup startup = Startup.of(config, listening, secrets);
        opening.checkUsers(listening, startup.rootUser());
        Optional<RunningNode> started = Optional.empty();
        try {
            startup.webPort().listenEarly();
            Optional<Member> member = opening.open(version, listening, secrets, startup.webPort());
            if (member.isPresent()) {
                started = serve(config, version, member.get(), startup, stop);
            }
            return started;
        } finally {
            if (started.isEmpty()) {
                startup.webPort().close();
            }
        }
    }

    /// Waits until a member has a cluster, and serves its store. Otherwise it is closed.
    private static Optional<RunningNode> serve(
            ServerConfig config, String version, Member member, Startup startup, CompletableFuture<?> stop)
            throws ConfigException, IOException {
        boolean isServing = false;
        try {
            var _ = startup.webPort().listen(); // A port that is taken is reported before the wait.
            if (!awaitNode(member, stop)) {
                return Optional.empty();
            }
            List<String> invitations = invite(member);
            TrimSetup trim = new TrimSetup(config);
            trim.begin(member.node().join().store());
            WarmUp.run(config, member, stop);
            NodeServices services = NodeServices.openFirst(config, version, member, startup);
            isServing = true;
            return Optional.of(new RunningNode(member, version, invitations, startup, trim, services));
        } catch (RuntimeException e) {
            throw firstCause(member, e);
        } finally {
            if (!isServing) {
                close(member);
            }
        }
    }

    /// Closes a member whose start has failed, and returns why. A node that is turned away closes
    /// its store, which is then only the symptom.
    private static RuntimeException firstCause(Member member, RuntimeException failure) {
        close(member);
        CompletableFuture<Void> ended = member.ended();
        return ended.state() == Future.State.FAILED && ended.exceptionNow() instanceof EntranceException refusal
                ? new UncheckedIOException(refusal)
                : failure;
    }

    /// @return whether the node is open
    private static boolean awaitNode(Member member, CompletableFuture<?> stop) {
        try {
            CompletableFuture.anyOf(stop, member.node()).join();
            return !stop.isDone();
        } catch (CompletionException e) {
            throw switch (e.getCause()) {
                case IOException cause -> new UncheckedIOException(cause);
                case StoreException cause -> cause;
                case null, default -> e;
            };
        }
    }

    private static List<String> invite(Member member) {
        try {
            return member.invitePlanned();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The thread `lb-node`.
    private void tend() {
        try {
            boolean isConfigured = Protection.settingsGiven(services.config()).isEmpty();
            while (!closing.isDone()) {
                CompletableFuture<?> due = CompletableFuture.anyOf(closing, services.exchanged());
                boolean isSettled =
                        isConfigured && trim.isDone() && !startup.rootUser().isPending();
                (isSettled ? due : due.completeOnTimeout(null, LOOK_MILLIS, TimeUnit.MILLISECONDS)).join();
                if (services.exchanged().isDone() && !closing.isDone()) {
                    reopen();
                } else if (startup.rootUser().isPending()) {
                    startup.rootUser().createInCluster(server().protection().access());
                } else if (!isConfigured && member.here().getReady()) {
                    isConfigured = configure(services.config(), services.server());
                } else if (!trim.isDone() && member.here().getReady()) {
                    configureTrimming();
                }
            }
        } catch (ConfigException | IOException | RuntimeException | Error e) {
            failure.complete(e);
        }
    }

    private void reopen() throws ConfigException, IOException {
        LOGGER.log(System.Logger.Level.INFO, "the snapshot has replaced the store; clients are served again");
        long scrubRate = server().store().scrub().status().bytesPerSecond(); // An operator may have changed it.
        services.server().closeExchanged();
        for (int attempt = 1; ; attempt++) {
            try {
                services = services.reopen(version, member, startup);
                server().store().scrub().bytesPerSecond(scrubRate);
                return;
            } catch (IOException e) {
                closing.copy()
                        .completeOnTimeout(null, LOOK_MILLIS, TimeUnit.MILLISECONDS)
                        .join();
                if (attempt == REOPENINGS_MAX) {
                    throw e;
                }
            }
        }
    }

    /// Gives the store the settings of this start, which then hold for all nodes.
    ///
    /// @return false when it is to be tried again
    private static boolean configure(ServerConfig config, RunningServer server) {
        Store store = server.store();
        try {
            store.snapshot().close(); // The settings are now those of the leader.
            StoreSettings present = store.settings();
            StoreSettings wanted = new StoreSettings(
                    config.retention().orElse(present.retention()),
                    config.leasesMax().orElse(present.leasesMax()),
                    config.compression()
                            .or(present::compression)
                            .filter(name -> !name.equals(ServerConfig.NO_COMPRESSION)));
            if (!wanted.equals(present)) {
                new TrimSetup(config).makeWayForRetention(store);
                store.configure(wanted);
                server.protection().noteSettings(config);
                LOGGER.log(
                        System.Logger.Level.INFO,
                        "the cluster now has the settings {0}",
                        Protection.settingsGiven(config));
            }
        } catch (NotLeadingException | StoreClosedException _) {
            return false;
        } catch (StoreException e) {
            LOGGER.log(System.Logger.Level.ERROR, "the settings of the cluster stay as they are: {0}", e.getMessage());
        }
        return true;
    }

    private void configureTrimming() {
        Store store = server().store();
        TrimSettings before = store.trimSettings();
        List<RetentionRule> rules = store.prefixHorizons().rules();
        trim.attempt(store);
        if (!store.trimSettings().equals(before)
                || !store.prefixHorizons().rules().equals(rules)) {
            server().protection().noteSettings(services.config());
        }
    }

    public Member member() {
        return member;
    }

    /// The services that are open now.
    public RunningServer server() {
        return services.server();
    }

    /// The commands that start the nodes which this start has invited.
    public List<String> invitations() {
        return invitations;
    }

    /// Returns a future that completes if this node gives `root` a random password after its start.
    public CompletableFuture<String> generatedPassword() {
        return startup.rootUser().generatedPassword();
    }

    @Override
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    @Override
    public void abandon() {
        server().abandon();
    }

    /// Hands over if the node leads, waits for the calls in flight, and closes it.
    @Override
    public void close() {
        if (closing.complete(null)) {
            member.retire().join();
            tending.join();
            try (WebPort _ = startup.webPort()) {
                server().close();
                close(member);
            }
        }
    }

    private static void close(Member member) {
        try {
            member.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

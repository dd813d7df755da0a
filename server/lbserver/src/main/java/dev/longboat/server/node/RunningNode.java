package dev.longboat.server.node;

import dev.longboat.api.StoreException;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.peers.EntranceException;
import dev.longboat.peers.Member;
import dev.longboat.raft.Node;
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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A running node of a cluster: a member, and the services on its store. When the store is
/// exchanged for a copy, the services close and open again on the same ports. Safe for concurrent
/// use.
public final class RunningNode implements Running {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.RunningNode");
    private static final long LOOK_MILLIS = 200;

    /// How often services try to open again, because a connection may hold their port for a moment.
    private static final int REOPENINGS_MAX = 25;

    private final Member member;
    private final List<String> invitations;
    private final Startup startup;
    private final ClusterSetup setup;
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final CompletableFuture<Void> tending;
    private volatile NodeServices services;

    private RunningNode(
            Member member, List<String> invitations, Startup startup, ClusterSetup setup, NodeServices services) {
        this.member = member;
        this.invitations = invitations;
        this.startup = startup;
        this.setup = setup;
        this.services = services;
        reportOptions();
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
        Startup startup = Startup.of(config, version, listening, secrets);
        opening.checkUsers(listening, startup.rootUser());
        Optional<RunningNode> started = Optional.empty();
        try {
            startup.webPort().listenEarly();
            boolean hadCluster = hasCluster(config);
            Optional<Member> member = opening.open(version, listening, secrets, startup.webPort());
            if (member.isPresent()) {
                started = serve(config, member.get(), hadCluster, startup, stop);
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
            ServerConfig config, Member member, boolean hadCluster, Startup startup, CompletableFuture<?> stop)
            throws ConfigException, IOException {
        boolean isServing = false;
        try {
            var _ = startup.webPort().listen(); // A port that is taken is reported before the wait.
            if (!awaitNode(member, stop)) {
                return Optional.empty();
            }
            List<String> invitations = invite(member);
            Node node = member.node().join();
            new TrimSetup(config).check(node.store());
            ClusterSetup setup = new ClusterSetup(config, LinuxDisk.at(config.data()), !hadCluster);
            if (setup.isUrgent(node.store())) {
                setup.attempt(node.store());
            }
            WarmUp.run(config, member, stop);
            NodeServices services = NodeServices.openFirst(config, member, startup);
            isServing = true;
            return Optional.of(new RunningNode(member, invitations, startup, setup, services));
        } catch (RuntimeException e) {
            throw firstCause(member, e);
        } finally {
            if (!isServing) {
                close(member);
            }
        }
    }

    /// The opening of the member says what is wrong with a directory that cannot be read.
    private static boolean hasCluster(ServerConfig config) {
        try {
            return Member.hasCluster(config.data());
        } catch (IOException _) {
            return true;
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
            CompletableFuture<?> due = CompletableFuture.anyOf(closing, services.exchanged());
            while (!closing.isDone()) {
                if (setup.takeChange()) {
                    server().protection().noteSettings(services.config());
                }
                await(due);
                if (services.exchanged().isDone() && !closing.isDone()) {
                    reopen();
                    due = CompletableFuture.anyOf(closing, services.exchanged());
                } else if (startup.rootUser().isPending()) {
                    startup.rootUser().createInCluster(server().protection().access());
                } else if (!closing.isDone()
                        && setup.isPending()
                        && member.here().getReady()) {
                    setup.attempt(server().store());
                }
            }
        } catch (ConfigException
                | IOException
                | ExecutionException
                | InterruptedException
                | RuntimeException
                | Error e) {
            failure.complete(e);
        }
    }

    /// Waits for the next step. This may repeat for weeks, so it leaves no future behind.
    private void await(CompletableFuture<?> due) throws ExecutionException, InterruptedException {
        try {
            if (setup.isPending() || startup.rootUser().isPending()) {
                due.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            } else {
                due.get();
            }
        } catch (TimeoutException _) {
            // It is time to look again.
        }
    }

    private void reopen() throws ConfigException, IOException {
        LOGGER.log(System.Logger.Level.INFO, "the snapshot has replaced the store; clients are served again");
        long scrubRate = server().store().core().scrub().status().bytesPerSecond(); // An operator may have changed it.
        server().closeExchanged();
        for (int attempt = 1; ; attempt++) {
            try {
                services = services.reopen(member, startup);
                server().store().core().scrub().bytesPerSecond(scrubRate);
                reportOptions();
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

    private void reportOptions() {
        RunningServer server = server();
        server.health().add(() -> setup.findings(server.store()));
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
    public Optional<String> backupDebt() {
        return server().backupDebt();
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

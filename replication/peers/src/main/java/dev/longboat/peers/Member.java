package dev.longboat.peers;

import dev.longboat.api.NotLeadingException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.calls.Membership;
import dev.longboat.calls.PeerTraffic;
import dev.longboat.calls.RefusedException;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.Randomness;
import dev.longboat.peers.internal.CaSource;
import dev.longboat.peers.internal.HealthExchange;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterChanged;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.CompareReplicasResponse;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.NodeVacuum;
import dev.longboat.proto.v1.RotateCaRequest;
import dev.longboat.proto.v1.RotateCaResponse;
import dev.longboat.raft.Members;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeId;
import dev.longboat.raft.NodePorts;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/// A [Node] with a name and an address, which finds its cluster and stays in touch with it. Safe
/// for concurrent use.
///
/// ```java
/// Plan plan = Plan.parse("n1=localhost:7001,n2=localhost:7002,n3=localhost:7003");
/// Entrance entrance = new Entrance.Listed("n1", plan, false);
/// try (Member member = Member.open(directory, new MemberOptions(entrance, …))) {
///     Node node = member.node().join();
///     node.store().put("greeting", "hello");
///     member.retire().join();
/// }
/// ```
public final class Member implements Membership, Closeable {
    private static final System.Logger LOGGER = System.getLogger(Member.class.getName());
    private static final long ROUND_MILLIS = 100;

    private final MemberDirectory memberDirectory;
    private final MemberOptions options;
    private final boolean hasSecret;
    private final PeersDriver driver;
    private final AddressBook book;
    private final ConnectedPeers connectedPeers = new ConnectedPeers();
    private final NodeHealth nodeHealth;
    private final DuplicateShutdown duplicateShutdown;
    private final PeerDialers dialers;
    private final TicketIssuer ticketIssuer;
    private final MembershipAdmin membershipAdmin;
    private final ReplicaCheck replicaCheck;
    private final CaKeeper caKeeper;
    private final CompletableFuture<Node> node = new CompletableFuture<>();
    private final CompletableFuture<Void> stewarding;
    private volatile Optional<Throwable> failure = Optional.empty();
    private volatile boolean isClosing;

    private Member(
            MemberDirectory memberDirectory,
            MemberOptions options,
            PeersDriver driver,
            PeerTransport transport,
            AddressBook book,
            Optional<SeedSource> seed) {
        this.memberDirectory = memberDirectory;
        this.options = options;
        this.hasSecret = transport.secret().isPresent();
        this.driver = driver;
        this.book = book;
        this.ticketIssuer = new TicketIssuer(book, transport, memberDirectory.clock(), memberDirectory.randomness());
        this.duplicateShutdown = new DuplicateShutdown(memberDirectory.disk());
        DuplicateGuard duplicateGuard = new DuplicateGuard(
                memberDirectory.clock(), memberDirectory.randomness().nextLong() | 1);
        this.nodeHealth = new NodeHealth(
                book,
                connectedPeers,
                ticketIssuer,
                duplicateGuard,
                new DifferenceFile(memberDirectory.disk()),
                new FormerMembers(memberDirectory.clock()),
                options.version());
        Handshaker handshaker = new Handshaker(
                book,
                nodeHealth,
                duplicateGuard,
                duplicateShutdown,
                memberDirectory.clock(),
                new Handshaker.OwnOptions(options.node().store().leasesHeldMax(), Seeding.isGiven(seed)));
        ExitDetector exitDetector = new ExitDetector(connectedPeers, nodeHealth::node);
        this.dialers = new PeerDialers(
                address -> new PeerDialer(
                        address,
                        transport,
                        handshaker,
                        connectedPeers,
                        duplicateGuard,
                        exitDetector,
                        memberDirectory.clock()),
                driver);
        this.membershipAdmin = new MembershipAdmin(book, nodeHealth, connectedPeers, driver);
        this.replicaCheck = new ReplicaCheck(memberDirectory, book, nodeHealth, connectedPeers, driver);
        this.caKeeper = new CaKeeper(memberDirectory, book, transport, nodeHealth);
        nodeHealth.warnsOfCa(caKeeper::warnings);
        transport.onDistrust(handshaker::noteDistrust);
        transport.onRejection(nodeHealth::noteRejection);
        transport.serve(new Dispatcher(
                nodeHealth,
                connectedPeers,
                handshaker,
                ticketIssuer,
                membershipAdmin,
                replicaCheck,
                exitDetector,
                caKeeper,
                transport));
        MemberTasks memberTasks = new MemberTasks(memberDirectory, book, transport, handshaker, nodeHealth, dialers);
        ClusterJoin clusterJoin = new ClusterJoin(
                memberDirectory,
                book,
                transport,
                connectedPeers,
                handshaker,
                new Seeding(seed, memberDirectory, nodeHealth, driver));
        this.stewarding =
                CompletableFuture.runAsync(() -> run(handshaker, transport, memberTasks, clusterJoin), driver);
    }

    /// Opens the directory of a node, or makes a new node in an empty one, and listens for the
    /// others. It does not wait for them.
    ///
    /// @throws EntranceException when the options do not suit the directory or would send clear
    ///     text over a network, or the directory is a copy that has been turned away
    /// @throws java.net.BindException when the address cannot be listened on
    /// @throws IOException when the directory is in use, damaged, or not that of a node
    public static Member open(Path directory, MemberOptions options) throws IOException {
        return open(directory, options, PeerOptions.DEFAULTS);
    }

    /// Like [#open(Path, MemberOptions)], with a secret or an address to listen on.
    public static Member open(Path directory, MemberOptions options, PeerOptions peerOptions) throws IOException {
        return open(directory, options, peerOptions, Clock.system(), UnaryOperator.identity());
    }

    /// Whether a directory is that of a node which has founded or joined a cluster.
    public static boolean hasCluster(Path directory) throws IOException {
        LinuxDisk disk = LinuxDisk.at(directory);
        return disk.exists()
                && (StartupRepair.soundPeers(disk)
                                .flatMap(KnownPeers::committed)
                                .isPresent()
                        || Node.clusterAt(disk).isPresent());
    }

    /// Lets tests give a member another clock, and another view of its disk.
    static Member open(
            Path directory, MemberOptions options, PeerOptions peerOptions, Clock clock, UnaryOperator<Disk> diskView)
            throws IOException {
        MemberDirectory memberDirectory =
                MemberDirectory.open(directory, options.entrance(), clock, Randomness.system(), diskView);
        PeersDriver driver = new PeersDriver();
        try {
            DuplicateShutdown.checkDirectory(memberDirectory.disk());
            MemberStartup startup = new MemberStartup(memberDirectory, options, peerOptions);
            PeerTransport transport =
                    new PeerTransport(driver, startup.tls(), peerOptions.secret(), options.insecure());
            return new Member(
                    memberDirectory, options, driver, transport, startup.settle(transport), peerOptions.seed());
        } catch (IOException | RuntimeException e) {
            driver.close();
            memberDirectory.close();
            throw e;
        }
    }

    /// The thread that runs the [MemberTasks].
    private void run(Handshaker handshaker, PeerTransport transport, MemberTasks memberTasks, ClusterJoin clusterJoin) {
        StatusLog statusLog = new StatusLog(memberDirectory.clock());
        try {
            handshaker.checkFormerAddress(transport);
            do {
                duplicateShutdown.check();
                memberTasks.step(options.entrance());
                Optional<String> wait = clusterJoin.step(options.entrance());
                if (wait.isEmpty()) {
                    serve(openNode(memberTasks), memberTasks, statusLog);
                    return;
                }
                nodeHealth.waits(wait.get());
                statusLog.note(wait.get());
            } while (driver.pause(ROUND_MILLIS));
            node.cancel(false);
        } catch (IOException | RuntimeException | Error e) {
            dialers.close();
            boolean isCausedByClose = isClosing && e instanceof StoreClosedException;
            if (!node.completeExceptionally(e) && !isCausedByClose) {
                if (e instanceof EntranceException) {
                    LOGGER.log(System.Logger.Level.ERROR, "the node ends: " + e.getMessage());
                } else {
                    LOGGER.log(System.Logger.Level.ERROR, "the node has lost touch with the others, and ends", e);
                }
                failure = Optional.of(e);
                node.join().close();
            }
        }
    }

    private Node openNode(MemberTasks memberTasks) throws IOException {
        memberTasks.step(options.entrance());
        connectedPeers.nameOthersBy(other -> book.knownPeers().name(other));
        NodePorts ports = new NodePorts(
                memberDirectory.disk(), memberDirectory.clock(), memberDirectory.randomness(), connectedPeers);
        CommittedMembers known = book.knownPeers().committed().orElseThrow();
        Node opened = known.members().voters().equals(List.of(memberDirectory.id()))
                ? Node.open(known.cluster(), ports, options.node())
                : Node.openOrRepair(known.cluster(), ports, options.node());
        if (memberDirectory.wasRepaired().get()) {
            opened.noteFileRepaired();
        }
        nodeHealth.opened(opened);
        node.complete(opened);
        return opened;
    }

    private void serve(Node opened, MemberTasks memberTasks, StatusLog statusLog) throws EntranceException {
        LeaderTasks leaderTasks = new LeaderTasks(
                memberDirectory,
                book,
                connectedPeers,
                new DiskSpaceCheck(options.node().store().ballastBytes()));
        ScrubFollowUp scrubFollowUp = new ScrubFollowUp(replicaCheck);
        do {
            duplicateShutdown.check();
            try {
                memberTasks.step(options.entrance());
                leaderTasks.step(opened);
                if (scrubFollowUp.step(opened)) {
                    memberTasks.repairFiles(opened, caKeeper);
                }
                statusLog.note(nodeHealth.state());
            } catch (IOException e) {
                statusLog.note("What is known of the other nodes cannot be kept: " + e.getMessage());
            }
        } while (driver.pause(ROUND_MILLIS));
    }

    /// Returns a future that completes when the node has a cluster and is open. It belongs to the
    /// member, and must not be closed. The future fails as [Node#open] does, or with an
    /// [EntranceException] when the ticket is refused or the node is a copy of one that still runs.
    public CompletableFuture<Node> node() {
        return node.copy();
    }

    /// Returns a future that completes when the node has ended. It fails with the cause if the node
    /// or the member could not go on, and with an [EntranceException] if another process has its
    /// id.
    public CompletableFuture<Void> ended() {
        return node.thenCompose(Node::ended)
                .thenRun(() -> failure.ifPresent(cause -> {
                    throw new CompletionException(cause);
                }));
    }

    /// Where the other nodes reach this one.
    public Address address() {
        return book.knownPeers().self().address();
    }

    /// Tells the other nodes where clients reach this one.
    public void serves(Address clientAddress) {
        nodeHealth.serves(clientAddress);
    }

    /// Tells the other nodes where clients reach the etcd API of this one.
    public void servesEtcd(String url) {
        nodeHealth.servesEtcd(url);
    }

    /// Makes the node ready only while its doors admit callers.
    ///
    /// @param condition must not block
    public void admitsWhile(BooleanSupplier condition) {
        nodeHealth.admitsWhile(condition);
    }

    /// Whether this node is the only member. It then leads without help, and has all data.
    public boolean isOnlyMember() {
        KnownPeers knownPeers = book.knownPeers();
        return knownPeers
                        .committed()
                        .map(committed -> committed.members().all())
                        .equals(Optional.of(List.of(knownPeers.self().id())))
                // Peers that were just rebuilt know only the founders.
                && nodeHealth.node().stream()
                        .allMatch(open -> open.status().members().all().size() == 1);
    }

    /// Issues tickets for the other nodes of the plan while this node is alone, and returns the
    /// commands that start them. With a secret they need none.
    public List<String> invitePlanned() throws IOException {
        List<String> commands = new ArrayList<>();
        if (options.entrance() instanceof Entrance.Listed listed
                && listed.isSecure()
                && !hasSecret
                && isOnlyMember()
                // After a repair it may not know its members yet.
                && !memberDirectory.wasRepaired().get()
                && !ticketIssuer.isSuspended()) {
            for (Plan.Place place : listed.plan().beside(listed.name())) {
                commands.add(options.joinCommand()
                        .apply(ticketIssuer.issue(place.name(), Optional.of(place.address()), false)));
            }
        }
        return commands;
    }

    @Override
    public Map<String, PeerTraffic> traffic() {
        return connectedPeers.traffic();
    }

    @Override
    public NodeState here() {
        return nodeHealth.state();
    }

    @Override
    public CompletableFuture<ClusterStatus> status() {
        return dialers.greetAll()
                .thenCompose(
                        answers -> judge(answers.stream().map(PeerHello::state).toList()))
                .thenApply(connectedPeers::withLastEtcdUrls);
    }

    /// If too few voters answer but a leader does, a read shows whether that one has a majority.
    private CompletableFuture<ClusterStatus> judge(List<NodeState> answers) {
        ClusterStatus seen = ClusterHealth.of(book.knownPeers(), here(), answers, false);
        Optional<Node> open = nodeHealth.node();
        if (seen.getHealth() != ClusterStatus.Health.DOWN
                || open.isEmpty()
                || answers.stream().noneMatch(other -> other.getRole() == NodeState.Role.LEADER)) {
            return CompletableFuture.completedFuture(seen);
        }
        return open.get()
                .barrier()
                .handle((_, failure) -> failure == null)
                .completeOnTimeout(false, PeerDialers.ANSWER_MILLIS, TimeUnit.MILLISECONDS)
                .thenApplyAsync(
                        isConfirmed -> ClusterHealth.of(book.knownPeers(), here(), answers, isConfirmed), driver);
    }

    @Override
    public CompletableFuture<ClusterChanged> change(ClusterChange change) {
        CompletableFuture<ClusterChanged> changed = new CompletableFuture<>();
        driver.execute(() -> {
            try {
                if (book.knownPeers().isDismissed()) {
                    throw MembershipAdmin.refusal(book.knownPeers().self().name() + " is no member: ask another node");
                }
                changed.complete(change.hasAdd() ? invite(change.getAdd(), change.getAsLearner()) : reform(change));
            } catch (RuntimeException e) {
                changed.completeExceptionally(e);
            }
        });
        return changed;
    }

    @Override
    public CompletableFuture<List<NodeVacuum>> vacuum(long id) {
        return new ClusterVacuum(book, nodeHealth, connectedPeers, driver).askAll(id);
    }

    @Override
    public CompareReplicasResponse compareReplicas(long id) {
        return replicaCheck.poll(id);
    }

    @Override
    public CompletableFuture<RotateCaResponse> rotateCa(RotateCaRequest request) {
        return node.thenApplyAsync(
                open -> new RotationRound(open, book.knownPeers(), caKeeper, connectedPeers, driver).run(request),
                driver);
    }

    /// Returns the CA for the ports of `lbserver`; empty without TLS. It is internal.
    public Optional<CaSource> caSource() {
        return book.knownPeers().isSecure() ? Optional.of(caKeeper) : Optional.empty();
    }

    /// Returns what the health checks of `lbserver` need. It is internal.
    public HealthExchange healthExchange() {
        return nodeHealth;
    }

    /// A removal also withdraws the tickets that this node has issued for the name, even if it
    /// is refused.
    private ClusterChanged reform(ClusterChange change) {
        String name = change.getRemove();
        Optional<String> withdrawn = book.knownPeers().member(name).isEmpty() ? withdraw(name, "") : Optional.empty();
        if (withdrawn.isPresent()) {
            return ClusterChanged.newBuilder()
                    .setMessage(withdrawn.get())
                    .setLeader(here().getLeader())
                    .build();
        }
        ClusterChanged changed;
        try {
            changed = withKeyWarning(change, membershipAdmin.ask(change));
        } catch (RefusedException e) {
            throw withdrawDespite(e, name);
        } catch (NotLeadingException e) {
            throw e.perhapsDone() ? e : withdrawDespite(e, name);
        }
        return withdraw(name, changed.getMessage() + " But ")
                .map(told -> changed.toBuilder()
                        .setMessage(changed.getMessage() + " " + told)
                        .build())
                .orElse(changed);
    }

    private ClusterChanged withKeyWarning(ClusterChange change, ClusterChanged changed) {
        if (!change.hasRemove() || !book.knownPeers().isSecure()) {
            return changed;
        }
        String warning = caKeeper.ca().isRotating()
                ? " If its machine has the new cluster secret, it can get the new key too: wipe it, or finish lbclient cluster rotate-ca and begin again."
                : " Its machine has the key of the cluster's CA, and any cluster secret: wipe it, or replace both with lbclient cluster rotate-ca.";
        return changed.toBuilder().setMessage(changed.getMessage() + warning).build();
    }

    /// Withdraws the tickets of a member that stays, and returns what the caller is told.
    private RuntimeException withdrawDespite(RuntimeException refusal, String name) {
        String outcome = name + " has not been removed: " + refusal.getMessage() + ". ";
        return withdraw(name, outcome + "Also, ")
                .<RuntimeException>map(told -> MembershipAdmin.refusal(outcome + told))
                .orElse(refusal);
    }

    /// @param preface what a failure says first: what has become of the member
    private Optional<String> withdraw(String name, String preface) {
        try {
            return ticketIssuer.withdraw(name);
        } catch (IOException e) {
            throw MembershipAdmin.refusal(
                    preface + "the ticket of " + name + " cannot be withdrawn: " + e.getMessage());
        }
    }

    private ClusterChanged invite(String name, boolean staysLearner) {
        KnownPeers knownPeers = book.knownPeers();
        Optional<NodeId> namesake = knownPeers.member(name);
        if (namesake.filter(node -> node.equals(memberDirectory.id())
                        || connectedPeers.find(node).isPresent())
                .isPresent()) {
            throw MembershipAdmin.refusal(name + " is a member already, and answers");
        }
        boolean isFull = namesake.isEmpty()
                && knownPeers.committed().orElseThrow().members().voters().size() == Members.VOTERS_MAX;
        try {
            return ClusterChanged.newBuilder()
                    .setJoinCommand(
                            options.joinCommand().apply(ticketIssuer.issue(name, Optional.empty(), staysLearner)))
                    .setMessage(name + " is invited" + (staysLearner || isFull ? " as a learner" : "")
                            + (namesake.isPresent() ? ", and will replace the member of that name" : "")
                            + ". The ticket is good once, for " + TicketIssuer.LIFE.toHours() + " hours.")
                    .setLeader(here().getLeader())
                    .build();
        } catch (IllegalArgumentException | IOException e) {
            throw MembershipAdmin.refusal(String.valueOf(e.getMessage()));
        }
    }

    /// Prepares a planned stop: the node is no longer ready, and hands over if it leads. The future
    /// completes within seconds, when the member can be closed without harm to others.
    public CompletableFuture<Void> retire() {
        nodeHealth.stopping();
        return nodeHealth.node().map(Node::retire).orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /// Closes the node and all connections, and releases the directory.
    @Override
    public void close() throws IOException {
        isClosing = true;
        nodeHealth.stopping();
        nodeHealth.node().ifPresent(Node::close);
        dialers.close();
        driver.close();
        stewarding.join();
        nodeHealth.node().ifPresent(Node::close); // It may have been opened meanwhile.
        caKeeper.close();
        book.close();
        memberDirectory.close();
    }
}

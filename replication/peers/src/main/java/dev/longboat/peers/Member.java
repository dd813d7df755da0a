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

    private final MemberContext context;
    private final NodeHealth nodeHealth;
    private final PeerDialers dialers;
    private final TicketIssuer ticketIssuer;
    private final MemberTasks memberTasks;
    private final ReplicaCheck replicaCheck;
    private final CaKeeper caKeeper;
    private final CompletableFuture<Node> node = new CompletableFuture<>();
    private final CompletableFuture<Void> stewarding;
    private volatile Optional<Throwable> failure = Optional.empty();
    private volatile boolean isClosing;

    private Member(
            MemberDirectory directory,
            MemberOptions options,
            PeersDriver driver,
            PeerTransport transport,
            AddressBook book,
            Optional<SeedSource> seed) {
        ConnectedPeers peers = new ConnectedPeers(book);
        DuplicateGuard guard =
                new DuplicateGuard(directory.clock(), directory.randomness().nextLong() | 1);
        DuplicateShutdown shutdown = new DuplicateShutdown(directory.disk());
        this.ticketIssuer = new TicketIssuer(book, transport, directory.clock(), directory.randomness());
        this.nodeHealth = new NodeHealth(directory, book, peers, ticketIssuer, guard, options.version());
        this.context =
                new MemberContext(directory, options, driver, transport, book, peers, nodeHealth, guard, shutdown);
        Handshaker handshaker = new Handshaker(context, Seeding.isGiven(seed));
        ExitDetector exitDetector = new ExitDetector(context);
        this.dialers = new PeerDialers(address -> new PeerDialer(context, address, handshaker, exitDetector), driver);
        this.replicaCheck = new ReplicaCheck(context);
        this.caKeeper = new CaKeeper(context);
        nodeHealth.warnsOfCa(caKeeper::warnings);
        transport.onDistrust(handshaker::noteDistrust);
        transport.onRejection(nodeHealth::noteRejection);
        transport.serve(new Dispatcher(context, handshaker, ticketIssuer, replicaCheck, exitDetector, caKeeper));
        this.memberTasks = new MemberTasks(context, handshaker, dialers);
        ClusterJoin clusterJoin = new ClusterJoin(context, handshaker, new Seeding(context, seed));
        this.stewarding = CompletableFuture.runAsync(() -> run(handshaker, clusterJoin), driver);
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
    private void run(Handshaker handshaker, ClusterJoin clusterJoin) {
        StatusLog statusLog = new StatusLog(context.clock());
        try {
            handshaker.checkFormerAddress();
            do {
                context.duplicateShutdown().check();
                memberTasks.step();
                Optional<String> wait = clusterJoin.step();
                if (wait.isEmpty()) {
                    serve(openNode(), statusLog);
                    return;
                }
                nodeHealth.waits(wait.get());
                statusLog.note(wait.get());
            } while (context.driver().pause(ROUND_MILLIS));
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

    private Node openNode() throws IOException {
        memberTasks.step();
        MemberDirectory directory = context.directory();
        NodePorts ports = new NodePorts(directory.disk(), directory.clock(), directory.randomness(), context.peers());
        CommittedMembers known = context.knownPeers().committed().orElseThrow();
        Node opened = known.members().voters().equals(List.of(directory.id()))
                ? Node.open(known.cluster(), ports, context.options().node())
                : Node.openOrRepair(known.cluster(), ports, context.options().node());
        if (directory.wasRepaired().get()) {
            opened.noteFileRepaired();
        }
        nodeHealth.opened(opened);
        node.complete(opened);
        return opened;
    }

    private void serve(Node opened, StatusLog statusLog) throws EntranceException {
        LeaderTasks leaderTasks = new LeaderTasks(context);
        ScrubFollowUp scrubFollowUp = new ScrubFollowUp(replicaCheck);
        do {
            context.duplicateShutdown().check();
            try {
                memberTasks.step();
                leaderTasks.step(opened);
                if (scrubFollowUp.step(opened)) {
                    memberTasks.repairFiles(opened, caKeeper);
                }
                statusLog.note(nodeHealth.state());
            } catch (IOException e) {
                statusLog.note("What is known of the other nodes cannot be kept: " + e.getMessage());
            }
        } while (context.driver().pause(ROUND_MILLIS));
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
        return context.self().address();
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
        KnownPeers knownPeers = context.knownPeers();
        return knownPeers.memberIds().equals(List.of(knownPeers.self().id()))
                // Peers that were just rebuilt know only the founders.
                && nodeHealth.node().stream()
                        .allMatch(open -> open.status().members().all().size() == 1);
    }

    /// Issues tickets for the other nodes of the plan while this node is alone, and returns the
    /// commands that start them. With a secret they need none.
    public List<String> invitePlanned() throws IOException {
        List<String> commands = new ArrayList<>();
        if (context.options().entrance() instanceof Entrance.Listed listed
                && listed.isSecure()
                && context.transport().secret().isEmpty()
                && isOnlyMember()
                // After a repair it may not know its members yet.
                && !context.directory().wasRepaired().get()
                && !ticketIssuer.isSuspended()) {
            for (Plan.Place place : listed.plan().beside(listed.name())) {
                Entrance.Invited invited = ticketIssuer.issue(place.name(), Optional.of(place.address()), false);
                commands.add(context.options().joinCommand().apply(invited));
            }
        }
        return commands;
    }

    @Override
    public Map<String, PeerTraffic> traffic() {
        return context.peers().traffic();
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
                .thenApply(context.peers()::withLastEtcdUrls);
    }

    /// If too few voters answer but a leader does, a read shows whether that one has a majority.
    private CompletableFuture<ClusterStatus> judge(List<NodeState> answers) {
        ClusterStatus seen = ClusterHealth.of(context.knownPeers(), here(), answers, false);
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
                        isConfirmed -> ClusterHealth.of(context.knownPeers(), here(), answers, isConfirmed),
                        context.driver());
    }

    @Override
    public CompletableFuture<ClusterChanged> change(ClusterChange change) {
        CompletableFuture<ClusterChanged> changed = new CompletableFuture<>();
        context.driver().execute(() -> {
            try {
                if (context.knownPeers().isDismissed()) {
                    throw MembershipAdmin.refusal(context.self().name() + " is no member: ask another node");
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
        return new ClusterVacuum(context).askAll(id);
    }

    @Override
    public CompareReplicasResponse compareReplicas(long id) {
        return replicaCheck.poll(id);
    }

    @Override
    public CompletableFuture<RotateCaResponse> rotateCa(RotateCaRequest request) {
        return node.thenApplyAsync(open -> new RotationRound(context, open, caKeeper).run(request), context.driver());
    }

    /// Returns the CA for the ports of `lbserver`; empty without TLS. It is internal.
    public Optional<CaSource> caSource() {
        return context.knownPeers().isSecure() ? Optional.of(caKeeper) : Optional.empty();
    }

    /// Returns what the health checks of `lbserver` need. It is internal.
    public HealthExchange healthExchange() {
        return nodeHealth;
    }

    /// A removal also withdraws the tickets that this node has issued for the name, even if it
    /// is refused.
    private ClusterChanged reform(ClusterChange change) {
        String name = change.getRemove();
        Optional<String> withdrawn =
                context.knownPeers().member(name).isEmpty() ? withdraw(name, "") : Optional.empty();
        if (withdrawn.isPresent()) {
            return ClusterChanged.newBuilder()
                    .setMessage(withdrawn.get())
                    .setLeader(here().getLeader())
                    .build();
        }
        ClusterChanged changed;
        try {
            changed = withKeyWarning(change, new MembershipAdmin(context).ask(change));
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
        if (!change.hasRemove() || !context.knownPeers().isSecure()) {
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
        KnownPeers knownPeers = context.knownPeers();
        Optional<NodeId> namesake = knownPeers.member(name);
        boolean answers = namesake.isPresent()
                && (namesake.get().equals(context.directory().id())
                        || context.peers().find(namesake.get()).isPresent());
        MembershipAdmin.require(!answers, name + " is a member already, and answers");
        boolean isFull = namesake.isEmpty() && knownPeers.members().voters().size() == Members.VOTERS_MAX;
        try {
            Entrance.Invited invited = ticketIssuer.issue(name, Optional.empty(), staysLearner);
            return ClusterChanged.newBuilder()
                    .setJoinCommand(context.options().joinCommand().apply(invited))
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
        context.driver().close();
        stewarding.join();
        nodeHealth.node().ifPresent(Node::close); // It may have been opened meanwhile.
        caKeeper.close();
        context.book().close();
        context.directory().close();
    }
}

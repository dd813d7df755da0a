package dev.longboat.raft;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreFormatException;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.Randomness;
import dev.longboat.disk.TooManyFilesException;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreSeed;
import dev.longboat.engine.internal.core.ReplicaHost;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.optimistic.Transactor;
import dev.longboat.raft.internal.DamageReport;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// One of several nodes that hold the same store. No acknowledged change is lost while a majority
/// of the voters keep their disks, and the store works while a majority reach each other. Safe for
/// concurrent use.
///
/// ```java
/// NodeId id = Node.prepare(disk, randomness);    // on each machine
/// Cluster cluster = new Cluster(randomId, ids);  // the same for all of them
/// try (Node node = Node.open(cluster, ports, NodeOptions.of(StoreOptions.defaults()))) {
///     node.store().put("greeting", "hello");     // at any node
///     node.store().get("greeting");
/// }
/// ```
///
/// The store of every node takes every call. A read sees all that was acknowledged before it, and
/// changes are passed on to the leader. A call that no leader has helped within five seconds fails
/// with a [dev.longboat.api.NotLeadingException], which tells whether a change may have happened.
/// So does a change that no majority takes, within 15 seconds of its last progress.
///
/// The futures of this class complete on the store-journal thread. What depends on them must not
/// block.
@SuppressWarnings("exports") // Only the peers use it, and they know the inside of the engine.
public final class Node implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    private final MessageSender sender;
    private final NodeDirectory directory;
    private final NodeRunner runner;
    private final NodeContext context;
    private final ReplicaOpener opener;

    /// Whether it runs on a stand-in if damage keeps its store from opening.
    private final boolean outlivesItsStore;

    /// The features that the other members have announced since this node was opened.
    private final Map<NodeId, Features> announced = new ConcurrentHashMap<>();

    private final Inbox inbox = new Inbox();
    private final Transactor transactor = new Transactor();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile RaftReplica raftReplica;
    private volatile NodeStatus status;
    private volatile boolean isSetBack;
    private volatile boolean closing;
    private volatile int othersLeasesHeldMax = Integer.MAX_VALUE;
    private volatile Consumer<CompletableFuture<?>> writeObserver = _ -> {};

    /// Whether reads wait in the inbox without waking the thread. The answer that they must wait
    /// for anyway will wake it.
    private volatile boolean isAsking;

    /// The whole snapshot that has been neither taken nor discarded. Only store-journal uses it.
    private Optional<Disk> copy = Optional.empty();

    private Node(
            NodeDirectory directory,
            Cluster cluster,
            NodePorts ports,
            NodeOptions options,
            NodeRunner runner,
            boolean outlivesItsStore)
            throws IOException {
        this.sender = new MessageSender(cluster, directory.file().node(), ports);
        this.directory = directory;
        this.runner = runner;
        this.outlivesItsStore = outlivesItsStore;
        RepairHistory history = new RepairHistory(ports.disk(), ports.clock());
        this.context = new NodeContext(
                sender,
                options,
                directory,
                runner,
                new Hosting(),
                new SnapshotBackoff(sender),
                history,
                new AtomicBoolean());
        this.opener = new ReplicaOpener(context);
        this.raftReplica = opener.openOwnStore(outlivesItsStore);
        this.status = raftReplica.status();
        this.isSetBack = directory.isSetBack();
    }

    /// Returns the id of the node in a directory, which must not be open. An empty directory
    /// becomes a new node.
    public static NodeId prepare(Disk disk, Randomness randomness) throws IOException {
        return prepare(disk, () -> NodeId.draw(randomness));
    }

    /// Like [#prepare(Disk, Randomness)], but an empty directory becomes a [front][NodeId].
    public static NodeId prepareFront(Disk disk, Randomness randomness) throws IOException {
        return prepare(disk, () -> NodeId.drawFront(randomness));
    }

    private static NodeId prepare(Disk disk, Supplier<NodeId> newId) throws IOException {
        try (NodeDirectory directory = NodeDirectory.open(disk, newId)) {
            return directory.file().node();
        }
    }

    /// Whether a directory is that of a node. This changes nothing.
    public static boolean isAt(Disk disk) throws IOException {
        return disk.exists(NodeFile.NAME);
    }

    /// Returns the cluster of the node in a directory; empty if it has none. This changes nothing.
    public static Optional<Cluster> clusterAt(Disk disk) throws IOException {
        return isAt(disk) ? NodeFile.read(disk).cluster() : Optional.empty();
    }

    /// Gives a new id to the node in a directory, whose vote is unreadable or missing. It keeps its
    /// store, and is no member until a leader has added it.
    public static void renew(Disk disk, Cluster cluster, NodeId newId) throws IOException {
        NodeDirectory.renew(disk, cluster, newId);
    }

    /// Opens a node. One that is no founder waits until the leader adds it.
    ///
    /// @throws IOException when the directory is in use, damaged, or not that of a node of this
    ///     cluster
    /// @throws dev.longboat.api.StoreException when its store cannot be opened
    public static Node open(Cluster cluster, NodePorts ports, NodeOptions options) throws IOException {
        return start(cluster, ports, options, false);
    }

    /// Like [#open], but a store that is too damaged to open does not stop the node. It has an
    /// empty one and [is set back][#isSetBack] until it has fetched that of a leader. So this is of
    /// no use to the only voter.
    public static Node openOrRepair(Cluster cluster, NodePorts ports, NodeOptions options) throws IOException {
        return start(cluster, ports, options, true);
    }

    private static Node start(Cluster cluster, NodePorts ports, NodeOptions options, boolean outlivesItsStore)
            throws IOException {
        NodeDriver driver = new NodeDriver();
        Node node = open(cluster, ports, options, driver, outlivesItsStore);
        driver.start(node);
        return node;
    }

    static Node open(Cluster cluster, NodePorts ports, NodeOptions options, NodeRunner runner) throws IOException {
        return open(cluster, ports, options, runner, true);
    }

    private static Node open(
            Cluster cluster, NodePorts ports, NodeOptions options, NodeRunner runner, boolean outlivesItsStore)
            throws IOException {
        NodeDirectory directory = NodeDirectory.open(ports.disk(), () -> NodeId.draw(ports.randomness()));
        try {
            directory.join(cluster, ports.clock());
            return new Node(directory, cluster, ports, options, runner, outlivesItsStore);
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    public NodeId id() {
        return sender.self();
    }

    /// The id of its cluster.
    public UUID clusterId() {
        return sender.cluster().id();
    }

    /// The store as this node has it now. It belongs to the node, and must not be closed. When the
    /// node exchanges it for a snapshot, it is closed with its watches, and this method returns the
    /// new one.
    public Store store() {
        return raftReplica.store();
    }

    public NodeStatus status() {
        return status;
    }

    /// Whether a leader has shown that this node lacks entries which it had confirmed, as when its
    /// directory is an old copy, or damage may have cost it some. It then does not vote until it
    /// has copied the store anew.
    public boolean isSetBack() {
        return isSetBack;
    }

    /// What is damaged at this node, and what is being done. The type is internal, and may change.
    public DamageReport damage() {
        return raftReplica.repairs().report();
    }

    /// Whether this node answers reads and watches of keys at all.
    public boolean servesKeys() {
        return repairState().may(RepairState.Action.READ);
    }

    /// Whether this node has committed entries that a leader lacks.
    public boolean hasDiverged() {
        return repairState().has(RepairState.Fault.DIVERGED);
    }

    /// Whether the uncommitted entries can be read. For the store-journal thread.
    boolean hasWholeLog() {
        return raftReplica.hasWholeLog();
    }

    /// The last entry of the log. For the store-journal thread.
    EntryId lastEntry() {
        return raftReplica.last();
    }

    RepairState repairState() {
        return raftReplica.repairs().state();
    }

    /// Says whether this node's data differs from that of a majority. It then hands over if it
    /// leads, sends no snapshot, and refuses reads and watches of keys.
    public void noteDiffers(boolean isSo) {
        context.differs().set(isSo);
    }

    /// Counts the repair of a file that the node's owner keeps in its directory. This waits for the
    /// disk.
    public void noteFileRepaired() {
        context.history().addRepair(1, 0);
    }

    /// Takes a message that the [Network] has brought. One that is damaged, or meant for another
    /// node, is dropped. Never blocks.
    ///
    /// @param message must not be changed any more
    public void receive(byte[] message) {
        take(message, MessageCodec.decode(message));
    }

    /// Like [#receive(byte\[\])], for a network that knows the sender. A message in the name of
    /// another node is dropped.
    public void receive(NodeId from, byte[] message) {
        Optional<Envelope> envelope = MessageCodec.decode(message);
        take(message, envelope.filter(it -> it.from().equals(from)));
    }

    private void take(byte[] message, Optional<Envelope> envelope) {
        if (envelope.isPresent() && sender.isReceiver(envelope.get())) {
            call(new Call.Receive(envelope.get(), message.length));
        }
    }

    /// Lets a caller read without waiting for other nodes. The future completes with a revision of
    /// this node's store that has everything which was acknowledged before this call. If no leader
    /// has helped within five seconds, it fails with a [dev.longboat.api.NotLeadingException].
    public CompletableFuture<Long> barrier() {
        CompletableFuture<Long> passed = new CompletableFuture<>();
        call(new Call.Read(passed));
        return passed;
    }

    /// Says how many leases the other nodes have room for. While this node leads, it grants no
    /// more.
    public void noteOthersLeasesHeldMax(int count) {
        othersLeasesHeldMax = count;
    }

    /// Says which features another node has announced. While this node leads, it begins to use a
    /// feature that is not required only if this was said of every other member. To be called again
    /// now and then, because what is said of a node that is no member yet is forgotten.
    public void noteFeatures(NodeId other, Features features) {
        Members members = status.members();
        announced.put(other, features);
        announced.keySet().retainAll(members.all());
        raftReplica.repairs().hear(other);
    }

    /// The features that every member has announced to this node.
    public Features announcedByAll() {
        // A member that has not been heard has the features that are required.
        return sender.others(status.members().all()).stream()
                .map(member -> announced.getOrDefault(member, Features.REQUIRED))
                .reduce(Features.SUPPORTED, Features::intersection);
    }

    /// Says that the process of another node seems to have ended: all its connections are closed,
    /// and its port refuses. If a majority says so of the leader, they elect another one at once.
    ///
    /// @param inTouch the nodes whose connections have lasted meanwhile. Only they are told, so
    ///     that a failure of the whole network deposes nobody
    public void noteGone(NodeId other, Set<NodeId> inTouch) {
        call(new Call.Gone(other, Set.copyOf(inTouch)));
    }

    /// Why this node refuses all writes although it leads; empty if it does not.
    public Optional<String> writeRefusal() {
        return raftReplica.writeRefusal();
    }

    /// How long a sync takes here, if that is far longer than at a majority of the voters.
    public Optional<Duration> slowSync() {
        return Optional.of(Duration.ofMillis(raftReplica.slowSyncMillis())).filter(Duration::isPositive);
    }

    /// Sets the one observer that gets what [ReplicaHost#noteWrite] is told. A quorum needs it for
    /// its subscriptions; programs have no use for it.
    public void observeWrites(Consumer<CompletableFuture<?>> observer) {
        writeObserver = observer;
    }

    /// Returns what runs the transactions of all stores that this node has, one after the other. A
    /// quorum needs it; programs have no use for it.
    public Transactor transactor() {
        return transactor;
    }

    /// The features that the store uses. A node without one of them cannot hold it.
    public Features featuresInUse() {
        return raftReplica.featuresInUse();
    }

    /// Changes the members or the leader. Only the leader does this.
    public CompletableFuture<Reform.Outcome> reform(Reform reform) {
        CompletableFuture<Reform.Outcome> outcome = new CompletableFuture<>();
        call(new Call.Reconfigure(reform, outcome));
        return outcome;
    }

    /// Prepares the node for its end. It hands over if it leads, and never stands for election
    /// again. The future completes within three seconds, when closing the node fails no call at
    /// another one. Its own store goes on working.
    public CompletableFuture<Void> retire() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        call(new Call.Retire(done));
        return done;
    }

    /// Returns a future that completes when the present store has been closed for a snapshot, and
    /// [#store()] returns another one. To miss no exchange, ask for this before the store.
    public CompletableFuture<Void> exchanged() {
        return raftReplica.exchanged().copy();
    }

    private void call(Call call) {
        if (!inbox.offer(call)) {
            call.refuse();
        } else if (!(isAsking && call instanceof Call.Read)) {
            runner.wake();
        }
    }

    /// Returns a future that completes when the node has ended and released its directory. It fails
    /// with the cause if the node could not go on, as when its disk has failed or has no room for
    /// an entry.
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    /// Does what waits and what is due.
    ///
    /// @return how many milliseconds may pass before the next step; empty when the node has ended
    OptionalLong step() {
        Optional<Throwable> failure = Optional.empty();
        try {
            if (!closing) {
                long pause = work();
                isSetBack = directory.isSetBack();
                // The flag is written before the inbox is looked at, so a read that has woken
                // nobody is found here.
                isAsking = raftReplica.isAsking();
                return OptionalLong.of(isAsking || inbox.count() == 0 ? pause : 0);
            }
        } catch (IOException | RuntimeException | Error e) {
            failure = Optional.of(e);
        }
        try (NodeDirectory _ = directory;
                RaftReplica _ = raftReplica) {
            inbox.close();
        } catch (IOException | RuntimeException | Error e) {
            failure = failure.or(() -> Optional.of(e));
        }
        status = raftReplica.status();
        failure.ifPresentOrElse(ended::completeExceptionally, () -> ended.complete(null));
        return OptionalLong.empty();
    }

    private long work() throws IOException {
        if (raftReplica.isClosed()) {
            return tryExchange(System.Logger.Level.DEBUG);
        }
        long pause = raftReplica.step(inbox);
        status = raftReplica.status();
        copy = raftReplica.wholeCopy();
        return copy.isPresent() || raftReplica.repairs().wantsReopening()
                ? tryExchange(System.Logger.Level.WARNING)
                : pause;
    }

    /// Without free file handles no store can be opened. The node then refuses all calls, and tries
    /// again.
    ///
    /// @param level how loudly the log is told of that
    private long tryExchange(System.Logger.Level level) throws IOException {
        try {
            exchange();
            status = raftReplica.status();
            return 0;
        } catch (ResourceExhaustedException | TooManyFilesException e) {
            if (e instanceof ResourceExhaustedException lack
                    && lack.reason() != ResourceExhaustedException.Reason.TOO_MANY_FILES) {
                throw lack;
            }
            LOGGER.log(level, "the snapshot must wait until it can be opened: " + e.getMessage());
            inbox.refuseAll();
            return MessageSender.HEARTBEAT_MILLIS;
        }
    }

    /// Goes on with a snapshot of another node's store. If its log is at least as recent as this
    /// node's, it has every entry that may have been committed with this node's help. Otherwise it
    /// is discarded, as is one that cannot be opened, is from a term of which this node has not
    /// heard, lacks what a node that was set back owes, or has an entry that is not whole (RA22).
    private void exchange() throws IOException {
        RaftReplica old = raftReplica;
        EntryId own = old.last();
        old.close();
        directory.discardStandIn();
        Optional<RaftReplica> next = copy.isPresent() ? openSnapshot(copy.get(), own) : Optional.empty();
        copy = Optional.empty();
        if (next.isPresent()) {
            boolean wasSetBack = directory.isSetBack();
            boolean wasDamaged = directory.isMarked() || old.repairs().state().isUnsound();
            try {
                old.images().revoke();
                directory.switchToNext();
            } finally {
                raftReplica = next.get(); // Only now is its health the node's. A failure closes it.
            }
            raftReplica.repairs().keepBooks();
            if (wasDamaged) {
                context.history().addRepair(0, 1);
                LOGGER.log(System.Logger.Level.INFO, "a snapshot has replaced the damaged store");
            } else if (wasSetBack) {
                LOGGER.log(
                        System.Logger.Level.INFO,
                        "this node has fetched a snapshot, and has recovered from its rollback");
            }
        } else {
            directory.discardNext();
            raftReplica = opener.openOwnStore(outlivesItsStore);
        }
        old.exchanged().complete(null);
    }

    /// @return empty when the snapshot is of no use
    private Optional<RaftReplica> openSnapshot(Disk disk, EntryId own) throws IOException {
        RaftReplica next;
        try {
            StoreSeed.adoptStoreId(disk);
            next = opener.openRaftReplica(disk);
        } catch (DiskFullException _) {
            context.snapshotBackoff().putOff();
            return Optional.empty();
        } catch (CorruptionException
                | StoreFormatException
                | DamagedFileException
                | ForeignFormatException
                | NoSuchFileException e) {
            LOGGER.log(System.Logger.Level.WARNING, "a snapshot is damaged, and is fetched again: " + e.getMessage());
            context.history().addSpoiltSnapshot();
            return Optional.empty();
        } catch (ResourceExhaustedException e) {
            if (e.reason() != ResourceExhaustedException.Reason.DISK_FULL) {
                throw e;
            }
            context.snapshotBackoff().putOff();
            return Optional.empty();
        }
        if (next.last().isBefore(own)
                || !directory.isRepaidBy(next.last())
                || !raftReplica.repairs().isSatisfiedBy(next.last())
                || next.last().term() > directory.file().term()
                || !next.hasWholeLog()) {
            next.close();
            return Optional.empty();
        }
        return Optional.of(next);
    }

    /// Ends the node, and waits for this unless it is called on the store-journal thread. Changes
    /// that wait are refused, and the outcome of those under way is unknown. So call [#retire()]
    /// first.
    @Override
    public void close() {
        closing = true;
        runner.wake();
        if (!runner.isRunningHere()) {
            runner.await(ended);
        }
    }

    /// The node as its store sees it. Safe for concurrent use.
    private final class Hosting implements ReplicaHost {
        @Override
        public void wake() {
            runner.wake();
        }

        @Override
        public CompletableFuture<?> barrier() {
            return Node.this.barrier();
        }

        @Override
        public void heartbeat() {
            raftReplica.heartbeat();
        }

        @Override
        public int othersLeasesHeldMax() {
            return othersLeasesHeldMax;
        }

        @Override
        public Features announcedByAll() {
            return Node.this.announcedByAll();
        }

        @Override
        public void noteWrite(CompletableFuture<?> done) {
            writeObserver.accept(done);
        }

        @Override
        public void beforeDamagedEndIsCut(String description) throws IOException {
            opener.mark(description);
        }

        @Override
        public Transactor transactor() {
            return transactor;
        }

        @Override
        public boolean isRunningHere() {
            return runner.isRunningHere();
        }

        @Override
        public void runApart(Runnable work) {
            runner.runApart(work);
        }

        @Override
        public void await(CompletableFuture<?> future) {
            runner.await(future);
        }
    }
}

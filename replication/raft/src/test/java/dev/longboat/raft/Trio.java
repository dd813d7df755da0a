package dev.longboat.raft;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Three nodes in one thread, for tests that tell a story of their own. Nothing goes wrong unless
/// the test sees to it, and no node may end. Confined to the test's thread.
final class Trio implements NodeRunner, AutoCloseable {
    private static final int MILLIS_MAX = 60_000;
    private static final int STEP_MILLIS = 10;

    private final SimClock clock;
    private final Map<NodeId, Long> wallAheadMillis = new TreeMap<>();
    private final Map<NodeId, SimDisk> disks = new TreeMap<>();
    private final Map<NodeId, Node> nodes = new TreeMap<>();
    private final Set<NodeId> cut = new HashSet<>();
    private final Queue<Runnable> apart = new ArrayDeque<>();
    private final Randomness randomness;
    private final NodeOptions options;
    private final Cluster cluster;
    private Predicate<Envelope> isLost = _ -> false;
    private Runnable meanwhile = () -> {};
    private boolean isInStep;
    private long clockReadings;

    static {
        WarningProbe.reportIfAsked();
    }

    /// Founds a cluster, and waits for its leader.
    Trio(NodeOptions options) throws IOException {
        this.options = options;
        this.clock = new SimClock();
        this.randomness = new SimRandomness(3);
        for (int i = 0; i < 3; i++) {
            SimDisk disk = new SimDisk();
            disks.put(Node.prepare(disk, randomness), disk);
        }
        cluster = new Cluster(new UUID(3, 0), List.copyOf(disks.keySet()));
        for (NodeId id : disks.keySet()) {
            open(id);
        }
        runUntil(() -> nodes.keySet().stream().anyMatch(this::leads));
    }

    /// Founds a cluster of one node, which may have a seed, and waits until it leads.
    Trio(NodeOptions options, SimDisk founder) throws IOException {
        this(options, founder, new SimClock());
    }

    Trio(NodeOptions options, SimDisk founder, SimClock clock) throws IOException {
        this.clock = clock;
        this.randomness = new SimRandomness(3 + clock.monotonicNanos()); // A later cluster draws other ids.
        this.options = options;
        NodeId id = Node.prepare(founder, randomness);
        disks.put(id, founder);
        cluster = new Cluster(new UUID(1, 0), List.of(id));
        open(id);
        runUntil(() -> leads(id));
    }

    private void open(NodeId id) throws IOException {
        NodePorts ports =
                new NodePorts(disk(id), new Counted(id), randomness, (to, envelope) -> carry(id, to, envelope));
        nodes.put(id, Node.open(cluster, ports, options, this));
    }

    /// The clock, as the nodes read it.
    private final class Counted implements Clock {
        private final NodeId id;

        Counted(NodeId id) {
            this.id = id;
        }

        @Override
        public long wallMillis() {
            return clock.wallMillis() + wallAheadMillis.getOrDefault(id, 0L);
        }

        @Override
        public long monotonicNanos() {
            clockReadings++;
            return clock.monotonicNanos();
        }
    }

    /// How often the nodes have read the monotonic clock. It stands for work, which takes no time
    /// here.
    long clockReadings() {
        return clockReadings;
    }

    /// Closes a node, and opens it again.
    void restart(NodeId id) throws IOException {
        isInStep = true;
        node(id).close();
        node(id).step();
        isInStep = false;
        open(id);
    }

    /// Stops all nodes, and opens them again after a while. No time passes after that.
    void restartAll(Duration pause) throws IOException {
        close();
        isInStep = false;
        clock.advance(pause);
        for (NodeId id : all()) {
            open(id);
        }
    }

    /// Lets all nodes tell each other that they have this release's features.
    void announceFeatures() {
        nodes.values().forEach(hearer -> all().forEach(speaker -> hearer.noteFeatures(speaker, Features.SUPPORTED)));
    }

    /// Sets the wall clock of one node ahead of the others, or behind them.
    void skewWall(NodeId id, Duration ahead) {
        wallAheadMillis.put(id, ahead.toMillis());
    }

    /// Closes a node, and opens it under a new id, which it returns.
    NodeId renew(NodeId id) throws IOException {
        isInStep = true;
        node(id).close();
        node(id).step();
        isInStep = false;
        NodeId next = NodeId.draw(randomness);
        disks.put(next, disk(id));
        nodes.remove(id);
        cut.add(id);
        Node.renew(disk(next), cluster, next);
        open(next);
        return next;
    }

    List<NodeId> all() {
        return List.copyOf(nodes.keySet());
    }

    /// Closes a node, and opens it again from another disk.
    void restore(NodeId id, SimDisk snapshot) throws IOException {
        disks.put(id, snapshot);
        restart(id);
    }

    /// Adds a fourth node without a vote, and waits until it has caught up.
    NodeId addLearner(boolean isFront) throws IOException {
        SimDisk disk = new SimDisk();
        NodeId id = isFront ? Node.prepareFront(disk, randomness) : Node.prepare(disk, randomness);
        disks.put(id, disk);
        open(id);
        await(node(leader()).reform(new Reform.Add(id)));
        catchUp(id, leader());
        return id;
    }

    private void carry(NodeId from, NodeId to, byte[] envelope) {
        if (!cut.contains(from)
                && !cut.contains(to)
                && !isLost.test(MessageCodec.decode(envelope).orElseThrow())) {
            node(to).receive(envelope);
        }
    }

    Node node(NodeId id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    Store store(NodeId id) {
        return node(id).store();
    }

    SimDisk disk(NodeId id) {
        return Objects.requireNonNull(disks.get(id));
    }

    boolean leads(NodeId id) {
        return node(id).status().role() == NodeStatus.Role.LEADING;
    }

    NodeId leader() {
        return nodes.keySet().stream().filter(this::leads).findFirst().orElseThrow();
    }

    List<NodeId> followers() {
        return nodes.keySet().stream().filter(id -> !leads(id)).toList();
    }

    /// Cuts these nodes off, and connects the others.
    void cutOnly(NodeId... ids) {
        cut.clear();
        cut.addAll(List.of(ids));
    }

    /// Loses these messages from now on.
    void lose(Predicate<Envelope> envelopes) {
        isLost = envelopes;
    }

    /// Hands a message to its receiver, as when one that seemed lost arrives late.
    void deliver(Envelope envelope) {
        node(envelope.to()).receive(MessageCodec.encode(envelope));
    }

    /// Begins a put at a node, and lets no time pass.
    CompletableFuture<Commit> putAsync(NodeId at, String key, String value) {
        NewValue bytes = NewValue.of(value.getBytes(StandardCharsets.UTF_8));
        return store(at).commitAsync(Transaction.of(new Operation.Put(Key.of(key), bytes)));
    }

    /// Reads the value of a key at a node.
    Optional<String> text(NodeId at, String key) {
        return store(at).get(key).map(found -> found.value().text());
    }

    /// Makes work that needs a thread of its own, such as a revert, last until this has been done.
    void duringLongWork(Runnable action) {
        meanwhile = action;
    }

    /// Lets time pass until a node has applied what another one has now.
    void catchUp(NodeId id, NodeId ahead) {
        long index = node(ahead).status().appliedIndex();
        runUntil(() -> node(id).status().appliedIndex() >= index);
    }

    void pass(Duration time) {
        long end = clock.monotonicNanos() + time.toNanos();
        runUntil(() -> clock.monotonicNanos() >= end);
    }

    void runUntil(BooleanSupplier isSo) {
        for (int millis = 0; !isSo.getAsBoolean(); millis += STEP_MILLIS) {
            if (millis > MILLIS_MAX) {
                throw new AssertionError("waited in vain");
            }
            clock.advance(Duration.ofMillis(STEP_MILLIS));
            nodes.values().forEach(this::step);
            Optional.ofNullable(apart.poll()).ifPresent(Runnable::run);
        }
    }

    /// Lets time pass for the others, from within a step of a node.
    void keepBusy(NodeId busy, Duration time) {
        boolean wasInStep = isInStep;
        clock.advance(time);
        nodes.values().stream().filter(node -> !node.id().equals(busy)).forEach(this::step);
        isInStep = wasInStep;
    }

    /// Lets time pass in which no node does anything, from within a step.
    void stall(Duration time) {
        clock.advance(time);
    }

    /// Sets the wall clocks of all nodes ahead or back.
    void stepWall(Duration time) {
        clock.stepWall(time);
    }

    long millis() {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
    }

    /// Lets the nodes take steps while the clock stands still.
    void stepWithoutTime(int rounds) {
        for (int i = 0; i < rounds; i++) {
            nodes.values().forEach(this::step);
        }
    }

    private void step(Node node) {
        isInStep = true;
        boolean hasEnded = node.step().isEmpty();
        isInStep = false;
        if (hasEnded) {
            throw new AssertionError(node.id() + " has ended", node.ended().exceptionNow());
        }
    }

    @Override
    public boolean hasThreads() {
        return false;
    }

    @Override
    public void wake() {}

    @Override
    public boolean isRunningHere() {
        return isInStep;
    }

    @Override
    public void runApart(Runnable work) {
        apart.add(() -> {
            meanwhile.run();
            work.run();
        });
    }

    @Override
    public void await(CompletableFuture<?> future) {
        runUntil(future::isDone);
    }

    @Override
    public void close() {
        isInStep = true;
        for (Node node : nodes.values()) {
            node.close();
            node.step();
        }
    }
}

package dev.longboat.bench.cluster;

import dev.longboat.bench.checking.Findings;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Cluster;
import dev.longboat.rig.FaultyProxy;
import dev.longboat.rig.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The clients of a cluster at work. Confined to the laboratory's thread; each call has a virtual
/// thread of its own.
///
/// Two clients know all nodes, one reaches them through a [FaultyProxy] each, and one more watches.
/// Each node also has a client that knows no
/// other, so followers must forward, and a leader that has been cut off is still asked. Calls begin
/// at a fixed rate, whether or not earlier ones have been answered: a client that waited would not
/// ask an old leader at the moment when its answer would be stale.
final class ClusterLoad implements AutoCloseable {
    /// How long it may take until clients are served, when a majority of the nodes is well.
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private static final Duration POLL = Duration.ofMillis(10);
    private static final ClientOptions OPTIONS = ClientOptions.DEFAULTS
            .idleDeadline(Duration.ofSeconds(10))
            .retryDelays(Duration.ofMillis(50), Duration.ofMillis(500));
    private static final List<String> ROAMING = List.of("client 1 of all nodes", "client 2 of all nodes");
    private static final String WATCHER = "the watch";
    private static final int PROXY_FAULT_ODDS = 8;
    private static final int CALLS_UNDER_WAY_MAX = 250;

    /// The client whose writes are delayed and duplicated on their way.
    static final String PROXIED = "the client behind faulty proxies";

    /// A client, with a permit for each call that it may still begin.
    private record Lane(ClusterClient caller, Semaphore room) {}

    private final Cluster cluster;
    private final Findings findings;
    private final CallHistory history;
    private final SplittableRandom random;
    private final List<Lane> lanes = new ArrayList<>();
    private final List<FaultyProxy> proxies = new ArrayList<>();
    private final Set<Thread> underWay = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor();
    private final VersionLog watched = new VersionLog();
    private final Thread watcher;
    private volatile long lastRevision = Long.MAX_VALUE;

    /// Starts the clients.
    ///
    /// @param perSecond how many calls all of them together begin in a second
    @SuppressWarnings("FutureReturnValueIgnored") // If calls no longer begin, every wait for one fails.
    ClusterLoad(Cluster cluster, int perSecond, long seed, Findings findings) throws IOException {
        this.cluster = cluster;
        this.findings = findings;
        this.history = new CallHistory(findings.tally());
        this.random = new SplittableRandom(seed);
        ROAMING.forEach(name -> connect(name, cluster.endpoints()));
        cluster.nodes().forEach(node -> connect(clientOf(node), node.endpoint()));
        for (Node node : cluster.nodes()) {
            proxies.add(new FaultyProxy(node.endpoint(), PROXY_FAULT_ODDS, random.nextLong()));
        }
        connect(PROXIED, proxies.stream().map(FaultyProxy::endpoint).collect(Collectors.joining(",")));
        this.watcher = Thread.ofVirtual().start(this::watch);
        long gapNanos = TimeUnit.SECONDS.toNanos(lanes.size()) / perSecond;
        for (Lane lane : lanes) {
            pace.scheduleWithFixedDelay(() -> begin(lane), random.nextLong(gapNanos), gapNanos, TimeUnit.NANOSECONDS);
        }
    }

    /// Returns the name of the client that knows only this node.
    static String clientOf(Node node) {
        return "the client of " + node;
    }

    /// Returns whether a client knows all nodes.
    static boolean isRoaming(String client) {
        return ROAMING.contains(client);
    }

    private void connect(String name, String endpoints) {
        ClusterClient caller =
                new ClusterClient(name, LongboatClient.connect(endpoints, OPTIONS), history, findings.tally());
        lanes.add(new Lane(caller, new Semaphore(CALLS_UNDER_WAY_MAX)));
    }

    private void begin(Lane lane) {
        if (lane.room().tryAcquire()) {
            SplittableRandom own = random.split();
            Thread call = Thread.ofVirtual().unstarted(() -> act(lane, own));
            underWay.add(call);
            call.start();
        }
    }

    private void act(Lane lane, SplittableRandom own) {
        try {
            lane.caller().act(own);
        } catch (RuntimeException e) {
            history.failed(lane.caller().name(), e);
        } finally {
            underWay.remove(Thread.currentThread());
            lane.room().release();
        }
    }

    private void watch() {
        try (LongboatClient client = LongboatClient.connect(cluster.endpoints(), OPTIONS)) {
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    watched.follow(client, () -> lastRevision);
                    return;
                } catch (LongboatException e) {
                    history.failed(WATCHER, e);
                    LockSupport.parkNanos(OPTIONS.retryDelayMax().toNanos());
                }
            }
        }
    }

    /// Waits until a write that one of some clients begins from now on is acknowledged.
    ///
    /// @return when that was, by [System#nanoTime]
    /// @throws IOException when it takes too long
    long awaitWrite(Predicate<String> clients) throws IOException, InterruptedException {
        return awaitWrite(history.mark(), clients, "no write is acknowledged");
    }

    /// Waits until each client has had a write acknowledged that it begins from now on.
    void awaitAllServed() throws IOException, InterruptedException {
        CallHistory.Mark now = history.mark();
        for (Lane lane : lanes) {
            String name = lane.caller().name();
            awaitWrite(now, name::equals, name + " is not served");
        }
    }

    private long awaitWrite(CallHistory.Mark after, Predicate<String> clients, String otherwise)
            throws IOException, InterruptedException {
        while (System.nanoTime() - after.nanos() < PATIENCE.toNanos()) {
            Optional<Call> first = history.firstAcknowledged(after, clients);
            if (first.isPresent()) {
                return first.get().span().ended();
            }
            Thread.sleep(POLL);
        }
        List<CallHistory.Failure> failures = history.takeFailures();
        throw new IOException(otherwise + " for " + PATIENCE.toSeconds() + " s; the last errors: "
                + failures.reversed().stream().limit(lanes.size()).toList());
    }

    /// Waits for the calls that are under way now.
    ///
    /// @return the errors that clients have got since this was last called
    List<CallHistory.Failure> drain() throws IOException, InterruptedException {
        for (Thread call : List.copyOf(underWay)) {
            if (!call.join(PATIENCE)) {
                throw new IOException("a call outlasts its deadline: " + List.of(call.getStackTrace()));
            }
        }
        return history.takeFailures();
    }

    /// Ends the work. Then compares what each node holds with what the others hold, with what the
    /// watch has reported, and with what the clients were told.
    ///
    /// @throws IOException when the cluster does not serve, so that nothing can be decided
    void checker() throws IOException, InterruptedException {
        pace.close();
        drain();
        try {
            VersionLog held = compareNodes(endWatch());
            held.expectSame(watched, WATCHER, findings.tally());
            List<Call> calls = history.calls();
            findings.count(
                    "writes that a proxy cut, delayed or duplicated",
                    proxies.stream().mapToLong(FaultyProxy::faults).sum());
            findings.count("changes that the watch reported", watched.versions().size());
            findings.count(
                    "reads checked",
                    calls.stream().filter(Call.Read.class::isInstance).count());
            findings.count(
                    "histories decided, one for each key",
                    HistoryChecker.check(calls, held.versions(), findings.tally()));
        } catch (LongboatException e) {
            throw new IOException("what a node holds cannot be read: " + e.getMessage(), e);
        }
    }

    /// Makes a last write, and waits until the watch has reported it.
    ///
    /// @return its revision
    private long endWatch() throws IOException, InterruptedException {
        Answer answer = lanes.getFirst().caller().put(VersionLog.PREFIX + "end");
        if (!(answer instanceof Answer.Done done)) {
            throw new IOException("the last write is answered with " + answer);
        }
        lastRevision = done.revision();
        if (!watcher.join(PATIENCE)) {
            throw new IOException("the watch does not come to revision " + done.revision());
        }
        return done.revision();
    }

    /// Checks that all nodes hold the same up to a revision, and returns what the first holds.
    private VersionLog compareNodes(long revision) {
        List<VersionLog> held = new ArrayList<>();
        for (Node node : cluster.nodes()) {
            try (LongboatClient client = LongboatClient.connect(node.endpoint())) {
                held.add(VersionLog.of(client, revision));
                held.getFirst().expectSame(held.getLast(), node.toString(), findings.tally());
                findings.tally()
                        .compared(
                                held.getLast().isShownBy(client, revision),
                                () -> "a range at " + node + " does not show the newest versions");
            }
        }
        return held.getFirst();
    }

    @Override
    public void close() {
        pace.shutdownNow();
        watcher.interrupt();
        lanes.forEach(lane -> lane.caller().client().close());
        proxies.forEach(FaultyProxy::close);
    }
}

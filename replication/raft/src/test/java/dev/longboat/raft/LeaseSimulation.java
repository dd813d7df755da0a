package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Lifetime;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.Transaction;
import dev.longboat.backup.internal.BackupDirectory;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The life of a store whose keys have times to live and leases: first alone, and after a restore
/// as a cluster. It is stopped, killed and restored, its leaders change, and its wall clocks jump.
/// After each event, all keys are compared with what the true time allows. Confined to one thread.
final class LeaseSimulation implements AutoCloseable {
    private static final NodeOptions OPTIONS = NodeOptions.of(StoreOptions.tiny());
    private static final int EVENTS = 60;
    private static final long NEVER = Long.MAX_VALUE / 2;

    /// More than an entry takes from the leader to the others.
    private static final long TRAVEL_MILLIS = 100;

    /// The most that a start adds to a granted lease beyond its time to live.
    private static final long GRACE_MILLIS = 5000;

    /// When a key may end at the earliest and must have ended at the latest, in the true time.
    ///
    /// @param ttl 0 for a key without an end
    /// @param isGranted whether its lease was asked for, so that stops do not count
    private record Span(long revision, long ttl, boolean isGranted, long earliest, long latest) {
        Span moved(long earlier, long later) {
            return ttl == 0 ? this : new Span(revision, ttl, isGranted, earliest - earlier, latest + later);
        }
    }

    /// @param covered the version below the newest one, if that is known
    private record State(Span newest, @Nullable Span covered) {}

    private record Backup(SimDisk disk, Map<String, State> keys, long millis, long wallAheadMillis) {}

    private final Samples samples;
    private final SimClock clock = new SimClock();
    private final Map<String, State> keys = new TreeMap<>();
    private final List<String> story = new ArrayList<>();
    private SimDisk disk = new SimDisk();
    private @Nullable Store single;
    private @Nullable Trio trio;
    private @Nullable Backup backup;

    /// Whether a clock has jumped since the store last stored the time.
    private boolean hasJumped;

    LeaseSimulation(long seed) {
        this.samples = new Samples(seed);
        this.single = Store.open(ports(disk), StoreOptions.tiny());
    }

    private StorePorts ports(SimDisk on) {
        return new StorePorts(on, clock, new SimRandomness(samples.below(1 << 30)), false);
    }

    void run() throws IOException {
        for (int i = 0; i < EVENTS; i++) {
            String key = "k" + samples.below(5);
            int event = samples.below(20);
            story.add(now() + " ms: event " + event + " with " + key);
            switch (event) {
                case 0, 1, 2, 3 -> put(key, ttl(), false);
                case 4 -> put(key, 0, false);
                case 5 -> put(key, ttl(), true);
                case 6, 7 -> renew(key);
                case 8, 9 -> erase(key);
                case 10, 11 -> pass(samples.oneOf(300, 2000, 7000));
                case 12 -> jump();
                case 13, 14 -> stop(samples.oneOf(50, 2500, 13_000, 86_400_000));
                case 15, 16 -> changeLeader();
                case 17 -> putMany();
                case 18 -> backUp();
                default -> restore();
            }
            check();
        }
    }

    private long now() {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
    }

    private long ttl() {
        return samples.oneOf(1500L, 6000L, 15_000L, 40_000L, 2 * 86_400_000L);
    }

    /// Returns the single store, or that of any node.
    private Store store() {
        return trio == null
                ? Objects.requireNonNull(single)
                : trio.store(trio.all().get(samples.below(trio.all().size())));
    }

    private void put(String key, long ttl, boolean isGranted) {
        Store store = store();
        long begun = now();
        Operation.Put put = Operation.put(key, "");
        long lease = store.core().drawLease();
        long revision = store.commit(
                        isGranted
                                ? Transaction.of(new Operation.Grant(lease, ttl), put.living(Lifetime.ofLease(lease)))
                                : Transaction.of(put.living(new Lifetime(0, ttl))))
                .revision();
        State before = keys.get(key);
        // A key that may have ended before the put has a delete below its new version.
        Span covered = before != null && before.newest().earliest() > now() ? before.newest() : null;
        keys.put(key, new State(span(revision, ttl, isGranted, begun), covered));
    }

    private Span span(long revision, long ttl, boolean isGranted, long begun) {
        return ttl == 0
                ? new Span(revision, 0, false, NEVER, NEVER)
                : new Span(revision, ttl, isGranted, begun + ttl, now() + ttl);
    }

    /// Puts more keys than the store revokes at once.
    private void putMany() {
        if (!samples.oneIn(4)) {
            return;
        }
        for (int first = 0; first < 300; first += 20) {
            List<Operation.Put> puts = new ArrayList<>();
            for (int i = first; i < first + 20; i++) {
                puts.add(Operation.put("many/" + i, "").living(new Lifetime(0, 2000)));
            }
            long begun = now();
            store().putAll(puts);
            puts.forEach(put -> keys.put(put.key().text(), new State(span(0, 2000, false, begun), null)));
        }
    }

    private void renew(String key) {
        State state = keys.get(key);
        long begun = now();
        boolean isRenewed = store().renew(key).isPresent();
        if (state != null && isRenewed) {
            Span old = state.newest();
            require(begun < old.latest() + TRAVEL_MILLIS, key + " was renewed after its end");
            keys.put(key, new State(span(old.revision(), old.ttl(), old.isGranted(), begun), state.covered()));
        } else if (state != null) {
            require(state.newest().ttl() == 0 || state.newest().earliest() <= now(), key + " was not renewed");
        }
    }

    /// Erases the newest version. The one below it lives only as long as it would have.
    private void erase(String key) {
        State state = keys.get(key);
        if (state != null && state.covered() != null && state.newest().earliest() > now() + 10 * TRAVEL_MILLIS) {
            store().commit(Transaction.of(
                    new Operation.Erase(Key.of(key), state.newest().revision())));
            keys.put(key, new State(state.covered(), null));
        }
    }

    private void pass(long millis) {
        if (trio != null) {
            trio.pass(Duration.ofMillis(millis));
            return;
        }
        var lessor = store().core().parts().lessor();
        for (long left = TimeUnit.MILLISECONDS.toNanos(millis);
                left > 0 || lessor.untilNextNanos().orElse(1) == 0; ) {
            long nanos = Math.min(left, lessor.untilNextNanos().orElse(left));
            clock.advance(Duration.ofNanos(nanos));
            left -= nanos;
            var _ = lessor.step();
        }
    }

    private void jump() {
        Duration by = Duration.ofSeconds(samples.oneOf(-1, 1) * samples.oneOf(3L, 3600L, 90 * 86_400L));
        if (trio != null && samples.oneIn(2)) {
            trio.skewWall(trio.all().get(samples.below(trio.all().size())), by);
        } else {
            clock.stepWall(by);
        }
        hasJumped = true;
    }

    /// Only the wall clock can measure a stop. So all clocks agree before it, and the store has
    /// stored their time, as it does with such a put and else within a minute.
    private void settleClocks() {
        if (hasJumped) {
            if (trio != null) {
                Trio all = trio;
                all.all().forEach(node -> all.skewWall(node, Duration.ZERO));
            }
            put("clock", 1500, false);
            pass(TRAVEL_MILLIS);
            hasJumped = false;
        }
    }

    private void stop(long millis) throws IOException {
        settleClocks();
        long begun = now();
        if (trio != null) {
            trio.restartAll(Duration.ofMillis(millis));
        } else {
            SimDisk killed = disk.crash(CrashChoice.dropAll());
            store().close();
            disk = samples.oneIn(2) ? killed : disk;
            clock.advance(Duration.ofMillis(millis));
            single = Store.open(ports(disk), StoreOptions.tiny());
            single.core().parts().lessor().endOverdue(); // A store with threads does this itself.
        }
        started(now() - begun);
        if (trio != null) {
            settle(trio);
        }
    }

    /// Reads the keys as soon as a store answers, and lets granted leases begin anew.
    private void started(long stoppedMillis) {
        change(span -> span.isGranted()
                ? new Span(span.revision(), span.ttl(), true, span.earliest() + stoppedMillis, NEVER)
                : span.moved(0, trio == null ? 0 : TRAVEL_MILLIS));
        check();
        change(span -> span.isGranted()
                ? new Span(span.revision(), span.ttl(), true, span.earliest(), now() + span.ttl() + GRACE_MILLIS)
                : span);
    }

    private void change(UnaryOperator<Span> how) {
        keys.replaceAll((_, state) ->
                new State(how.apply(state.newest()), state.covered() == null ? null : how.apply(state.covered())));
    }

    private void changeLeader() throws IOException {
        Trio cluster = trio;
        if (cluster == null || cluster.followers().isEmpty()) {
            return;
        }
        NodeId old = cluster.leader();
        NodeId next = cluster.followers().get(samples.below(2));
        if (samples.oneIn(3)) { // It starts with its own clock, and then learns the leader's time.
            cluster.restart(next);
            cluster.announceFeatures();
            cluster.await(cluster.store(next).barrier());
            put("clock", 1500, false);
            change(span -> span.moved(3 * TRAVEL_MILLIS, 0));
            pass(1000);
        }
        if (samples.oneIn(2)) {
            cluster.await(cluster.node(old).reform(new Reform.HandOver(next)));
        } else {
            cluster.cutOnly(old);
            cluster.runUntil(() -> cluster.all().stream().anyMatch(node -> !node.equals(old) && cluster.leads(node)));
            cluster.cutOnly();
        }
        cluster.runUntil(() -> cluster.followers().size() == 2);
        started(0);
        settle(cluster);
    }

    /// Lets all nodes catch up, so that they know each other as members and need no snapshot.
    private static void settle(Trio cluster) {
        NodeId leader = cluster.leader();
        cluster.all().forEach(node -> cluster.catchUp(node, leader));
        cluster.announceFeatures();
    }

    private void backUp() throws IOException {
        settleClocks();
        SimDisk files = new SimDisk();
        Store source = trio == null ? store() : trio.store(trio.leader());
        try (BackupDirectory directory = BackupDirectory.open(files, clock);
                BackupSource image = new BackupSource(source.core().image(), directory.held())) {
            directory.acceptAll(image);
        }
        backup = new Backup(files, new TreeMap<>(keys), now(), clock.wallMillis() - now());
    }

    /// Founds a cluster from the last backup, on machines whose clocks agree with its clock.
    private void restore() throws IOException {
        Backup from = backup;
        if (from == null) {
            return;
        }
        close();
        clock.advance(Duration.ofMillis(samples.oneOf(0, 4000, 3_600_000)));
        clock.setWallMillis(now() + from.wallAheadMillis());
        hasJumped = false;
        keys.clear();
        keys.putAll(from.keys());
        SimDisk founder = new SimDisk();
        ClusterSeed.make(from.disk(), ports(founder), _ -> {});
        long stopped = now() - from.millis();
        Trio cluster = new Trio(OPTIONS, founder, clock);
        trio = cluster;
        started(stopped);
        for (int i = samples.oneIn(4) ? 0 : 2; i > 0; i--) {
            NodeId node = cluster.addLearner(false);
            cluster.announceFeatures();
            cluster.pass(Duration.ofSeconds(1));
            cluster.await(cluster.node(cluster.leader()).reform(new Reform.Promote(node)));
        }
        pass(TRAVEL_MILLIS);
    }

    /// A node refuses the calls that wait while a snapshot replaces its store.
    private void check() {
        try {
            compareKeys();
        } catch (StoreClosedException | NotLeadingException _) {
            compareKeys();
        }
    }

    /// Reads all keys, by a read or in a transaction.
    private void compareKeys() {
        long begun = now();
        Set<String> found = new HashSet<>();
        if (samples.oneIn(2)) {
            try (RangeCursor all = store().prefix("")) {
                all.forEachRemaining(pair -> found.add(pair.key().text()));
            }
        } else {
            OperationResult read = store().commit(Transaction.of(new Operation.Range(KeyRange.all(), 0)))
                    .results()
                    .getFirst();
            ((OperationResult.Range) read)
                    .pairs().stream().map(KeyValue::key).map(Key::text).forEach(found::add);
        }
        long tolerance = trio == null ? 0 : 2 * TRAVEL_MILLIS;
        keys.forEach((key, state) -> {
            Span span = state.newest();
            if (found.remove(key)) {
                require(begun < span.latest() + tolerance, key + " has outlived " + span);
            } else {
                require(span.earliest() <= now(), key + " has ended before " + span);
            }
        });
        require(found.isEmpty(), found + " have come back");
    }

    private void require(boolean holds, String otherwise) {
        assertThat(holds)
                .as(() -> "at " + now() + " ms, " + otherwise + ", after " + story)
                .isTrue();
    }

    @Override
    public void close() {
        if (trio != null) {
            trio.close();
        } else {
            store().close();
        }
    }
}

package dev.longboat.s3.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.BackupException;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.KeepPolicy;
import dev.longboat.backup.internal.Lines;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.disk.Disk;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRestore;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.BackupReader;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Servers, clusters, their successors and their copies share one destination. They write, stop,
/// die, come back and lose the bucket, and one may act between two requests of another. The nodes
/// of a cluster share one store here, and each has its own schedule. Confined to one thread.
///
/// - A successor never gets the destination of an owner that runs and was not cut off alone.
/// - A restore has every write that any backup has had, or asks.
/// - A restore asks, or takes the line of every store that runs and has one, even an idle store.
/// - A stop that reports no failure has backed up every write.
/// - Without copies, comebacks and one-sided outages, a restore never asks.
/// - A dead owner is replaced without a person.
final class BackupSimulation implements AutoCloseable {
    private static final Duration TICK = Duration.ofSeconds(2);
    private static final BackupPolicy POLICY =
            new BackupPolicy(Duration.ofSeconds(20), new KeepPolicy(2, Duration.ZERO), Duration.ofDays(7));

    private final Random random;
    private final SimClock clock = new SimClock();
    private final TreeMap<String, byte[]> objects = new TreeMap<>();
    private final ObjectStore bucket = new Link(null);
    private final List<Instance> instances = new ArrayList<>();
    private final boolean isOrderly;
    private final int nodeCount;

    /// The keys that a backup has had, and that no person has given up.
    private final Set<String> saved = new HashSet<>();

    private boolean isBucketDown;
    private int names;
    private long checkedNumber;

    BackupSimulation(long seed) {
        random = new Random(new SimRandomness(seed).nextLong());
        isOrderly = random.nextInt(3) == 0;
        nodeCount = random.nextInt(3) == 0 ? 3 : 1;
    }

    /// The way of one instance to the bucket; without one, that of the checks.
    private final class Link implements ObjectStore {
        private final @Nullable Instance user;

        Link(@Nullable Instance user) {
            this.user = user;
        }

        private void travel() throws IOException {
            if (user != null && (isBucketDown || user.isCutOff)) {
                throw new IOException("no answer");
            } else if (user != null && random.nextInt(25) == 0) {
                any(other -> !other.isBusy).ifPresent(Instance::step);
            }
        }

        @Override
        public SortedMap<String, Long> list(String folder) throws IOException {
            travel();
            SortedMap<String, Long> sizes = new TreeMap<>();
            objects.subMap(folder + "/", folder + "0")
                    .forEach((name, bytes) -> sizes.put(name.substring(folder.length() + 1), (long) bytes.length));
            return sizes;
        }

        @Override
        public byte[] read(String name) throws IOException {
            travel();
            return Optional.ofNullable(objects.get(name)).orElseThrow(() -> new NoSuchFileException(name));
        }

        @Override
        public boolean create(String name, byte[] bytes) throws IOException {
            travel();
            boolean isOurs = Arrays.equals(objects.computeIfAbsent(name, _ -> bytes.clone()), bytes);
            if (user != null && !isOrderly && random.nextInt(60) == 0) {
                user.isSuspect = true;
                throw new IOException("the answer is lost");
            }
            return isOurs;
        }

        @Override
        public void delete(String name) throws IOException {
            travel();
            objects.remove(name);
        }
    }

    private record Node(Store store, String series, String name, Instance instance) implements BackupOrigin {
        @Override
        public boolean isLeading() {
            return name.equals(instance.nodes.firstKey());
        }

        @Override
        public boolean reaches(String node) {
            return instance.nodes.containsKey(node);
        }
    }

    /// A server or a cluster: waiting for its turn, running, or stopped with its disk.
    private final class Instance {
        final String series = (nodeCount == 1 ? "server-" : "cluster-") + "%08x".formatted(names++);
        final TreeMap<String, BackupSchedule> nodes = new TreeMap<>();

        /// The revision of each key that it has written itself.
        final Map<String, Long> written = new TreeMap<>();

        SimDisk disk = new SimDisk();
        Optional<OwnerLease> waiting = Optional.empty();
        Optional<Store> store = Optional.empty();
        boolean isCutOff;
        boolean isBusy;

        /// Whether it may have lost the lease without a fault of the protocol.
        boolean isSuspect;

        Instance() {
            instances.add(this);
        }

        boolean isRunning() {
            return store.isPresent();
        }

        void start() {
            Store opened = open(disk);
            store = Optional.of(opened);
            for (int node = 1; node <= nodeCount; node++) {
                Node origin = new Node(opened, series, "n" + node, this);
                nodes.put(origin.name(), new BackupSchedule(origin, () -> new Link(this), POLICY, clock, _ -> {}));
            }
        }

        void step() {
            isBusy = true;
            waiting.ifPresent(this::succeed);
            for (BackupSchedule node : List.copyOf(nodes.values())) {
                node.lease().renew();
                node.step();
                node.upkeep().step();
            }
            isBusy = false;
        }

        private void succeed(OwnerLease lease) {
            try {
                if (lease.claim(new OwnerLease.Claimant("successor-" + series, "", "here", false))
                        .isPresent()) {
                    return;
                }
            } catch (IOException _) {
                return;
            }
            assertThat(any(it -> it.isRunning() && !it.isSuspect).map(it -> it.series))
                    .as("the living owner beside " + series)
                    .isEmpty();
            waiting = Optional.empty();
            if (restore(disk)) {
                lease.passTo(series);
                start();
            } else {
                lease.release();
                instances.remove(this);
            }
        }

        void write() {
            String key = "key" + names++;
            written.put(key, store.orElseThrow().put(key, series).revision());
        }

        /// Stops the nodes one by one, with writes for as long as a majority runs.
        void stop() {
            isBusy = true;
            boolean hasDebt = false;
            while (!nodes.isEmpty()) {
                String name = List.copyOf(nodes.keySet()).get(random.nextInt(nodes.size()));
                BackupSchedule node =
                        nodes.getOrDefault(name, nodes.firstEntry().getValue());
                if (2 * nodes.size() > nodeCount && random.nextBoolean()) {
                    write();
                }
                node.beginStop();
                hasDebt = node.finish(nodeCount == 1, 2 * (nodes.size() - 1) <= nodeCount)
                        .isPresent();
                node.stop();
                if (nodes.size() == 1 && !hasDebt) {
                    isSuspect = true;
                    node.lease().end();
                }
                nodes.remove(name);
            }
            if (!hasDebt) {
                assertThat(newestRevision(series)).isEqualTo(store.orElseThrow().revision());
            }
            store.orElseThrow().close();
            store = Optional.empty();
            isBusy = false;
        }

        void kill() {
            nodes.values().forEach(BackupSchedule::stop);
            nodes.clear();
            store.ifPresent(Store::close);
            store = Optional.empty();
        }
    }

    void run() throws IOException {
        assertThat(new BackupRepository(bucket).initialise()).isTrue();
        addSuccessor();
        for (int round = 0; round < 40; round++) {
            act();
            pass(1 + random.nextInt(random.nextInt(4) == 0 ? 25 : 4));
            check();
        }
        settle();
        resolve();
        instances.forEach(Instance::kill);
        instances.clear();
        Instance last = addSuccessor();
        pass((int) OwnerLease.LIFE.dividedBy(TICK) + 3);
        assertThat(last.isRunning()).as("a dead owner is replaced").isTrue();
        last.write();
        last.stop();
        check();
    }

    private Instance addSuccessor() {
        Instance instance = new Instance();
        instance.waiting = Optional.of(new OwnerLease(() -> new Link(instance), clock));
        return instance;
    }

    private void act() {
        Optional<Instance> running = any(Instance::isRunning);
        switch (random.nextInt(isOrderly ? 8 : 14)) {
            case 0, 1 -> {
                if (instances.stream().filter(it -> it.waiting.isPresent()).count() < 2) {
                    addSuccessor();
                }
            }
            case 2 -> running.ifPresent(Instance::stop);
            case 3 -> running.ifPresent(Instance::kill);
            case 4 -> isBucketDown = !isBucketDown && random.nextBoolean();
            case 5, 6, 7 -> running.ifPresent(Instance::write);
            case 8 ->
                running.ifPresent(it -> {
                    it.isCutOff = !it.isCutOff;
                    it.isSuspect = true;
                });
            case 9, 10 ->
                any(it -> !it.isRunning() && it.waiting.isEmpty()).ifPresent(former -> {
                    former.isSuspect = true;
                    former.start();
                });
            case 11 -> addCopy();
            case 12 -> settle();
            default -> resolve();
        }
    }

    /// Restores by hand, which never waits.
    private void addCopy() {
        Instance copy = new Instance();
        copy.isSuspect = true;
        if (!lines().headers().isEmpty() && restore(copy.disk)) {
            copy.start();
            copy.write();
        } else {
            instances.remove(copy);
        }
    }

    private void pass(int ticks) {
        for (int tick = 0; tick < ticks; tick++) {
            clock.advance(TICK);
            List.copyOf(instances).forEach(Instance::step);
            noteSaved();
        }
    }

    /// Ends all outages, and lets every store look at the destination.
    private void settle() {
        isBucketDown = false;
        instances.forEach(it -> it.isCutOff = false);
        instances.removeIf(it -> it.waiting.isPresent());
        pass(100);
        Lines lines = lines();
        for (Instance instance : instances) {
            Optional<IndexHeader> end = lines.newestOf(instance.series);
            if (instance.isRunning() && end.isPresent()) {
                assertThat(lines.current()).contains(end.get());
                assertThat(end.get().revision())
                        .isEqualTo(instance.store.orElseThrow().revision());
            }
        }
    }

    /// A person ends a conflict: one line stays, and the stores of the others go.
    private void resolve() {
        List<IndexHeader> current = lines().current();
        if (current.size() < 2) {
            return;
        }
        IndexHeader kept = current.get(random.nextInt(current.size()));
        Predicate<Instance> isUnwanted = it -> !it.series.equals(kept.series());
        instances.stream().filter(isUnwanted).forEach(Instance::kill);
        instances.removeIf(isUnwanted);
        lines().headers().stream()
                .filter(it -> !it.series().equals(kept.series()))
                .forEach(it -> objects.remove(BackupIndex.placeOf(it.number())));
        SimDisk probe = new SimDisk();
        assertThat(restore(probe)).isTrue();
        try (Store store = open(probe)) {
            saved.removeIf(key -> store.get(key).isEmpty());
        }
    }

    private void noteSaved() {
        List<IndexHeader> ends = lines().ends();
        for (Instance instance : instances) {
            ends.stream()
                    .filter(end -> end.series().equals(instance.series))
                    .forEach(end -> instance.written.forEach((key, revision) -> {
                        if (revision <= end.revision()) {
                            saved.add(key);
                        }
                    }));
        }
    }

    private void check() {
        noteSaved();
        List<IndexHeader> headers = lines().headers();
        if (headers.isEmpty() || headers.getLast().number() == checkedNumber) {
            return;
        }
        checkedNumber = headers.getLast().number();
        SimDisk probe = new SimDisk();
        if (!restore(probe)) {
            assertThat(isOrderly).as("a restore asks without a reason").isFalse();
            return;
        }
        try (Store store = open(probe)) {
            assertThat(saved).filteredOn(key -> store.get(key).isEmpty()).isEmpty();
        }
    }

    /// Restores the newest backup, if there is one.
    ///
    /// @return false if it asks for a choice
    private boolean restore(SimDisk disk) {
        BackupLocation name = BackupLocation.parse("s3://simulated").orElseThrow();
        try (BackupReader reader = new BackupReader(name, bucket, Optional.empty(), (_, backup) -> backup)) {
            reader.deferPin(Duration.ofDays(1));
            if (lines().headers().isEmpty()) {
                disk.createDirectory("data");
            } else {
                FinishedBackup backup = FinishedBackup.on(reader.open(Optional.empty()));
                var _ = StoreRestore.restore(backup, ports(disk), "data", ++names * 10_000_000L, StoreOptions.tiny());
            }
            return true;
        } catch (BackupException e) {
            assertThat(e).hasMessageContaining("overlap");
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Store open(SimDisk disk) {
        return Store.open(ports(new Subtree(disk, "data")), StoreOptions.tiny());
    }

    private StorePorts ports(Disk disk) {
        return new StorePorts(disk, clock, new SimRandomness(random.nextLong()), false);
    }

    private long newestRevision(String series) {
        return lines().newestOf(series).map(IndexHeader::revision).orElse(0L);
    }

    private Lines lines() {
        try {
            return BackupListing.of(bucket).lines();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Instance> any(Predicate<Instance> condition) {
        List<Instance> fitting = instances.stream().filter(condition).toList();
        return fitting.isEmpty() ? Optional.empty() : Optional.of(fitting.get(random.nextInt(fitting.size())));
    }

    @Override
    public void close() {
        instances.forEach(Instance::kill);
    }
}

package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.KeyRange;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Order;
import dev.longboat.api.RevisionException;
import dev.longboat.api.View;
import dev.longboat.engine.internal.commit.Replicator;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.EntryCodec;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Three stores that hold the same data, in one thread. There is no consensus protocol: the test
/// decides which node leads. An entry is committed when two nodes have it. Nodes lag, crash and
/// lose the lead. Entries that were not committed by then are taken back, or turn out to have been
/// kept. Confined to the test's thread.
final class ThreeNodes implements AutoCloseable {
    private final Samples samples;
    private final SimClock clock;
    private final List<Node> nodes = new ArrayList<>();
    private Node leader;
    private long term = 1;

    /// The index of the last committed entry.
    private long committed;

    private @Nullable Shipped proposed;

    ThreeNodes(long seed, SimClock clock) {
        this.samples = new Samples(seed);
        this.clock = clock;
        for (int i = 0; i < 3; i++) {
            nodes.add(new Node());
        }
        leader = nodes.getFirst();
    }

    /// One of the three nodes. Confined to the test's thread.
    private final class Node implements Replicator {
        /// The entries in the node's journal, by index.
        private final TreeMap<Long, Shipped> entries = new TreeMap<>();

        private SimDisk disk = new SimDisk();
        private Store store;

        Node() {
            this.store = open();
        }

        private Store open() {
            StorePorts ports = new StorePorts(disk, clock, new SimRandomness(samples.below(1000)), false);
            return Store.open(ports, StoreOptions.tiny(), this);
        }

        private EntryLog log() {
            return store.parts.log();
        }

        @Override
        public OptionalLong term() {
            return this == leader ? OptionalLong.of(term) : OptionalLong.empty();
        }

        @Override
        public void commit(EntryLog log) throws IOException {
            log.keepLast();
            log.sync();
            proposed = Shipped.of(log.last(), store);
            entries.put(log.lastIndex(), proposed);
            int reached = samples.oneIn(12) ? 0 : 1 + samples.below(2);
            boolean heard = !samples.oneIn(12);
            followers().subList(0, reached).forEach(this::send);
            if (reached == 0 || !heard) {
                throw NotLeadingException.meanwhile();
            }
            committed = log.lastIndex();
            log.commit(committed);
        }

        /// Begins the term of this leader with an entry that changes nothing. From then on its log
        /// is the latest one, and entries that only other nodes have will never be committed.
        private void begin() {
            try {
                log().append(
                                term,
                                List.of(),
                                64,
                                payload -> EntryCodec.encode(payload, 0, 0, EntryCodec.Extension.NONE, List.of(), 0));
                log().keepLast();
                log().sync();
                entries.put(log().lastIndex(), Shipped.of(log().last(), store));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private List<Node> followers() {
            List<Node> others = new ArrayList<>(nodes);
            others.remove(this);
            return samples.oneIn(2) ? others : others.reversed();
        }

        /// Sends a node the entries that it lacks, and removes those that it has instead.
        private void send(Node other) {
            try {
                long same = other.log().lastIndex();
                while (same > other.store.parts.state().index()
                        && !Objects.equals(entries.get(same), other.entries.get(same))) {
                    same--;
                }
                if (same < other.log().lastIndex()) {
                    other.log().truncate(term, same);
                    other.entries.tailMap(same, false).clear();
                }
                for (Shipped entry : entries.tailMap(same, false).values()) {
                    entry.append(other.store);
                    other.entries.put(entry.index(), entry);
                }
                other.log().commit(committed);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void found(EntryLog log) {
            log.keepLast();
        }

        @Override
        public boolean isCurrent() {
            return this == leader;
        }

        @Override
        public void awaitCurrent() {
            // The test also reads from followers that lag.
        }

        private long lastIndex() {
            return entries.isEmpty() ? 0 : entries.lastKey();
        }

        private long lastTerm() {
            return entries.isEmpty() ? 0 : entries.lastEntry().getValue().term();
        }

        /// Brings all rows of the node into tables.
        private void settle() {
            try {
                store.parts.settle();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /// Cuts the power of the node and starts it again.
        private void crash() {
            SimDisk left = disk.crash(samples.oneIn(2) ? CrashChoice.keepAll() : CrashChoice.dropAll());
            ModelledStore.abandon(disk, store);
            disk = left;
            store = open();
            assertThat(log().lastIndex()).isEqualTo(lastIndex());
            if (this == leader) {
                log().commit(committed);
            }
        }
    }

    /// The store of the leader, which clients use.
    Store leading() {
        return leader.store;
    }

    /// Makes a random node crash, flush or catch up.
    void disturb() {
        Node node = nodes.get(samples.below(3));
        switch (samples.below(4)) {
            case 0 -> node.crash();
            case 1 -> node.settle();
            default -> {
                if (node != leader) {
                    leader.send(node);
                }
            }
        }
    }

    /// Elects a leader among two random nodes: the one whose last entry is the latest. This may be
    /// the old leader.
    void elect() {
        List<Node> two = new ArrayList<>(nodes);
        two.remove(samples.below(3));
        leader = two.stream()
                .max(Comparator.comparingLong(Node::lastTerm).thenComparingLong(Node::lastIndex))
                .orElseThrow();
        term++;
        leader.begin();
        two.stream().filter(node -> node != leader).forEach(leader::send);
        committed = leader.log().lastIndex();
        leader.log().commit(committed);
    }

    /// Whether the entry that was proposed last has been committed after all.
    boolean hasKeptTheLast() {
        return proposed != null && proposed.equals(leader.entries.get(proposed.index()));
    }

    /// Sends all entries to all nodes, and checks that they give the same answers.
    void converge() {
        nodes.stream().filter(node -> node != leader).forEach(leader::send);
        long oldest = leader.store.oldestRevision();
        View past = View.at(oldest + samples.below((int) (leader.store.revision() - oldest) + 1));
        String expected = told(leader.store, past);
        for (Node node : nodes) {
            assertThat(node.store.parts.state().index()).isEqualTo(committed);
            assertThat(told(node.store, past)).isEqualTo(expected);
            if (node.store.settings().compression().isPresent()) {
                assertThat(node.store.parts.manifest().state().features() & ManifestState.COMPRESSED_VALUES)
                        .isNotZero();
            }
        }
    }

    /// Returns everything that a store answers about the newest revision and an earlier one.
    private static String told(Store store, View past) {
        return store.settings() + ", " + store.revision() + " from " + store.oldestRevision() + ", "
                + store.statistics().keys() + " keys: " + contents(store, View.NEWEST) + " at " + past + ": "
                + contents(store, past) + Told.leases(store) + changes(store);
    }

    /// Returns how much has changed, and when. The test takes less than four seconds of the clock.
    private static String changes(Store store) {
        long began = ModelledStore.EPOCH_MILLIS;
        try (Snapshot snapshot = store.snapshot()) {
            return store.parts.state().totals() + ", " + snapshot.activity(began, began + 4000, 4) + ", "
                    + snapshot.largeChanges(10);
        }
    }

    /// Returns what a view sees, or the reason why it is refused.
    private static String contents(Store store, View view) {
        try (Snapshot snapshot = store.snapshot(view)) {
            return Told.rest(snapshot.keys(KeyRange.all(), Order.ASCENDING), Long.MAX_VALUE)
                    .toString();
        } catch (RevisionException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.store.close());
    }
}

package dev.longboat.raft;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// What is true of the store as a whole. Whoever first tells something about an index or a revision
/// is believed, and everybody else must tell the same (RA3). Leases must last (RA8). Confined to
/// the test's thread.
final class Ledger {
    /// Of so many indexes, one is compared with all keys and values.
    private final int thoroughEvery;

    private final World world;
    private final Map<String, Object> facts = new HashMap<>();
    private final Map<Machine, Long> seen = new HashMap<>();
    private final Map<Long, Long> promisedMillis = new HashMap<>();
    private final Map<Long, Long> endedMillis = new HashMap<>();
    private List<Long> leases = List.of();
    private Members members;
    private long index;
    private long revision;

    Ledger(World world, Cluster cluster, int thoroughEvery) {
        this.thoroughEvery = thoroughEvery;
        this.world = world;
        this.members = MembershipEntry.founding(cluster).members();
    }

    /// The highest index that any node has applied.
    long index() {
        return index;
    }

    /// The revision at that index.
    long revision() {
        return revision;
    }

    /// The members at that index.
    Members members() {
        return members;
    }

    /// The leases at that index.
    List<Long> leases() {
        return leases;
    }

    /// Checks a node after a step.
    void check(Machine machine, Node node) {
        NodeStatus status = node.status();
        long applied = status.appliedIndex();
        if (Objects.equals(seen.put(machine, applied), applied)) {
            return;
        }
        Store store = node.store();
        List<Long> living =
                store.leases(0, 1000).stream().map(each -> each.lease().id()).toList();
        agree(
                "index " + applied,
                List.of(
                        store.revision(),
                        store.oldestRevision(),
                        store.settings(),
                        store.prefixHorizons(),
                        living,
                        status.members()));
        if (applied > index) {
            leases.stream().filter(lease -> !living.contains(lease)).forEach(this::ended);
            index = applied;
            revision = store.revision();
            members = status.members();
            leases = living;
        }
        if (applied % thoroughEvery == 0) {
            machine.look(this::checkContents);
        }
    }

    void checkContents(Store store) {
        checkContents(store, store.revision());
    }

    /// Compares the newest keys of a store with those of the cluster at a revision.
    void checkContents(Store store, long then) {
        List<Object> contents = new ArrayList<>();
        try (Snapshot snapshot = store.snapshot(View.at(store.revision()));
                KeyCursor keys = snapshot.range(KeyRange.all(), Order.ASCENDING)) {
            while (keys.next()) {
                contents.add(List.of(
                        keys.current().version(), Values.nameOf(keys.current().value())));
            }
            long count = snapshot.count(KeyRange.all());
            world.require(
                    count == contents.size() && count == store.statistics().keys(),
                    () -> "the index of live keys counts " + count + " in " + contents);
        }
        agree("the store at revision " + then, contents);
    }

    /// Takes what a revision has done: each key with the name of its value, or with none if it was
    /// deleted.
    void changed(long revision, Map<Key, Optional<String>> changes) {
        agree("revision " + revision, changes);
    }

    private void agree(String subject, Object told) {
        Object first = facts.putIfAbsent(subject, told);
        world.require(first == null || first.equals(told), () -> subject + " is both " + first + " and " + told);
    }

    /// Takes a time before which a lease must not end.
    void promised(long lease, long millis) {
        promisedMillis.merge(lease, millis, Math::max);
        checkLease(lease);
    }

    private void ended(long lease) {
        world.note("leases ended", lease);
        endedMillis.put(lease, world.millis());
        checkLease(lease);
    }

    private void checkLease(long lease) {
        world.require(
                endedMillis.getOrDefault(lease, Long.MAX_VALUE) >= promisedMillis.getOrDefault(lease, 0L),
                () -> "lease " + lease + " has ended early");
    }
}

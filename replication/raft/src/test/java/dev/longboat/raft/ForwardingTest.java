package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.Lifetime;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Revert;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRestore;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Asks a follower for everything that only a leader can do, and a store that is opened alone for
/// the same. Both must answer alike. The nodes have their own threads, on real files and clocks.
final class ForwardingTest {
    private static final StoreOptions OPTIONS = StoreOptions.tiny();
    private static final KeyRange ALL = KeyRange.prefix("key/");

    private final Map<NodeId, Node> nodes = new ConcurrentHashMap<>();
    private final Randomness randomness = new SimRandomness(21);
    private final Path root;
    private final Store follower;

    ForwardingTest(@TempDir Path root) throws IOException {
        this.root = root;
        Map<NodeId, Disk> disks = new HashMap<>();
        for (int i = 0; i < 3; i++) {
            LinuxDisk disk = LinuxDisk.at(root.resolve("node-" + i));
            disk.createRoot();
            disks.put(Node.prepare(disk, randomness), disk);
        }
        Cluster cluster = new Cluster(new UUID(2, 1), List.copyOf(disks.keySet()));
        Network network =
                (to, envelope) -> Optional.ofNullable(nodes.get(to)).ifPresent(node -> node.receive(envelope));
        for (Disk disk : disks.values()) {
            Node node = Node.open(
                    cluster, new NodePorts(disk, Clock.system(), randomness, network), NodeOptions.of(OPTIONS));
            nodes.put(node.id(), node);
        }
        Node any = nodes.values().iterator().next();
        Awaitility.await().ignoreExceptions().until(() -> any.barrier().join() > 0);
        this.follower = nodes.values().stream()
                .filter(node -> node.status().role() != NodeStatus.Role.LEADING)
                .findAny()
                .orElseThrow()
                .store();
    }

    @AfterEach
    void closeAll() {
        nodes.values().forEach(Node::close);
    }

    @Test
    @Tag("ci")
    void increment_beforeEveryNodeHasAnnouncedIt_isRefusedInACommit_andWorksAsACall() {
        assertThatThrownBy(() -> follower.commit(Transaction.of(Operation.increment("n", 1))))
                .hasMessageContaining("once every node runs release 2.0.0");

        assertThat(List.of(follower.increment("n", 2), follower.increment("n", 3)))
                .containsExactly(2L, 5L);
    }

    @Test
    @Tag("ci")
    void everyRequest_isAnsweredAsByAStoreAlone() {
        nodes.values().forEach(node -> nodes.keySet().forEach(other -> node.noteFeatures(other, Features.SUPPORTED)));
        try (Store alone = Store.open(root.resolve("alone"), OPTIONS)) {
            for (Function<Store, Object> request : requests()) {
                assertThat(told(request, follower)).isEqualTo(told(request, alone));
            }
        }
    }

    private static List<Function<Store, Object>> requests() {
        LeaseRights ofAda = new LeaseRights(false, "ada", 0, List.of(KeyRange.prefix("key/a")));
        return List.of(
                commit(Transaction.of(put("key/a", "1x8"), put("key/b", "2x700"), put("key/c", "3x20000"))
                        .by("ada")),
                commit(Transaction.of(put("key/c", "4x9000"), put("key/b", "5x8"))
                        .keepingPrevious()),
                commit(Transaction.when(
                                Condition.on("key/a").value(Condition.Is.EQUAL, Values.of("1x8")),
                                Condition.on("key/a").author(Condition.Is.EQUAL, "ada"),
                                Condition.on("key/b").version(Condition.Is.GREATER, 1))
                        .then(
                                new Operation.Range(ALL, Order.DESCENDING, 2),
                                new Operation.Count(ALL),
                                new Operation.Nested(
                                        Transaction.when(Condition.on("none").exists())
                                                .otherwise(put("key/d", "6x60"), Operation.get("key/d"))))),
                commit(Transaction.of(put("key/a", "7x8"), put("key/a", "8x8"))),
                commit(Transaction.of(new Operation.Delete(ALL))),
                store -> store.revert(Revert.to(ALL, 3), "bob"),
                store -> store.undo(Undo.of(store.revision()), "bob"),
                store -> store.revert(ALL, 4),
                store -> store.revert(ALL, 999),
                commit(Transaction.of(
                        new Operation.Erase(Key.of("key/b"), 2), new Operation.Trim(KeyRange.prefix("key/a"), 1))),
                commit(Transaction.of(
                                new Operation.TrimBefore(KeyRange.prefix("key/b"), 4),
                                new Operation.Purge(KeyRange.prefix("key/c")))
                        .keepingPrevious()),
                commit(Transaction.of(new Operation.Grant(7, 600_000), leased("key/a"), leased("key/z"))
                        .by("ada")),
                commit(Transaction.of(leased("key/b")).by("bob", LeaseRights.NONE)),
                commit(Transaction.of(
                                new Operation.Grant(8, 600_000),
                                Operation.put("n", "5").living(Lifetime.ofLease(8)))
                        .by("ada")),
                commit(Transaction.of(Operation.increment("n", -9)).by("ada", ofAda)),
                commit(Transaction.of(Operation.increment("n", 1)).by("bob", LeaseRights.NONE)),
                commit(Transaction.of(Operation.increment("n", Long.MIN_VALUE))),
                commit(Transaction.of(Operation.increment("key/a", 1))),
                store -> store.core().renewAsync(7, ofAda).join(),
                store -> store.core().renewAsync(7, LeaseRights.NONE).join(),
                store -> store.core().leasesAsync(0, 5).join().stream()
                        .map(LeaseStatus::lease)
                        .toList(),
                commit(Transaction.of(new Operation.Revoke(7)).by("ada", ofAda)),
                store -> {
                    store.configure(store.settings().withLeasesMax(1));
                    return store.settings();
                },
                store -> store.grant(Duration.ofMinutes(1)),
                store -> {
                    store.trimTo(5);
                    return store.oldestRevision();
                },
                store -> store.core().trimToAsync(4, new Caller()).join());
    }

    private static Operation put(String key, String value) {
        return new Operation.Put(Key.of(key), NewValue.of(Values.of(value)));
    }

    private static Operation leased(String key) {
        return new Operation.Put(Key.of(key), NewValue.of(Values.of("9x8")), 7);
    }

    /// Returns a request whose answer is the commit with the names of its values.
    private static Function<Store, Object> commit(Transaction transaction) {
        return store -> {
            Commit commit = store.commit(transaction);
            List<String> values = new ArrayList<>();
            commit.results()
                    .forEach(result -> result.map(pair -> {
                        values.add(Values.nameOf(pair.value()));
                        return pair;
                    }));
            return commit.toString().replaceAll("stampMs=\\d+|value=[^\\]]*", "") + values;
        };
    }

    private static String told(Function<Store, Object> request, Store store) {
        try {
            return String.valueOf(request.apply(store));
        } catch (StoreException | CompletionException e) {
            return e.toString().replace("at the leader: ", "");
        }
    }

    @Test
    @Tag("ci")
    void backupOfAFollower_isRestoredAsAStoreOfItsOwn() {
        for (int i = 0; i < 50; i++) {
            follower.put(Key.of("key/" + i), Values.of(i + "x" + (i % 10 == 0 ? 20_000 : 700)));
        }

        assertThat(follower.backup(root.resolve("backup")).revision()).isEqualTo(51);
        StoreRestore.restore(root.resolve("backup"), root.resolve("restored"));

        try (Store restored = Store.open(root.resolve("restored"), OPTIONS)) {
            assertThat(restored.statistics().keys()).isEqualTo(50);
            assertThat(restored.get("key/40").map(pair -> Values.nameOf(pair.value())))
                    .contains("40x20000");
            assertThat(restored.put("key/0", "again").version()).isEqualTo(2);
        }
    }
}

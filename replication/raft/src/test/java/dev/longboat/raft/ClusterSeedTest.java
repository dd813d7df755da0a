package dev.longboat.raft;

import static dev.longboat.raft.RecoveryTest.ports;
import static dev.longboat.raft.RecoveryTest.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.View;
import dev.longboat.backup.internal.BackupDirectory;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.disk.LockedException;
import dev.longboat.engine.Recovered;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.CrashSampling;
import dev.longboat.testkit.Effort;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A cluster is founded from a store or a backup, whenever the power is cut.
final class ClusterSeedTest {
    private static final NodeOptions OPTIONS = new NodeOptions(StoreOptions.tiny(), 1 << 20, 16 << 10);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyNode_getsHistoryAndLeases_andTheSourceStaysAsItIs(boolean isBackup) throws IOException {
        SimDisk source = source(isBackup);
        long fingerprint = source.atRest().fingerprint();
        SimDisk founder = new SimDisk();

        Recovered seed = seed(source, founder);

        assertThat(source.atRest().fingerprint()).isEqualTo(fingerprint);
        try (Trio trio = new Trio(OPTIONS, founder)) {
            NodeId first = trio.leader();
            List<NodeId> others = List.of(addVoter(trio), addVoter(trio));
            trio.restart(others.getFirst());
            trio.cutOnly(first);
            trio.runUntil(() -> others.stream().anyMatch(trio::leads));
            trio.store(others.getFirst()).put("key", "newest");
            for (NodeId node : others) {
                Store store = trio.store(node);
                assertThat(text(store, "key", View.NEWEST)).isEqualTo("newest");
                assertThat(text(store, "key", View.at(seed.lastRevision() - 1))).isEqualTo("old");
                assertThat(store.leases(0, 10)).hasSize(1);
                assertThat(store.revision()).isGreaterThan(seed.revision()).isGreaterThan(1_000_000);
                assertThat(store.id()).isEqualTo(seed.store());
                assertThat(trio.node(node).featuresInUse().containsAll(Features.SEEDED))
                        .isTrue();
            }
        }
    }

    /// Its log is as empty as that of a new node, but its revision is another.
    @Test
    void storeThatWasNeverWritten_reachesTheOthersToo() throws IOException {
        SimDisk source = new SimDisk();
        Store.open(ports(source), StoreOptions.tiny()).close();
        SimDisk founder = new SimDisk();
        Recovered seed = seed(source, founder);

        try (Trio trio = new Trio(OPTIONS, founder)) {
            assertThat(trio.store(trio.addLearner(false)).revision()).isEqualTo(seed.revision());
        }
    }

    @Test
    void seed_isDeleted_ifTheNodeJoinsAnotherCluster() throws IOException {
        SimDisk disk = new SimDisk();
        seed(source(false), disk);

        try (NodeDirectory directory = NodeDirectory.open(disk, () -> new NodeId(1))) {
            directory.join(new Cluster(new UUID(7, 7), List.of(new NodeId(9))), new SimClock());
        }

        assertThat(disk.list("")).containsExactly("LOCK", "NODE", "store-1");
        assertThat(disk.list("store-1")).containsExactly("IDENTITY");
    }

    @Test
    void runningStore_node_andEmptyDirectory_giveNoSeed() throws IOException {
        SimDisk founder = new SimDisk();
        SimDisk source = new SimDisk();
        assertThatThrownBy(() -> seed(source, founder)).hasMessageContaining("neither a store nor");
        try (Store _ = Store.open(ports(source), StoreOptions.tiny())) {
            assertThatThrownBy(() -> seed(source, founder)).isInstanceOf(LockedException.class);
        }
        SimDisk node = new SimDisk();
        Node.prepare(node, new SimRandomness(1));
        assertThatThrownBy(() -> seed(node, founder)).hasMessageContaining("lbserver recover");
        assertThat(founder.list("")).containsExactly("LOCK", "NODE");
    }

    /// Until the cluster is made known, a start makes the seed again. Afterwards it must not.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("ci")
    void crashAtAnyPoint_letsTheFoundingRunAgain(boolean isBackup) throws IOException {
        SimDisk source = source(isBackup);
        SimDisk founder = new SimDisk();
        Set<List<Object>> seen = new HashSet<>();
        boolean[] isKnown = {false};
        founder.onEveryCall(CrashSampling.corners(Effort.of(0, 12)).visiting(left -> {
            if (seen.add(List.of(isKnown[0], left.atRest().fingerprint()))) {
                if (!isKnown[0]) {
                    seed(source, left);
                }
                try (Trio trio = new Trio(OPTIONS, left)) {
                    Store store = trio.store(trio.leader());
                    assertThat(text(store, "key", View.NEWEST)).isEqualTo("new");
                    assertThat(store.revision()).isGreaterThan(1_000_000);
                }
                assertThat(left.list("")).containsExactly("LOCK", "NODE", "store-1");
            }
        }));

        seed(source.crash(CrashChoice.keepAll()), founder);
        isKnown[0] = true;
        new Trio(OPTIONS, founder).close();

        founder.rethrowListenerFailure();
        assertThat(seen).hasSizeGreaterThan(20);
    }

    private static NodeId addVoter(Trio trio) throws IOException {
        NodeId node = trio.addLearner(false);
        trio.pass(Duration.ofSeconds(1));
        trio.await(trio.node(trio.leader()).reform(new Reform.Promote(node)));
        trio.catchUp(node, trio.leader());
        assertThat(trio.node(node).status().members().voters()).contains(node);
        return node;
    }

    private static Recovered seed(SimDisk source, SimDisk founder) throws IOException {
        return ClusterSeed.make(source, ports(founder), _ -> {});
    }

    private static SimDisk source(boolean isBackup) throws IOException {
        SimDisk disk = new SimDisk();
        try (Store store = Store.open(ports(disk), StoreOptions.tiny())) {
            store.grant(Duration.ofHours(1));
            store.put("key", "old");
            store.put("key", "new");
            return isBackup ? backedUp(store) : disk;
        }
    }

    private static SimDisk backedUp(Store store) throws IOException {
        SimDisk backup = new SimDisk();
        try (BackupDirectory directory = BackupDirectory.open(backup, new SimClock());
                BackupSource sent = new BackupSource(store.core().image(), directory.held())) {
            directory.acceptAll(sent);
        }
        return backup;
    }
}

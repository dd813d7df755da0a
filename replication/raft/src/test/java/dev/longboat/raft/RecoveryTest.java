package dev.longboat.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.BackupException;
import dev.longboat.api.Finding;
import dev.longboat.api.Key;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreFormatException;
import dev.longboat.api.View;
import dev.longboat.api.internal.StoreReport;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.LockedException;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.Recovered;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRecovery;
import dev.longboat.engine.internal.inspect.StoreDoctor;
import dev.longboat.engine.internal.inspect.StoreDump;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.CrashSampling;
import dev.longboat.testkit.Effort;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The directory of one stopped node is read by the offline tools, and gives a single store.
final class RecoveryTest {
    private static final NodeOptions OPTIONS = new NodeOptions(StoreOptions.tiny(), 1 << 20, 16 << 10);
    private static final String LARGE = "0123456789".repeat(3000);

    @TempDir
    private Path folder;

    @Test
    void follower_givesEveryKey_withHistoryAndLeases_andStaysAsItIs() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            Store leader = trio.store(trio.leader());
            long lease = leader.grant(Duration.ofHours(1)).id();
            leader.put("key", "old");
            long old = leader.revision();
            leader.put("key", "new");
            leader.put("large", LARGE);
            trio.catchUp(trio.followers().getFirst(), trio.leader());
            SimDisk node = stopped(trio, trio.followers().getFirst());
            long fingerprint = node.atRest().fingerprint();
            SimDisk target = new SimDisk();

            Recovered recovered = recover(node, target);

            assertThat(node.atRest().fingerprint()).isEqualTo(fingerprint);
            assertThat(recovered.lastRevision()).isEqualTo(leader.revision());
            assertThat(recovered.damage()).isEmpty();
            assertThat(LogEnd.of(recovered).voters()).isEqualTo(3);
            try (Store store = open(target)) {
                assertThat(text(store, "large", View.NEWEST)).isEqualTo(LARGE);
                assertThat(text(store, "key", View.at(old))).isEqualTo("old");
                assertThat(store.lease(lease)).isPresent();
                leader.put("key", "lost");
                assertThat(store.revision()).isEqualTo(recovered.revision()).isGreaterThan(leader.revision());
                assertThatThrownBy(() -> text(store, "key", View.at(leader.revision())))
                        .isInstanceOf(RevisionException.class);
            }
        }
    }

    @Test
    void uncommittedEnd_isKeptAndReported() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId leader = cutOffWithAnEntry(trio);
            SimDisk target = new SimDisk();

            Recovered recovered = recover(stopped(trio, leader), target);

            assertThat(recovered.committedRevision())
                    .isEqualTo(trio.store(leader).revision());
            assertThat(recovered.lastRevision()).isEqualTo(recovered.committedRevision() + 1);
            try (Store store = open(target)) {
                assertThat(text(store, "doubtful", View.NEWEST)).isEqualTo("maybe");
            }
        }
    }

    @Test
    void truncatedEntry_countsNeitherForRecoveryNorForVerification() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId former = cutOffWithAnEntry(trio);
            List<NodeId> others = trio.followers();
            trio.runUntil(() -> others.stream().anyMatch(trio::leads) && !trio.leads(former));
            trio.cutOnly();
            trio.catchUp(former, trio.leader());
            SimDisk node = stopped(trio, former);
            SimDisk target = new SimDisk();
            Path directory = saved(node);
            List<String> dump = new ArrayList<>();

            Recovered recovered = recover(node, target);
            StoreReport report = StoreVerifier.verify(directory, _ -> {});
            StoreDump.describe(directory, dump::add);

            assertThat(String.join("\n", dump)).contains("Longboat node", "store-1/", "doubtful");
            assertThat(report.isSound()).isTrue();
            assertThat(report.revision())
                    .isEqualTo(recovered.lastRevision())
                    .isEqualTo(trio.store(former).revision());
            try (Store store = open(target)) {
                assertThat(store.get("before")).isPresent();
                assertThat(store.get("doubtful")).isEmpty();
            }
        }
    }

    @Test
    void damagedNodeFile_isReported_andStopsNoRecovery() throws IOException {
        SimDisk node = survivor();
        node.atRest().flipBit(NodeFile.NAME, 200);
        Path directory = saved(node);

        assertThat(StoreDoctor.examine(directory, false, _ -> {}).findings())
                .filteredOn(finding -> finding.kind() == Finding.Kind.DAMAGE)
                .extracting(Finding::file)
                .containsExactly(NodeFile.NAME);
        assertThatThrownBy(() -> StoreDoctor.examine(directory, true, _ -> {}))
                .isInstanceOf(StoreFormatException.class);
        assertThatThrownBy(() -> StoreRecovery.recover(directory, directory.resolve("a/b"), _ -> {}))
                .isInstanceOf(BackupException.class);
        assertThat(StoreRecovery.recover(directory, folder.resolve("single"), _ -> {})
                        .damage())
                .isEmpty();
    }

    @Test
    void runningNode_emptyNode_andOtherDirectory_areRefused() throws IOException {
        SimDisk target = new SimDisk();
        SimDisk empty = new SimDisk();
        assertThatThrownBy(() -> recover(empty, target)).isInstanceOf(ForeignFormatException.class);
        Node.prepare(empty, new SimRandomness(1));
        assertThatThrownBy(() -> recover(empty, target)).hasMessageContaining("has no data");
        try (Trio trio = new Trio(OPTIONS)) {
            assertThatThrownBy(() -> recover(trio.disk(trio.leader()), target)).isInstanceOf(LockedException.class);
        }
        assertThat(target.list("")).isEmpty();
    }

    @Test
    @Tag("ci")
    void crashAtAnyPoint_leavesTheWholeStore_orLetsTheRecoveryRunAgain() throws IOException {
        SimDisk node = survivor();
        SimDisk target = new SimDisk();
        Set<Long> seen = new HashSet<>();
        target.onEveryCall(CrashSampling.corners(Effort.of(0, 12)).visiting(left -> {
            if (seen.add(left.atRest().fingerprint())) {
                if (!left.exists("single")) {
                    recover(node, left);
                }
                try (Store store = open(left)) {
                    assertThat(text(store, "doubtful", View.NEWEST)).isEqualTo("maybe");
                    assertThat(store.revision()).isGreaterThan(1_000_000);
                }
            }
        }));

        recover(node.crash(CrashChoice.keepAll()), target);

        target.rethrowListenerFailure();
        assertThat(seen).hasSizeGreaterThan(20);
    }

    /// Cuts the leader off, and gives it an entry that no other node has.
    private static NodeId cutOffWithAnEntry(Trio trio) {
        NodeId leader = trio.leader();
        trio.store(leader).put("before", "yes");
        trio.cutOnly(leader);
        var _ = trio.store(leader).putAsync(Key.of("doubtful"), "maybe".getBytes(UTF_8));
        trio.pass(Duration.ofMillis(100));
        return leader;
    }

    private static SimDisk survivor() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            return stopped(trio, cutOffWithAnEntry(trio));
        }
    }

    private static SimDisk stopped(Trio trio, NodeId node) {
        return trio.disk(node).crash(CrashChoice.dropAll());
    }

    private Path saved(SimDisk node) throws IOException {
        Path directory = Files.createDirectory(folder.resolve("node"));
        node.atRest().save(directory);
        return directory;
    }

    private static Recovered recover(Disk node, Disk target) throws IOException {
        return StoreRecovery.recover(node, ports(target), "single", _ -> {});
    }

    private static Store open(Disk target) {
        return Store.open(ports(new Subtree(target, "single")), StoreOptions.tiny());
    }

    static StorePorts ports(Disk disk) {
        return new StorePorts(disk, new SimClock(), new SimRandomness(5), false);
    }

    static String text(Store store, String key, View view) {
        return store.get(Key.of(key), view).orElseThrow().value().text();
    }
}

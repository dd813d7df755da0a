package dev.longboat.raft;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Sweep;
import dev.longboat.api.TrimSettings;
import dev.longboat.api.VacuumStatus;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compacted history and the backlog give way to writes at every node, and to a vacuum.
final class ReclaimTest {
    private static final int CAPACITY_BYTES = 2 << 20;
    private static final String SECRET = "LEAKED123";

    @ParameterizedTest
    @ValueSource(strings = {"quota", "leader's disk", "follower's disk"})
    @Tag("ci")
    void steadyWriter_thatCompacts_isNeverRefused_andNoNodeCopiesTheStore(String limit) throws IOException {
        try (Trio trio = open(limit.equals("quota") ? CAPACITY_BYTES : 0)) {
            NodeId small = limit.startsWith("leader")
                    ? trio.leader()
                    : trio.followers().getFirst();
            if (limit.endsWith("disk")) {
                trio.disk(small).capacityBytes(CAPACITY_BYTES + (384 << 10));
            }
            CompletableFuture<Void> exchanged = trio.node(small).exchanged();

            Store store = writeAndCompact(trio);

            trio.catchUp(small, trio.leader());
            assertThat(exchanged).isNotDone();
            assertThat(store.oldestRevision()).isBetween(100L, store.revision() - 30);
        }
    }

    @Test
    @Tag("ci")
    void frontWithASmallDisk_costsNoHistory() throws IOException {
        try (Trio trio = open(0)) {
            trio.disk(trio.addLearner(true)).capacityBytes(CAPACITY_BYTES);

            assertThat(writeAndCompact(trio).oldestRevision()).isEqualTo(1);
        }
    }

    @Test
    void vacuum_clearsEachNode_butNotOneThatHasMissedThePurge() throws IOException {
        try (Trio trio = open(0)) {
            Store store = trio.store(trio.leader());
            NodeId away = trio.followers().getFirst();
            store.put("token", SECRET.repeat(100));
            store.put("other", "stays".repeat(100));
            trio.catchUp(away, trio.leader());
            trio.cutOnly(away);
            store.sweep(KeyRange.prefix("token"), new Sweep.Purge());

            for (NodeId node : all(trio)) {
                assertThat(vacuum(trio, node, 1))
                        .isEqualTo(node.equals(away) ? VacuumStatus.State.FAILED : VacuumStatus.State.DONE);
                assertThat(leaks(trio.disk(node))).isEqualTo(node.equals(away));
            }

            trio.cutOnly();
            trio.catchUp(away, trio.leader());
            assertThat(vacuum(trio, away, 2)).isEqualTo(VacuumStatus.State.DONE);
            for (NodeId node : all(trio)) {
                trio.restart(node);
                assertThat(leaks(trio.disk(node))).isFalse();
                assertThat(trio.store(node).get("other").orElseThrow().value().text())
                        .startsWith("stays");
            }
        }
    }

    @Test
    void purgedValue_leavesEveryNodeWithoutACall_alsoOneThatWasAway() throws IOException {
        try (Trio trio = open(0)) {
            Store store = trio.store(trio.leader());
            NodeId away = trio.followers().getFirst();
            store.put("token", SECRET.repeat(100));
            trio.catchUp(away, trio.leader());
            trio.cutOnly(away);
            List<NodeId> nodes = all(trio);

            store.sweep(KeyRange.prefix("token"), new Sweep.Purge());

            trio.runUntil(() -> nodes.stream().allMatch(node -> isLeaking(trio, node) == node.equals(away)));
            trio.cutOnly();
            trio.runUntil(() -> nodes.stream().noneMatch(node -> isLeaking(trio, node)));
            assertThat(trio.store(away).get("token")).isEmpty();
        }
    }

    /// A store without threads works only when it is woken.
    private static boolean isLeaking(Trio trio, NodeId node) {
        trio.store(node).core().parts().background().wake();
        return leaks(trio.disk(node));
    }

    private static VacuumStatus.State vacuum(Trio trio, NodeId node, long id) {
        Supplier<VacuumStatus.State> state =
                () -> trio.store(node).space().vacuum(id).state();
        trio.runUntil(() -> state.get() != VacuumStatus.State.RUNNING);
        return state.get();
    }

    private static boolean leaks(SimDisk disk) {
        return disk.atRest().files().stream()
                .anyMatch(file -> new String(disk.atRest().bytes(file), ISO_8859_1).contains(SECRET));
    }

    private static Store writeAndCompact(Trio trio) {
        Store store = trio.store(trio.leader());
        for (int i = 0; i < 300; i++) {
            store.put(Key.of("key/" + i % 10), new byte[12_000]);
            trio.await(store.core().compactAsync(store.revision(), new Caller()));
            trio.pass(Duration.ofMillis(100));
        }
        return store;
    }

    private static List<NodeId> all(Trio trio) {
        return Stream.concat(trio.followers().stream(), Stream.of(trio.leader()))
                .toList();
    }

    private static Trio open(long quotaBytes) throws IOException {
        StoreOptions options = StoreOptions.tiny().toBuilder()
                .frameBytesMax(64 << 10)
                .extentBytes(30_000)
                .zeroAheadBytes(0)
                .ballastBytes(256 << 10)
                .quotaBytes(quotaBytes)
                .build();
        Trio trio = new Trio(new NodeOptions(options, 64 << 20, 1 << 20));
        trio.store(trio.leader()).configureTrimming(new TrimSettings(Optional.of(Duration.ofDays(1)), true));
        return trio;
    }
}

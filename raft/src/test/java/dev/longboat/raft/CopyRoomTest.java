package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows that a node which must copy the store waits until it has room, and harms nobody meanwhile.
final class CopyRoomTest {
    private static final StoreOptions STORE = StoreOptions.tiny().toBuilder()
            .zeroAheadBytes(0)
            .ballastBytes(256 << 10)
            .build();
    private static final NodeOptions OPTIONS = new NodeOptions(STORE, 0, 1 << 20);
    private static final long PLENTY = 1 << 30;

    @ParameterizedTest
    @ValueSource(ints = {0, 4, 100, 400})
    void nodeWithoutRoom_waits_andCopiesWhenThereIsRoom(int freeKib) throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId lagging = leaveBehind(trio, 30);
            leaveFree(trio.disk(lagging), freeKib << 10);

            trio.cutOnly();
            trio.pass(Duration.ofSeconds(20));
            assertThat(trio.node(lagging).status().role()).isEqualTo(NodeStatus.Role.COPYING);

            trio.disk(lagging).capacityBytes(PLENTY);
            trio.catchUp(lagging, trio.leader());
            assertThat(trio.store(lagging).get("key/0")).isPresent();
        }
    }

    /// A quota of the user, or a lack of inodes, does not show in the free space.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void writeOfTheCopy_thatFindsTheDiskFull_endsNoNode(int firstRefused) throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId lagging = leaveBehind(trio, 2);
            trio.disk(lagging)
                    .plan(Fault.nth(CallKind.WRITE, firstRefused, new FaultEffect.NoSpace())
                            .under("store-2")
                            .forGood());
            CompletableFuture<Void> exchanged = trio.node(lagging).exchanged();

            trio.cutOnly();
            trio.runUntil(
                    () -> exchanged.isDone() || trio.node(lagging).status().lackingBytes() > 0);
            trio.disk(lagging).clearFaults();

            trio.catchUp(lagging, trio.leader());
        }
    }

    /// A longer backlog would only take the leader's room. Its length shows in whether a learner
    /// that has been away can do without a copy.
    @Test
    void nodeThatWaits_doesNotStretchTheBacklog() throws IOException {
        try (Trio trio = new Trio(new NodeOptions(STORE, 128 << 10, 1 << 20))) {
            NodeId lagging = leaveBehind(trio, 30);
            NodeId learner = trio.addLearner(false);
            leaveFree(trio.disk(lagging), 0);
            CompletableFuture<Void> exchanged = trio.node(learner).exchanged();

            trio.cutOnly(learner);
            trio.pass(Duration.ofSeconds(10));
            put(trio, 10);
            trio.pass(Duration.ofSeconds(20));
            trio.cutOnly();
            trio.catchUp(learner, trio.leader());

            assertThat(exchanged).isDone();
        }
    }

    /// Cuts a follower off, and puts this many values.
    private static NodeId leaveBehind(Trio trio, int count) {
        NodeId lagging = trio.followers().getFirst();
        trio.cutOnly(lagging);
        put(trio, count);
        trio.pass(Duration.ofMillis(Post.PATIENCE_MILLIS));
        return lagging;
    }

    private static void put(Trio trio, int count) {
        for (int i = 0; i < count; i++) {
            trio.store(trio.leader()).put(Key.of("key/" + i), Values.of(i + "x30000"));
        }
    }

    private static void leaveFree(SimDisk disk, long bytes) throws IOException {
        disk.capacityBytes(PLENTY);
        disk.capacityBytes(PLENTY - disk.usableBytes() + bytes);
    }
}

package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NotLeadingException;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows that a node which must fetch a snapshot waits until it has room, and harms nobody
/// meanwhile.
@Tag("ci")
final class SnapshotSpaceTest {
    private static final StoreOptions STORE = StoreOptions.tiny().toBuilder()
            .zeroAheadBytes(0)
            .ballastBytes(256 << 10)
            .build();
    private static final NodeOptions OPTIONS = new NodeOptions(STORE, 0, 1 << 20);
    private static final long PLENTY = 1 << 30;

    /// Files take whole blocks.
    private static final long SLACK_BYTES = 128 << 10;

    @ParameterizedTest
    @ValueSource(ints = {0, 4, 100, 400})
    void nodeWithoutRoom_waits_andCopiesWhenThereIsRoom(int freeKib) throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId lagging = leaveBehind(trio, 30);
            leaveFree(trio.disk(lagging), freeKib << 10);

            trio.cutOnly();
            trio.pass(Duration.ofSeconds(20));
            assertThat(awaitsRoom(trio, lagging)).isTrue();

            long lackingBytes = trio.node(lagging).status().lackingBytes();
            leaveFree(trio.disk(lagging), trio.disk(lagging).usableBytes() + lackingBytes + SLACK_BYTES);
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
            trio.runUntil(() -> exchanged.isDone() || awaitsRoom(trio, lagging));
            trio.disk(lagging).clearFaults();

            trio.catchUp(lagging, trio.leader());
        }
    }

    @Test
    void longCopy_thatMeetsAUsersQuota_leavesTheLeaderAloneForLongerStill() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId lagging = copyForTenSeconds(trio);
            trio.disk(lagging)
                    .plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.NoSpace())
                            .under("store-2")
                            .forGood());
            trio.runUntil(() -> awaitsRoom(trio, lagging));

            trio.disk(lagging).clearFaults();
            trio.pass(Duration.ofSeconds(35));

            assertThat(awaitsRoom(trio, lagging)).isTrue();
            trio.catchUp(lagging, trio.leader());
        }
    }

    /// The next try can see at once whether there is room, so it costs little.
    @Test
    void longCopy_thatLosesItsRoom_beginsAgainSoon_andThenLacksNothing() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId lagging = copyForTenSeconds(trio);
            leaveFree(trio.disk(lagging), 0);
            trio.runUntil(() -> awaitsRoom(trio, lagging));

            trio.disk(lagging).capacityBytes(PLENTY);
            trio.lose(_ -> trio.node(lagging).status().copiedBytes() > 0);
            trio.pass(Duration.ofSeconds(2));

            assertThat(trio.node(lagging).status().role()).isEqualTo(NodeStatus.Role.COPYING);
            assertThat(trio.node(lagging).status().lackingBytes()).isZero();
        }
    }

    /// Makes a follower fetch a snapshot over a slow line, which is fast again afterwards.
    private static NodeId copyForTenSeconds(Trio trio) {
        NodeId lagging = leaveBehind(trio, 30);
        trio.cutOnly();
        for (int i = 0; i < 4; i++) {
            long copied = trio.node(lagging).status().copiedBytes();
            trio.runUntil(() -> trio.node(lagging).status().copiedBytes() > copied);
            trio.lose(envelope -> envelope.message() instanceof Message.SnapshotReply);
            trio.pass(Duration.ofMillis(2500));
            trio.lose(_ -> false);
        }
        return lagging;
    }

    /// A longer backlog would only take the leader's room. Its length shows in whether a learner
    /// that has been away can do without a snapshot.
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

    @Test
    void nodeThatMustCopyForARevert_waitsToo() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(STORE))) {
            NodeId follower = trio.followers().getFirst();
            long revision = rotAnOldValue(trio, follower);
            leaveFree(trio.disk(follower), 400 << 10);
            trio.store(trio.leader()).revert(KeyRange.prefix("old"), revision);
            trio.runUntil(() -> awaitsRoom(trio, follower));

            List<Envelope> tries = new ArrayList<>();
            trio.lose(envelope -> envelope.message() instanceof Message.SnapshotRequest && !tries.add(envelope));
            trio.pass(Duration.ofSeconds(20));
            assertThat(tries).hasSizeLessThan(10);

            trio.disk(follower).capacityBytes(PLENTY);
            trio.catchUp(follower, trio.leader());
        }
    }

    /// It lacks only one entry, and has room.
    @Test
    void nodeThatCopiesForARevert_cannotStandInForOneThatIsRemoved() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(STORE))) {
            NodeId follower = trio.followers().getFirst();
            long revision = rotAnOldValue(trio, follower);
            trio.lose(envelope -> envelope.message() instanceof Message.SnapshotReply);
            trio.store(trio.leader()).revert(KeyRange.prefix("old"), revision);
            trio.pass(Duration.ofSeconds(1));

            CompletableFuture<Reform.Outcome> outcome = trio.node(trio.leader())
                    .reform(new Reform.Remove(trio.followers().getLast()));
            trio.await(outcome);

            assertThat(outcome.join()).isInstanceOf(Reform.Outcome.Refused.class);
        }
    }

    /// Damages the table in which a follower has the old value of a key.
    ///
    /// @return the revision of that value
    private static long rotAnOldValue(Trio trio, NodeId follower) throws IOException {
        Store leader = trio.store(trio.leader());
        long revision = leader.put("old", DiskTroubleTest.MARK).revision();
        leader.put("old", "another");
        put(trio, 30);
        trio.catchUp(follower, trio.leader());
        DiskTroubleTest.rot(trio, follower, "tables");
        trio.restart(follower); // This empties its caches.
        return revision;
    }

    @Test
    void wait_endsWithTheCopy_althoughNoLeaderIsHeard() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId lagging = makeWait(trio);
            CompletableFuture<Void> exchanged = trio.node(lagging).exchanged();
            trio.lose(_ -> exchanged.isDone());

            trio.disk(lagging).capacityBytes(PLENTY);
            trio.runUntil(exchanged::isDone);
            trio.stepWithoutTime(1);

            assertThat(trio.node(lagging).status().lackingBytes()).isZero();
        }
    }

    @Test
    void nodeThatWaits_givesNoOldImageForABackup() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            Store waiting = trio.store(makeWait(trio));

            assertThatThrownBy(() -> waiting.core().image().close()).isInstanceOf(NotLeadingException.class);
        }
    }

    @Test
    void nodeThatWaits_cannotStandInForOneThatIsRemoved() throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            NodeId waiting = makeWait(trio);
            Node leader = trio.node(trio.leader());

            for (NodeId removed : List.of(trio.followers().getLast(), waiting)) {
                CompletableFuture<Reform.Outcome> outcome = leader.reform(new Reform.Remove(removed));
                trio.await(outcome);
                assertThat(outcome.join() instanceof Reform.Outcome.Done).isEqualTo(removed.equals(waiting));
            }
        }
    }

    /// @return the first follower, which now waits for room to fetch a snapshot
    private static NodeId makeWait(Trio trio) throws IOException {
        NodeId lagging = leaveBehind(trio, 30);
        leaveFree(trio.disk(lagging), 0);
        trio.cutOnly();
        trio.runUntil(() -> awaitsRoom(trio, lagging));
        return lagging;
    }

    private static boolean awaitsRoom(Trio trio, NodeId node) {
        return trio.node(node).status().role() == NodeStatus.Role.AWAITING_ROOM;
    }

    /// Cuts a follower off, and puts this many values.
    private static NodeId leaveBehind(Trio trio, int count) {
        NodeId lagging = trio.followers().getFirst();
        trio.cutOnly(lagging);
        put(trio, count);
        trio.pass(Duration.ofMillis(MessageSender.PATIENCE_MILLIS));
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

package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.Upload;
import dev.longboat.testkit.AtRest;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows that no node ends for a byte that has rotted, for want of file handles, or for a caller
/// who fills the disks.
@Tag("ci")
final class DiskTroubleTest {
    static final String MARK = "this will rot";
    private static final String LARGE = "1x750000";
    private static final StoreOptions OPTIONS = StoreOptions.tiny().toBuilder()
            .zeroAheadBytes(0)
            .ballastBytes(256 << 10)
            .build();

    @ParameterizedTest
    @ValueSource(ints = {100, 10_000})
    void leaderWithRotInItsBacklog_givesWayToANodeWithGoodBytes(int padding) throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            NodeId leader = trio.leader();
            NodeId lagging = trio.followers().getFirst();
            trio.cutOnly(lagging);
            String value = MARK + ".".repeat(padding);
            trio.store(leader).put("key", value);
            rot(trio, leader, "journal");

            trio.cutOnly();
            trio.catchUp(lagging, leader);

            assertThat(trio.store(lagging).get("key").orElseThrow().value().bytes())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo(value);
        }
    }

    @Test
    void leaderWithRotInItsJournal_andNoSuccessor_lendsItsStore() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            NodeId leader = trio.leader();
            List<NodeId> others = trio.followers();
            trio.cutOnly(others.getFirst());
            trio.store(leader).put("key", MARK);
            fill(trio, leader, 2 * Raft.ENTRIES_MAX);
            trio.store(leader).put("last", MARK);
            rot(trio, leader, "journal");

            trio.cutOnly(others.getLast());
            trio.catchUp(others.getFirst(), leader);

            assertThat(trio.store(others.getFirst())
                            .get("last")
                            .orElseThrow()
                            .value()
                            .bytes())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo(MARK);
        }
    }

    @Test
    void leaderThatCannotReadATable_leavesTheCopyToAnother() throws IOException {
        try (Trio trio = new Trio(new NodeOptions(OPTIONS, 0, 1 << 20))) {
            NodeId leader = trio.leader();
            NodeId lagging = trio.followers().getFirst();
            trio.cutOnly(lagging);
            fill(trio, leader, 30);
            trio.disk(leader)
                    .plan(Fault.nth(CallKind.READ, 1, new FaultEffect.InputOutput(false))
                            .under("store-1/tables")
                            .forGood());

            trio.cutOnly();
            trio.catchUp(lagging, leader);

            assertThat(trio.store(lagging).get("key/0")).isPresent();
        }
    }

    @Test
    void copyThatCannotBeOpened_isMadeAgain() throws IOException {
        try (Trio trio = new Trio(new NodeOptions(OPTIONS, 0, 1 << 20))) {
            NodeId leader = trio.leader();
            NodeId lagging = trio.followers().getFirst();
            trio.cutOnly(lagging);
            trio.store(leader).put("key", MARK);
            trio.pass(Duration.ofMillis(MessageSender.PATIENCE_MILLIS));

            trio.cutOnly();
            trio.runUntil(() -> trio.disk(lagging).atRest().files().contains("store-2/journal/00000001.seg"));
            rot(trio, lagging, "store-2/journal");
            trio.catchUp(lagging, leader);

            assertThat(trio.store(lagging).get("key")).isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void handles_lackingWhenACopyIsOpened_areAwaited(int firstRefused) throws IOException {
        try (Trio trio = new Trio(new NodeOptions(OPTIONS, 0, 1 << 20))) {
            NodeId leader = trio.leader();
            NodeId lagging = trio.followers().getFirst();
            trio.cutOnly(lagging);
            fill(trio, leader, 30);
            trio.disk(lagging).plan(noHandlesFrom(firstRefused));

            trio.cutOnly();
            trio.pass(Duration.ofSeconds(3));
            trio.disk(lagging).clearFaults();
            trio.catchUp(lagging, leader);

            assertThat(trio.store(lagging).get("key/0")).isPresent();
        }
    }

    @Test
    void handles_lackingWhenALargeValueIsSent_areTakenFromTheReserve() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            NodeId leader = trio.leader();
            List<NodeId> others = trio.followers();
            trio.cutOnly(others.getFirst());
            trio.disk(leader).plan(noHandlesFrom(1));

            trio.store(leader).put(Key.of("large"), Values.of("1x10000"));

            assertThat(trio.store(others.getLast()).get("large")).isPresent();
        }
    }

    @Test
    void handles_lackingEvenInTheReserve_costOnlyTheLead() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            NodeId leader = trio.leader();
            List<NodeId> others = trio.followers();
            Fault noReserve = Fault.nth(CallKind.READ, 1, new FaultEffect.TooManyOpenFiles());
            trio.disk(leader).plan(noHandlesFrom(1));
            trio.disk(leader).plan(noReserve.under("store-1/journal").forGood());

            assertThatThrownBy(() -> trio.store(leader).put(Key.of("large"), Values.of("1x10000")))
                    .isInstanceOf(ResourceExhaustedException.class);
            trio.runUntil(() -> others.stream().anyMatch(trio::leads));

            trio.store(leader).put("key", "value");
            assertThat(trio.store(leader).get("large")).isEmpty();
        }
    }

    @Test
    void handles_lackingWhenAnEntryFromBeforeTheStartIsSent_areNotNeeded() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            NodeId leader = trio.leader();
            List<NodeId> others = trio.followers();
            trio.cutOnly(others.getFirst(), others.getLast());
            assertThatThrownBy(() -> trio.store(leader).put("key", "value")).isInstanceOf(NotLeadingException.class);
            trio.restart(leader);
            trio.disk(leader).plan(noHandlesFrom(1).under("store-1/journal"));

            trio.cutOnly(others.getFirst());
            trio.runUntil(() -> trio.leads(leader));

            assertThat(trio.store(others.getLast()).get("key")).isPresent();
        }
    }

    @Test
    void followerWithRotInATableThatARevertNeeds_copiesTheStore() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            NodeId leader = trio.leader();
            NodeId follower = trio.followers().getFirst();
            long revision = trio.store(leader).put("old", MARK).revision();
            trio.store(leader).put("old", "another");
            fill(trio, leader, 30);
            rot(trio, follower, "tables");
            trio.restart(follower); // This empties its caches.
            CompletableFuture<Void> exchanged = trio.node(follower).exchanged();

            trio.store(leader).revert(KeyRange.prefix("old"), revision);
            trio.catchUp(follower, leader);

            assertThat(exchanged).isDone();
            assertThat(trio.store(follower).get("old").orElseThrow().value().bytes())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo(MARK);
        }
    }

    @Test
    void callerWhoFillsAllDisks_isRefused_andMayDelete() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            NodeId leader = trio.leader();
            fill(trio, leader, 30);
            trio.followers().forEach(id -> trio.disk(id).capacityBytes(1 << 20));
            trio.disk(leader).capacityBytes(1 << 20);

            assertThatThrownBy(() -> IntStream.range(0, 1000)
                            .forEach(i -> trio.store(leader).put(Key.of("more/" + i), Values.of(i + "x3000"))))
                    .isInstanceOf(ResourceExhaustedException.class);

            trio.store(leader).delete("key/0");
            assertThat(trio.store(trio.followers().getFirst()).get("key/0")).isEmpty();
        }
    }

    /// The follower has the value twice for a while: as its caller's upload, and in the entry.
    @Test
    void largeValueThatFitsOnlyOnce_putAtAFollower_endsNoNode() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            NodeId leader = trio.leader();
            NodeId follower = trio.followers().getFirst();
            leaveFree(trio, 2 << 20);

            trio.store(follower).put(Key.of("large"), Values.of(LARGE));

            trio.catchUp(follower, leader);
            assertThat(Values.nameOf(
                            trio.store(follower).get("large").orElseThrow().value()))
                    .isEqualTo(LARGE);
        }
    }

    /// The leader knows nothing of these uploads, and goes on to take values.
    @Test
    void uploadsThatFillTheFollowers_delayWritesOnlyUntilTheyAreClosed() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            Store leader = trio.store(trio.leader());
            leader.put("key", "value");
            leaveFree(trio, 2 << 20);
            List<Upload> uploads =
                    trio.followers().stream().map(id -> trio.store(id).upload()).toList();
            uploads.forEach(
                    upload -> upload.append(ByteBuffer.wrap(Values.of(LARGE))).join());

            CompletableFuture<?> last = CompletableFuture.completedFuture(true);
            for (int i = 0; i < 200; i++) {
                last = leader.putAsync(Key.of("more/" + i), Values.of(i + "x2000"));
                trio.pass(Duration.ofMillis(50));
            }
            assertThat(last).isNotDone();
            assertThat(leader.get("key")).isPresent();

            uploads.forEach(Upload::close);
            trio.await(last);
            assertThat(last).isCompleted();
        }
    }

    /// The value waits for its entry, and the entry for the room that the value takes.
    @Test
    void largeValueThatFitsOnlyOnce_putWhileANodeIsDown_holdsUpOthersOnlyForAWhile() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            Store leader = trio.store(trio.leader());
            List<NodeId> followers = trio.followers();
            leaveFree(trio, 2 << 20);
            trio.cutOnly(followers.getLast());

            CompletableFuture<?> large = trio.store(followers.getFirst()).putAsync(Key.of("large"), Values.of(LARGE));
            trio.await(large);

            leader.put("key", "value");
            assertThat(leader.get("large")).isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void largeValuesAtBothFollowers_holdUpOthersOnlyForAWhile(int count) throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            Store leader = trio.store(trio.leader());
            leader.put("key", "value");
            leaveFree(trio, 2 << 20);

            List<CompletableFuture<?>> puts = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                for (NodeId id : trio.followers()) {
                    puts.add(trio.store(id).putAsync(Key.of(id + "/" + i), Values.of(i + "x" + 500_000 / count)));
                }
            }
            puts.forEach(trio::await);

            leader.delete("key");
        }
    }

    /// Garbage between live values leaves the followers less room than the leader, for good.
    @Test
    void largeValuesThatOnlyTheLeaderHasRoomFor_areTakenBack() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            NodeId leader = trio.leader();
            Store store = trio.store(leader);
            store.put("key", "value");
            leaveFree(trio, 1 << 20);
            trio.disk(leader).capacityBytes(1 << 30);

            assertThatThrownBy(() -> store.put(Key.of("large"), Values.of(LARGE)))
                    .isInstanceOf(ResourceExhaustedException.class);

            trio.pass(Duration.ofSeconds(5));
            store.delete("key");
            assertThat(store.get("large")).isEmpty();
        }
    }

    /// The pieces share their segment with a live value, so their space does not come back.
    @Test
    void largeValueThatWasTakenBack_leavesRoomForDeletes() throws IOException {
        StoreOptions options = OPTIONS.toBuilder().segmentBytes(4 << 20).build();
        try (Trio trio = new Trio(NodeOptions.of(options))) {
            NodeId leader = trio.leader();
            Store store = trio.store(leader);
            store.put(Key.of("key"), Values.of("1x300000"));
            leaveFree(trio, 1 << 19);
            trio.disk(leader).capacityBytes(1 << 30);
            assertThatThrownBy(() -> store.put(Key.of("large"), Values.of(LARGE)))
                    .isInstanceOf(ResourceExhaustedException.class);
            trio.pass(Duration.ofSeconds(5));

            store.delete("key");

            assertThat(store.get("key")).isEmpty();
        }
    }

    @Test
    void revertThatDoesNotFitBesideUploads_waitsUntilTheyAreClosed() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            Store leader = trio.store(trio.leader());
            long revision = putLongKeys(leader);
            trio.pass(Duration.ofSeconds(1));
            leaveFree(trio, 1700 << 10);
            NodeId follower = trio.followers().getFirst();
            try (Upload upload = trio.store(follower).upload()) {
                upload.append(ByteBuffer.wrap(Values.of(LARGE))).join();

                leader.revert(KeyRange.all(), revision);
                trio.pass(Duration.ofSeconds(2));
            }

            trio.catchUp(follower, trio.leader());
        }
    }

    /// The disks are equal, and the entry of this delete takes about 100 KB.
    @ParameterizedTest
    @ValueSource(ints = {90, 100, 130, 140, 200})
    void longDelete_onFullDisks_isDoneOrRefused(int freeKib) throws IOException {
        StoreOptions options = OPTIONS.toBuilder()
                .frameBytesMax(128 << 10)
                .segmentBytes(4 << 20)
                .blockBytes(4096)
                .build();
        try (Trio trio = new Trio(NodeOptions.of(options))) {
            Store store = trio.store(trio.leader());
            for (int i = 0; i < 100; i++) {
                store.put("k".repeat(1000) + i, "");
            }
            leaveFree(trio, 200 << 10);
            assertThatThrownBy(() -> IntStream.range(0, 1000).forEach(_ -> store.put("value", "v".repeat(3000))))
                    .isInstanceOf(ResourceExhaustedException.class);
            trio.pass(Duration.ofSeconds(1));
            leaveFree(trio, freeKib << 10);

            CompletableFuture<?> delete = store.commitAsync(deleteAll("k"));
            trio.await(delete);
            trio.await(store.commitAsync(deleteAll("value")));

            if (delete.isCompletedExceptionally()) {
                assertThat(delete.exceptionNow()).isInstanceOf(ResourceExhaustedException.class);
            }
        }
    }

    /// The sizes are the usual ones, and nobody but this caller takes any room.
    @Tag("long")
    @Test
    void callerWhoFillsAllDisks_andDeletesLongKeys_isAlwaysAnswered() throws IOException {
        StoreOptions options =
                StoreOptions.defaults().toBuilder().memoryBytes(32 << 20).build();
        try (Trio trio = new Trio(NodeOptions.of(options))) {
            Store store = trio.store(trio.leader());
            String stem = "k".repeat(1000);
            for (int first = 0; first < 36_000; first += 1000) {
                List<Operation> puts = IntStream.range(first, first + 1000)
                        .<Operation>mapToObj(i -> Operation.put(i / 6000 + stem + i, ""))
                        .toList();
                store.commit(new Transaction(List.of(), puts, List.of()));
            }
            leaveFree(trio, 10 << 20);
            assertThatThrownBy(() -> IntStream.range(0, 1000)
                            .forEach(i -> store.put(Key.of("more/" + i), Values.of(i + "x300000"))))
                    .isInstanceOf(ResourceExhaustedException.class);

            for (int group = 0; group < 6; group++) {
                trio.await(store.commitAsync(deleteAll(group + "k")));
            }

            trio.await(store.commitAsync(Transaction.of(Operation.delete("more/0"))));
        }
    }

    private static Transaction deleteAll(String prefix) {
        return Transaction.of(new Operation.Delete(KeyRange.prefix(prefix)));
    }

    /// The pieces take half as much as the ballast, which is what one step may write by default.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void entryJustAfterPiecesThatFillTheDisk_endsNoNode(boolean isAtTheLeader) throws IOException {
        StoreOptions options = OPTIONS.toBuilder()
                .extentBytes(16 << 10)
                .segmentBytes(4 << 20)
                .replayBytesMax(4 << 20)
                .build();
        try (Trio trio = new Trio(NodeOptions.of(options))) {
            NodeId leader = trio.leader();
            NodeId node = isAtTheLeader ? leader : trio.followers().getFirst();
            trio.store(leader).put("key", "value");
            trio.pass(Duration.ofSeconds(1));
            leaveFree(trio, 164 << 10);
            CompletableFuture<?> put = trio.store(leader).putAsync(Key.of("key"), Values.of("1x10000"));

            try (Upload upload = trio.store(node).upload()) {
                upload.append(ByteBuffer.allocate(128 << 10)).join();
                trio.await(put);
                trio.catchUp(node, leader);
            }
        }
    }

    @Test
    void handles_lackingWhenARevertIsLookedUp_areAwaited() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            NodeId leader = trio.leader();
            NodeId follower = trio.followers().getFirst();
            Store store = trio.store(leader);
            long revision = store.put(Key.of("old"), Values.of("1x10000")).revision();
            store.put("old", "another");
            trio.catchUp(follower, leader);
            trio.disk(follower).plan(noHandlesFrom(1));

            store.revert(KeyRange.prefix("old"), revision);
            trio.pass(Duration.ofSeconds(1));
            trio.disk(follower).clearFaults();
            trio.catchUp(follower, leader);

            assertThat(Values.nameOf(
                            trio.store(follower).get("old").orElseThrow().value()))
                    .isEqualTo("1x10000");
        }
    }

    /// @return the revision before these keys, which take about 400 KB
    private static long putLongKeys(Store store) {
        long revision = store.put("key", "value").revision();
        for (int first = 0; first < 400; first += 20) {
            List<Operation> puts = IntStream.range(first, first + 20)
                    .<Operation>mapToObj(i -> Operation.put(i + "k".repeat(1000), ""))
                    .toList();
            store.commit(new Transaction(List.of(), puts, List.of()));
        }
        return revision;
    }

    private static void leaveFree(Trio trio, long bytes) throws IOException {
        long plenty = 1 << 30;
        for (NodeId id : trio.node(trio.leader()).status().members().all()) {
            SimDisk disk = trio.disk(id);
            disk.capacityBytes(plenty);
            disk.capacityBytes(plenty - disk.usableBytes() + bytes);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1x10", "1x20000"})
    void put_onDisksThatAnotherProgramHasFilled_endsNoNode(String value) throws IOException {
        try (Trio trio = quietTrioOnFullDisks()) {
            CompletableFuture<?> put = trio.store(trio.leader()).putAsync(Key.of("other"), Values.of(value));
            trio.runUntil(put::isDone);
            trio.pass(Duration.ofSeconds(1));

            assertThat(trio.store(trio.leader()).get("key")).isPresent();
        }
    }

    @Test
    void electionAndRestart_onDisksThatAnotherProgramHasFilled_endNoNode() throws IOException {
        try (Trio trio = quietTrioOnFullDisks()) {
            NodeId first = trio.leader();
            List<NodeId> others = trio.followers();
            trio.restart(first);
            trio.cutOnly(first);

            trio.runUntil(() -> others.stream().anyMatch(trio::leads));

            assertThat(trio.store(trio.leader()).get("key")).isPresent();
        }
    }

    /// The journals have grown too little since the last look at the free space to cause another.
    private static Trio quietTrioOnFullDisks() throws IOException {
        Trio trio = new Trio(
                NodeOptions.of(OPTIONS.toBuilder().ballastBytes(4 << 20).build()));
        trio.store(trio.leader()).put("key", "value");
        trio.pass(Duration.ofSeconds(1));
        leaveFree(trio, 0);
        return trio;
    }

    private static Fault noHandlesFrom(int nth) {
        return Fault.nth(CallKind.OPEN, nth, new FaultEffect.TooManyOpenFiles()).forGood();
    }

    private static void fill(Trio trio, NodeId node, int count) {
        for (int i = 0; i < count; i++) {
            trio.store(node).put("key/" + i, "value");
        }
    }

    /// Flips a bit wherever the files in a folder of a node's store have the mark.
    static void rot(Trio trio, NodeId node, String folder) {
        AtRest disk = trio.disk(node).atRest();
        int count = 0;
        for (String name : disk.files()) {
            int at = new String(disk.bytes(name), StandardCharsets.ISO_8859_1).indexOf(MARK);
            if (at >= 0 && name.contains(folder)) {
                disk.flipBit(name, (long) Byte.SIZE * at);
                count++;
            }
        }
        assertThat(count).isPositive();
    }
}

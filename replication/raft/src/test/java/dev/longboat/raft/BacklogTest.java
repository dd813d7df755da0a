package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Retention;
import dev.longboat.api.SpaceStatistics;
import dev.longboat.api.Sweep;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.Upload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows that the backlog keeps what a node lacks, and gives way to the heap and the disk.
@Tag("ci")
final class BacklogTest {
    private static final StoreOptions OPTIONS = StoreOptions.tiny().toBuilder()
            .zeroAheadBytes(0)
            .ballastBytes(256 << 10)
            .build();

    @Test
    void smallReverts_weighLittle_andMakeNoNodeCopyTheStore() throws IOException {
        StoreOptions options = StoreOptions.tiny().toBuilder()
                .extentBytes(1 << 20)
                .frameBytesMax(2 << 20)
                .segmentBytes(4 << 20)
                .build();
        try (Trio trio = new Trio(new NodeOptions(options, 8 << 20, 1 << 20))) {
            Store leader = trio.store(trio.leader());
            NodeId away = trio.followers().getFirst();
            CompletableFuture<Void> exchanged = trio.node(away).exchanged();
            long first = leader.put("key", "old").revision();
            leader.put("key", "new");
            trio.cutOnly(away);

            for (int i = 0; i < 4; i++) {
                leader.revert(KeyRange.all(), first + i);
            }
            trio.pass(Duration.ofMillis(MessageSender.PATIENCE_MILLIS));
            trio.cutOnly();
            trio.catchUp(away, trio.leader());

            assertThat(exchanged).isNotDone();
        }
    }

    @Test
    void refusedUpload_makesNoNodeCopyTheStore_thatLacksOneEntry() throws IOException {
        StoreOptions limited =
                StoreOptions.tiny().toBuilder().quotaBytes(1 << 20).build();
        try (Trio trio = new Trio(new NodeOptions(limited, 8 << 20, 1 << 20))) {
            Store leader = trio.store(trio.leader());
            NodeId away = trio.followers().getFirst();
            CompletableFuture<Void> exchanged = trio.node(away).exchanged();
            trio.cutOnly(away);
            leader.put("key", "value");
            trio.pass(Duration.ofMillis(MessageSender.PATIENCE_MILLIS));

            try (Upload upload = leader.upload()) {
                while (upload.refusal().isEmpty()) {
                    trio.await(upload.append(ByteBuffer.allocate(limited.segmentBytes() / 2)));
                }
                trio.pass(Duration.ofSeconds(1));
                assertThat(leader.statistics().space().alarm()).isNotEqualTo(SpaceStatistics.Alarm.NONE);
            }
            trio.runUntil(() -> leader.statistics().space().alarm() == SpaceStatistics.Alarm.NONE);
            trio.cutOnly();
            trio.catchUp(away, trio.leader());

            assertThat(exchanged).isNotDone();
        }
    }

    /// A full store seals its segment after each write, so each of these deletes keeps a small one.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletesInAFullCluster_makeNoNodeCopyTheStore(boolean leaderFails) throws IOException {
        StoreOptions limited = StoreOptions.tiny().toBuilder()
                .retention(Retention.all())
                .zeroAheadBytes(0)
                .quotaBytes(1 << 20)
                .build();
        try (Trio trio = new Trio(new NodeOptions(limited, 8 << 20, 1 << 20))) {
            NodeId leader = trio.leader();
            NodeId away = trio.followers().getFirst();
            NodeId third = trio.followers().getLast();
            Store store = trio.store(leader);
            for (int i = 0; store.statistics().space().alarm() == SpaceStatistics.Alarm.NONE; i++) {
                var _ = store.putAsync(Key.of("key/" + i), Values.of(i + "x3000")); // It may be refused.
                trio.pass(Duration.ofMillis(200));
            }
            trio.catchUp(away, leader);
            CompletableFuture<Void> exchanged = trio.node(away).exchanged();
            trio.cutOnly(away);
            trio.pass(Duration.ofMillis(MessageSender.PATIENCE_MILLIS));

            for (int i = 0; i < 3; i++) {
                store.delete(Key.of("key/" + i));
                trio.pass(Duration.ofSeconds(2));
            }
            assertThat(store.statistics().space().alarm()).isEqualTo(SpaceStatistics.Alarm.OVER_QUOTA);
            trio.cutOnly(leaderFails ? leader : third);
            trio.catchUp(away, leader);

            assertThat(exchanged).isNotDone();
        }
    }

    /// The value is heavier than the backlog can stretch, and the parts for one node are late.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void largeValue_staysForANodeThatIsFetchingIt(boolean lacksAnEntryBefore) throws IOException {
        try (Trio trio = new Trio(new NodeOptions(StoreOptions.tiny(), 32 << 10, 1 << 20))) {
            NodeId leader = trio.leader();
            NodeId slow = trio.followers().getFirst();
            trio.catchUp(slow, leader);
            CompletableFuture<Void> exchanged = trio.node(slow).exchanged();
            trio.lose(envelope -> envelope.from().equals(slow) && envelope.message() instanceof Message.PartRequest);
            if (lacksAnEntryBefore) {
                trio.store(leader).put(Key.of("small"), Values.of("1x5000"));
            }

            trio.store(leader).put(Key.of("large"), Values.of("1x750000"));
            trio.pass(Duration.ofMillis(500));
            trio.lose(_ -> false);
            trio.catchUp(slow, leader);

            assertThat(exchanged).isNotDone();
        }
    }

    @Test
    void backlog_givesWay_whenNewValuesAreRefused() throws IOException {
        StoreOptions limited = OPTIONS.toBuilder().quotaBytes(1 << 20).build();
        try (Trio trio = new Trio(new NodeOptions(limited, 4 << 20, 1 << 20))) {
            Store store = trio.store(trio.leader());
            assertThatThrownBy(() -> IntStream.range(0, 1000)
                            .forEach(i -> store.put(Key.of("more/" + i), Values.of(i + "x3000"))))
                    .isInstanceOf(ResourceExhaustedException.class);

            store.sweep(KeyRange.prefix("more/"), new Sweep.Purge());
            trio.runUntil(() -> store.statistics().space().alarm() == SpaceStatistics.Alarm.NONE);

            store.put("key", "value");
        }
    }

    /// The entries of the other caller weigh next to nothing, but one lies in each segment.
    @Test
    void refusedUpload_givesItsRoomBack_althoughOthersHaveWrittenMeanwhile() throws IOException {
        StoreOptions limited = OPTIONS.toBuilder().quotaBytes(1 << 20).build();
        try (Trio trio = new Trio(new NodeOptions(limited, 8 << 20, 1 << 20))) {
            Store store = trio.store(trio.leader());
            try (Upload upload = store.upload()) {
                while (upload.refusal().isEmpty()) {
                    store.put("key", "value");
                    trio.await(upload.append(ByteBuffer.allocate(limited.segmentBytes() / 2)));
                }
            }

            trio.runUntil(() -> store.statistics().space().alarm() == SpaceStatistics.Alarm.NONE);

            store.put("key", "value");
        }
    }

    /// No node lacks the entry that lies in the first segment of the upload.
    @Test
    void refusedUpload_givesAllItsRoomBack_whenNoNodeLags() throws IOException {
        StoreOptions limited =
                OPTIONS.toBuilder().segmentBytes(1 << 20).quotaBytes(1 << 20).build();
        try (Trio trio = new Trio(new NodeOptions(limited, 8 << 20, 1 << 20))) {
            Store store = trio.store(trio.leader());
            store.put("key", "value");
            try (Upload upload = store.upload()) {
                while (upload.refusal().isEmpty()) {
                    trio.await(upload.append(ByteBuffer.allocate(64 << 10)));
                }
            }

            trio.runUntil(() -> store.statistics().space().alarm() == SpaceStatistics.Alarm.NONE);

            store.put("key", "value");
        }
    }

    /// The node that lags has no room for a snapshot, and the entries that it lacks are gone.
    @Test
    void refusedUpload_givesAllItsRoomBack_whenTheNodeThatLagsMustCopyAnyway() throws IOException {
        StoreOptions limited =
                OPTIONS.toBuilder().segmentBytes(1 << 20).quotaBytes(1 << 20).build();
        try (Trio trio = new Trio(new NodeOptions(limited, 256 << 10, 1 << 20))) {
            Store store = trio.store(trio.leader());
            NodeId lagging = trio.followers().getFirst();
            trio.cutOnly(lagging);
            trio.pass(Duration.ofMillis(MessageSender.PATIENCE_MILLIS));
            for (int i = 0; i < 20; i++) {
                store.put(Key.of("key"), Values.of(i + "x20000"));
            }
            store.sweep(KeyRange.all(), new Sweep.Purge());
            trio.disk(lagging).capacityBytes(0);
            trio.cutOnly();
            trio.runUntil(() -> trio.node(lagging).status().role() == NodeStatus.Role.AWAITING_ROOM);
            store.put("key", "value");
            try (Upload upload = store.upload()) {
                while (upload.refusal().isEmpty()) {
                    trio.await(upload.append(ByteBuffer.allocate(64 << 10)));
                }
            }

            trio.runUntil(() -> store.statistics().space().alarm() == SpaceStatistics.Alarm.NONE);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refusalOfAFullLeader_saysWhoseDiskItIs_atEveryNode(boolean asksTheLeader) throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(OPTIONS))) {
            trio.disk(trio.leader()).capacityBytes(1 << 20);
            Store store =
                    trio.store(asksTheLeader ? trio.leader() : trio.followers().getFirst());

            assertThatThrownBy(() -> IntStream.range(0, 1000)
                            .forEach(i -> store.put(Key.of("key/" + i), Values.of(i + "x3000"))))
                    .hasMessageMatching(
                            "at the leader: the disk is full .* until \\d+ KiB more are free; .* the lead may soon pass .*");
        }
    }

    /// In these small extents, a value takes a little more than twice its length.
    @Test
    void valuesInASegmentOfTheBacklog_areNotMoved_becauseItWouldStay() throws IOException {
        try (Trio trio = new Trio(new NodeOptions(OPTIONS, 8 << 20, 1 << 20))) {
            Store store = trio.store(trio.leader());
            for (int i = 0; i < 40; i++) {
                store.put(Key.of((i % 4 == 0 ? "kept/" : "gone/") + i), Values.of(i + "x20000"));
            }

            store.sweep(KeyRange.prefix("gone/"), new Sweep.Purge());
            store.put("key", "value");

            assertThat(store.statistics().space().usedBytes()).isLessThan(3 * 40 * 20_000);
        }
    }

    /// A sixteenth of it is heap, and a follower whose disk is full stretches it eight times.
    @Test
    void backlog_shrinksWithTheHeap() {
        assertThat(NodeOptions.of(StoreOptions.defaults(), 256L << 20).backlogBytes())
                .isEqualTo(64L << 20);
        assertThat(NodeOptions.of(StoreOptions.defaults(), 8L << 30).backlogBytes())
                .isEqualTo(512L << 20);
    }
}

package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.SpaceStatistics;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.rows.Draft;
import dev.longboat.rows.DraftChunk;
import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests that an upload which is larger than the room that is left gives all of it back, however
/// often it is tried. Nothing is committed in between, and the room is less than a start may
/// replay, so no flush comes by itself.
final class RefusedUploadsTest {
    private static final int ROOM_BYTES = 1 << 20;

    private SimDisk disk = new SimDisk();
    private final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
    private final StoreOptions.Builder options =
            StoreOptions.tiny().toBuilder().replayBytesMax(8 * ROOM_BYTES).ballastBytes(ROOM_BYTES / 4);

    @Test
    void uploadsThatFillTheDisk_giveTheirRoomBack() {
        disk.capacityBytes(ROOM_BYTES);
        checkThatRoomComesBack();
    }

    @Test
    @Tag("ci")
    void uploadsThatExceedTheQuota_giveTheirRoomBack() {
        options.quotaBytes(ROOM_BYTES);
        checkThatRoomComesBack();
    }

    /// While the draft is open no seal helps, and the housekeeping must come to rest anyway.
    @Test
    @Timeout(value = HangTimeout.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void uploadBehindAnOpenDraft_givesItsRoomBack_whenTheDraftIsGivenUp() {
        options.quotaBytes(ROOM_BYTES);
        Draft draft = new Draft(1, List.of(new DraftChunk(List.of(), ByteBuffer.allocate(0))));
        AtomicBoolean isOpen = new AtomicBoolean(true);
        Proposal chunk = new Proposal.Chunk(draft, 0, false, isOpen::get, new Caller(), new CompletableFuture<>());
        try (Store store = open()) {
            store.parts.writer().propose(chunk);
            assertThatThrownBy(() -> uploadTooMuch(store)).hasCauseInstanceOf(ResourceExhaustedException.class);
            assertThat(alarmAfterAWhile(store)).isEqualTo(SpaceStatistics.Alarm.OVER_QUOTA);

            isOpen.set(false);

            assertThat(alarmAfterAWhile(store)).isEqualTo(SpaceStatistics.Alarm.NONE);
        }
    }

    @Test
    void uploadBeforeACrash_givesItsRoomBack_althoughTheFirstSealFails() {
        options.quotaBytes(ROOM_BYTES);
        Store crashed = open();
        Upload upload = crashed.upload();
        while (upload.refusal().isEmpty()) {
            upload.append(ByteBuffer.allocate(4096)).join();
        }
        SimDisk before = disk;
        disk = before.killProcess();
        ModelledStore.abandon(before, crashed);
        try (Store store = open()) {
            disk.plan(Fault.nth(CallKind.WRITE, 1, new FaultEffect.NoSpace()).forGood());
            store.statistics();

            disk.clearFaults();

            assertThat(alarmAfterAWhile(store)).isEqualTo(SpaceStatistics.Alarm.NONE);
        }
    }

    private Store open() {
        return Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), options.build());
    }

    private SpaceStatistics.Alarm alarmAfterAWhile(Store store) {
        clock.advance(Duration.ofMinutes(1));
        store.statistics(); // This gives the housekeeping a turn.
        return store.statistics().space().alarm();
    }

    private void checkThatRoomComesBack() {
        try (Store store = open()) {
            for (int attempt = 1; attempt <= 3; attempt++) {
                assertThatThrownBy(() -> uploadTooMuch(store)).hasCauseInstanceOf(ResourceExhaustedException.class);
                assertThat(alarmAfterAWhile(store))
                        .as("after attempt %d", attempt)
                        .isEqualTo(SpaceStatistics.Alarm.NONE);
            }
            assertThat(store.put("key", "value").revision()).isPositive();
        }
    }

    private static void uploadTooMuch(Store store) {
        try (Upload upload = store.upload()) {
            for (int piece = 0; piece < 64; piece++) {
                upload.append(ByteBuffer.allocate(ROOM_BYTES / 32)).join();
            }
        }
    }
}

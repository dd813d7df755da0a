package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Retention;
import dev.longboat.api.SpaceStatistics;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: readers that keep old files are found in the way before these fill the store, and only if
/// they might. Method: the same keys are overwritten again and again beside readers who stay.
final class SlowReadersTest {
    private static final long ROOM_BYTES = 4 << 20;
    private static final int KEYS = 40;

    private final SimDisk disk = new SimDisk();

    @Test
    void readersWhoWouldUseUpTheQuota_areInTheWayWhileThereIsRoom() {
        try (Store store = open(ROOM_BYTES)) {
            assertInTheWayInTime(store);
        }
    }

    @Test
    void readersWhoWouldFillTheDisk_areInTheWayWhileThereIsRoom() {
        disk.capacityBytes(ROOM_BYTES);
        try (Store store = open(0)) {
            assertInTheWayInTime(store);
        }
    }

    @Test
    @Tag("ci")
    void readerWhoKeepsLessThanIsLeft_isNotInTheWay() {
        try (Store store = open(ROOM_BYTES)) {
            overwrite(store);
            try (Snapshot reader = store.snapshot()) {
                for (int i = 0; i < 50; i++) {
                    overwrite(store);
                    assertThat(reader.isInTheWay()).isFalse();
                }
            }
        }
    }

    /// Adds a reader after each round of writes, until the first one is in the way.
    private static void assertInTheWayInTime(Store store) {
        List<Snapshot> readers = new ArrayList<>();
        do {
            overwrite(store);
            readers.add(store.snapshot());
        } while (!readers.getFirst().isInTheWay());
        assertThat(store.statistics().space().alarm()).isEqualTo(SpaceStatistics.Alarm.NONE);
        assertThat(store.statistics().space().usedBytes()).isBetween(ROOM_BYTES / 3, ROOM_BYTES * 3 / 4);

        readers.subList(1, readers.size()).forEach(Snapshot::close);
        overwrite(store);

        assertThat(readers.getFirst().isInTheWay()).isFalse();
        readers.getFirst().close();
    }

    private static void overwrite(Store store) {
        for (int i = 0; i < KEYS; i++) {
            store.put(Key.of("key" + i), new byte[3000]);
        }
    }

    private Store open(long quotaBytes) {
        return Store.open(
                new StorePorts(disk, new SimClock(ModelledStore.EPOCH_MILLIS), new SimRandomness(7), false),
                SmallStore.OPTIONS.toBuilder()
                        .retention(Retention.newest())
                        .quotaBytes(quotaBytes)
                        .build());
    }
}

package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.SpaceStatistics;
import dev.longboat.api.TrimSettings;
import dev.longboat.backup.internal.Image;
import dev.longboat.engine.internal.core.StoreImages;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// When the quota or the disk runs short, compacted history goes before writes are refused, and no
/// other history does.
@Tag("ci")
final class ReliefTest {
    private static final int CAPACITY_BYTES = 2 << 20;
    private static final TrimSettings A_DAY = new TrimSettings(Optional.of(Duration.ofDays(1)), true);

    private final SimDisk disk = new SimDisk();
    private final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 0", "true, 1000000000000"})
    void steadyWriter_thatCompacts_isNeverRefused_andKeepsItsNewestHistory(boolean byQuota, long gap) {
        try (Store store = open(byQuota, A_DAY)) {
            store.put("first", "stays");
            store.advanceRevision(gap);
            for (int i = 0; i < 600; i++) {
                long revision = put(store, "key/" + i % 10);
                compact(store);
                assertThat(revision - store.oldestRevision()).isGreaterThanOrEqualTo(Math.min(i, 60));
                assertThat(store.statistics().space().alarm()).isEqualTo(SpaceStatistics.Alarm.NONE);
            }

            long undoable = store.revision() - store.oldestRevision();
            assertThat(store.get("first")).isPresent();
            assertThat(store.space().historySince())
                    .contains(Instant.ofEpochSecond(clock.wallMillis() / 1000 - undoable + 1));
        }
    }

    @Test
    void image_thatStaysOpen_costsNeitherQuotaNorHistory_andStaysWhole() {
        try (Store store = open(true, A_DAY)) {
            IntStream.range(0, 90).forEach(i -> put(store, "key/" + i % 10));
            try (Image image = store.core().image()) {
                for (int i = 0; i < 300; i++) {
                    long revision = put(store, "key/" + i % 10);
                    compact(store);
                    assertThat(revision - store.oldestRevision()).isGreaterThanOrEqualTo(60);
                    assertThat(StoreImages.isInTheWay(image)).isFalse();
                }
                assertThat(store.oldestRevision()).isGreaterThan(image.revision());
                assertThat(image.files())
                        .allMatch(file -> image.damageIn(file, 0, file.bytes()).isEmpty());
            }
        }
    }

    @Test
    void image_onAShortDisk_isInTheWay_beforeItCostsHistory() {
        try (Store store = open(false, A_DAY)) {
            IntStream.range(0, 90).forEach(i -> put(store, "key/" + i % 10));
            try (Image image = store.core().image()) {
                for (int i = 0; i < 300 && !StoreImages.isInTheWay(image); i++) {
                    long revision = put(store, "key/" + i % 10);
                    compact(store);
                    assertThat(revision - store.oldestRevision()).isGreaterThanOrEqualTo(60);
                }
                assertThat(StoreImages.isInTheWay(image)).isTrue();
            }
        }
    }

    @Test
    void history_thatFits_staysWhileGarbageGoes() {
        try (Store store = open(true, A_DAY)) {
            for (int i = 0; i < 600; i++) {
                clock.advance(Duration.ofSeconds(1));
                store.put(Key.of("key"), new byte[1000]);
                compact(store);
            }
            store.space().relieve().join();

            assertThat(store.oldestRevision()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void history_thatNobodyHasCompacted_stays(boolean byQuota) {
        try (Store store = open(byQuota, A_DAY)) {
            put(store, "key/0");
            long compacted = put(store, "key/0");
            compact(store);

            fill(store, 1);

            assertThat(store.oldestRevision()).isEqualTo(compacted);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fullStore_takesWritesAgain_afterADeleteAndACompactionAtItsRevision(boolean byQuota) {
        try (Store store = open(byQuota, A_DAY)) {
            fill(store, 1000);

            store.core().deleteAll(KeyRange.prefix("key/"), "");
            compact(store);

            CompletableFuture<Void> relief = store.space().relieve();
            for (int i = 0; i < 5 && !relief.isDone(); i++) { // A pass pauses between two seals.
                clock.advance(Duration.ofMillis(200));
                var _ = store.space().relieve();
            }
            assertThat(relief).isCompleted();
            put(store, "again");
            assertThat(store.statistics().space().usedBytes()).isLessThan(CAPACITY_BYTES / 10);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void history_thatIsKeptForEver_stays_andTheRefusalSaysSo(boolean byQuota) {
        try (Store store = open(byQuota, TrimSettings.defaults())) {
            fill(store, 1);
            compact(store);
            store.space().relieve().join();

            assertThatThrownBy(() -> put(store, "more")).hasMessageContaining("--etcd-history all keeps");
            assertThat(store.oldestRevision()).isEqualTo(1);

            store.configureTrimming(A_DAY);
            put(store, "more");
        }
    }

    @Test
    void history_thatWouldFreeNextToNothing_stays_whileWritesFit() {
        try (Store store = open(true, A_DAY)) {
            IntStream.range(0, 6).forEach(i -> store.put("small", "v" + i));
            for (int i = 0; store.statistics().space().usedBytes() < CAPACITY_BYTES * 0.9; i++) {
                put(store, "key/" + i);
                compact(store);
            }
            CompletableFuture<Void> relief = store.space().relieve();
            // A pass waits a second for readers, and only commits drive a store without threads.
            for (int i = 0; i < 10 && !relief.isDone(); i++) {
                clock.advance(Duration.ofSeconds(1));
                store.put("tick", "");
            }

            assertThat(relief).isCompleted();
            assertThat(store.oldestRevision()).isEqualTo(1);
        }
    }

    @Test
    void store_thatIsFullOfLiveKeys_comesToRest() {
        try (Store store = open(true, A_DAY)) {
            fill(store, 1000);
            compact(store);
            store.space().relieve().join();
            long merges = store.statistics().compactions();

            for (int i = 0; i < 20; i++) {
                clock.advance(Duration.ofSeconds(1));
                assertThat(store.statistics().compactions()).isEqualTo(merges);
            }
        }
    }

    /// The clock stands still, so a stall lasts as long as this machine needs.
    @Test
    void writer_thatOutrunsTheMerges_waitsForThem() {
        StoreOptions options = options(true).toBuilder()
                .quotaBytes(128 << 10)
                .compactionBytesPerSecond(1L << 40)
                .build();
        try (Store store = Store.open(new StorePorts(disk, clock, new SimRandomness(7), true), options)) {
            store.configureTrimming(A_DAY);
            for (int i = 0; i < 100; i++) {
                store.put(Key.of("key"), new byte[25_000]);
                compact(store);
            }

            assertThat(store.oldestRevision()).isGreaterThan(90);
        }
    }

    private static StoreOptions options(boolean byQuota) {
        return StoreOptions.tiny().toBuilder()
                .frameBytesMax(64 << 10)
                .extentBytes(30_000)
                .zeroAheadBytes(0)
                .ballastBytes(256 << 10)
                .quotaBytes(byQuota ? CAPACITY_BYTES : 0)
                .build();
    }

    private void fill(Store store, int keys) {
        assertThatThrownBy(() -> IntStream.range(0, 1000).forEach(i -> put(store, "key/" + i % keys)))
                .isInstanceOf(ResourceExhaustedException.class)
                .hasMessageNotContaining("--etcd-history");
    }

    private long put(Store store, String key) {
        clock.advance(Duration.ofSeconds(1));
        return store.put(Key.of(key), new byte[12_000]).revision();
    }

    private static void compact(Store store) {
        store.core().compactAsync(store.revision(), new Caller()).join();
    }

    private Store open(boolean byQuota, TrimSettings settings) {
        if (!byQuota) {
            disk.capacityBytes(CAPACITY_BYTES + (384 << 10));
        }

        Store store = Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), options(byQuota));
        store.configureTrimming(settings);
        return store;
    }
}

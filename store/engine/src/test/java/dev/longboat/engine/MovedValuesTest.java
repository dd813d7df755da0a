package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: a value that a merge has moved is not read again without need, neither by a start after a
/// normal close nor if it was cached. Method: a store with threads, where merges move values after
/// the flush that began them.
final class MovedValuesTest {
    private static final Key OLD = Key.of("old");

    private final SimDisk disk = new SimDisk();
    private final Samples samples = new Samples(99);

    @Test
    @Tag("ci")
    void movedValueThatRotsAfterAClose_keepsNoStoreFromStarting() {
        byte[] value = samples.bytes(5000);
        try (Store store = open(DamagePassedByTest.OPTIONS)) {
            store.put(OLD, value);
            awaitMove(store);
        }
        DamagePassedByTest.flip(disk, value);

        try (Store store = open(DamagePassedByTest.OPTIONS)) {
            assertThatThrownBy(() -> store.get(OLD).orElseThrow().value().bytes())
                    .isInstanceOf(CorruptionException.class);
        }
    }

    /// The value rots on the disk, so only the cache can answer.
    @ParameterizedTest
    @ValueSource(ints = {5000, 100_000})
    @Tag("ci")
    void cachedValue_staysCached_whenItIsMoved(int length) {
        byte[] value = samples.bytes(length);
        try (Store store = open(
                DamagePassedByTest.OPTIONS.toBuilder().memoryBytes(64 << 20).build())) {
            store.put(OLD, value);
            assertThat(store.get(OLD).orElseThrow().value().bytes()).isEqualTo(value);
            awaitMove(store);
            DamagePassedByTest.flip(disk, value);

            assertThat(store.get(OLD).orElseThrow().value().bytes()).isEqualTo(value);
        }
    }

    /// Writes garbage until the first segment is gone.
    private void awaitMove(Store store) {
        String first = DamagePassedByTest.files(disk, "journal/").getFirst();
        await().atMost(HangTimeout.DURATION).pollInterval(Duration.ofMillis(20)).until(() -> {
            store.put(Key.of("other"), samples.bytes(3000));
            return !DamagePassedByTest.files(disk, "journal/").contains(first);
        });
    }

    private Store open(StoreOptions options) {
        return Store.open(new StorePorts(disk, Clock.system(), new SimRandomness(7), true), options);
    }
}

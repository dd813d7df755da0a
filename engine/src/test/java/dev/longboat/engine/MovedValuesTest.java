package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.disk.Clock;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Goal: after a normal close, no start reads a value that a merge has moved. Method: a store with
/// threads, where merges move values after the flush that began them.
final class MovedValuesTest {
    private static final Key OLD = Key.of("old");

    private final SimDisk disk = new SimDisk();
    private final Samples samples = new Samples(99);

    @Test
    void movedValueThatRotsAfterAClose_keepsNoStoreFromStarting() {
        byte[] value = samples.bytes(5000);
        try (Store store = open()) {
            store.put(OLD, value);
            String first = DamagePassedByTest.files(disk, "journal/").getFirst();
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> {
                        store.put(Key.of("other"), samples.bytes(3000));
                        return !DamagePassedByTest.files(disk, "journal/").contains(first);
                    });
        }
        DamagePassedByTest.flip(disk, value);

        try (Store store = open()) {
            assertThatThrownBy(() -> store.get(OLD).orElseThrow().value().bytes())
                    .isInstanceOf(CorruptionException.class);
        }
    }

    private Store open() {
        StorePorts ports = new StorePorts(disk, Clock.system(), new SimRandomness(7), true);
        return Store.open(ports, DamagePassedByTest.OPTIONS);
    }
}

package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The first read of a new large value finds its first extents in the cache.
final class CachedExtentsTest {
    private static final int EXTENT_BYTES = 4096;

    @ParameterizedTest
    @CsvSource({"4, 4", "20, 8"})
    void firstRead_findsTheFirstExtents(int extents, long cached) {
        StoreOptions options =
                StoreOptions.builder().extentBytes(EXTENT_BYTES).ballastBytes(0).build();
        byte[] value = new byte[extents * EXTENT_BYTES];
        new SplittableRandom(1).nextBytes(value);
        try (Store store =
                Store.open(new StorePorts(new SimDisk(), new SimClock(1000), new SimRandomness(7), false), options)) {
            store.put(Key.of("large"), value);

            assertThat(store.get(Key.of("large")).orElseThrow().value().bytes()).isEqualTo(value);
            assertThat(store.parts.valueCache().statistics().hits()).isEqualTo(cached);
        }
    }
}

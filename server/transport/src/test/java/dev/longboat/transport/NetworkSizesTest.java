package dev.longboat.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Loops and their caches follow the memory, and two processors keep Netty's sizes.
final class NetworkSizesTest {
    @ParameterizedTest
    @CsvSource({
        "1, 38, 1, 256",
        "2, 38, 2, 256",
        "2, 1024, 2, 256",
        "64, 38, 2, 256",
        "192, 192, 6, 64",
        "8, 1024, 8, 256",
        "192, 1024, 32, 64"
    })
    void loopsAndCaches_fitTheMemory(int processors, long mib, int loops, int cached) {
        NetworkSizes sizes = new NetworkSizes(processors, mib << 20);

        assertThat(sizes.loops()).isEqualTo(loops);
        assertThat(sizes.cached(256)).isEqualTo(cached);
    }
}

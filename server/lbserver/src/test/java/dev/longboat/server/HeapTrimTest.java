package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// When a server asks for a collection.
final class HeapTrimTest {
    private final HeapTrim trim = new HeapTrim();

    @Test
    void heap_isCollectedAfterABurst_untilItNoLongerShrinks() {
        assertThat(looks(1L << 30, 100, 900, 900, 900)).containsOnly(false);
        assertThat(looks(1 << 20, 900, 900, 200, 190)).containsOnly(true);
        assertThat(looks(1 << 20, 190, 190, 210)).containsOnly(false);
        assertThat(looks(1 << 20, 400)).containsOnly(true);
    }

    @Test
    void heap_isLeftAlone_whileTheProcessIsBusy() {
        assertThat(trim.isDue(1 << 20, HeapTrim.LOOK, 900 << 20)).isFalse();
        assertThat(trim.isDue(1 << 20, Duration.ofSeconds(1), 900 << 20)).isTrue();
    }

    private List<Boolean> looks(long allocatedBytes, long... heapMib) {
        return Arrays.stream(heapMib)
                .mapToObj(mib -> trim.isDue(allocatedBytes, Duration.ZERO, mib << 20))
                .toList();
    }
}

package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// When a server asks for a collection. `lbbench burst` measures what that gains.
final class HeapTrimTest {
    private final HeapTrim trim = new HeapTrim();

    @Test
    void heap_isCollectedAfterABurst_untilItNoLongerShrinks() {
        assertThat(looks(HeapTrim.LOOK, 100, 900, 900, 900)).containsOnly(false);
        assertThat(looks(Duration.ZERO, 900, 900, 200, 190)).containsOnly(true);
        assertThat(looks(Duration.ZERO, 190, 190, 210)).containsOnly(false);
        assertThat(looks(Duration.ZERO, 400)).containsOnly(true);
    }

    private List<Boolean> looks(Duration used, long... heapMib) {
        return Arrays.stream(heapMib)
                .mapToObj(mib -> trim.isDue(used, mib << 20))
                .toList();
    }
}

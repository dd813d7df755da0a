package dev.longboat.engine.internal.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.manifest.Totals;
import dev.longboat.testkit.SimClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// A burst is told by the rate of changes since the last sample.
final class WriteBurstsTest {
    private static final long OLD_PUTS = 50_000_000;

    private final SimClock clock = new SimClock();
    private final WriteBursts bursts = new WriteBursts(clock, new Totals(0, 0, OLD_PUTS, 0), true);

    @Test
    void burst_beginsWithFastPutsOrDeletes_andEndsWithThem() {
        assertThat(after(1000, 5_000, 0)).isFalse();
        assertThat(after(1000, 105_000, 0)).isTrue();
        assertThat(after(1000, 105_000, 100_000)).isTrue();
        assertThat(after(WriteBursts.SAMPLE_MILLIS, 105_010, 100_000)).isFalse();
    }

    @Test
    void stepsInQuickSuccession_neitherBeginNorEndABurst() {
        assertThat(after(1, 1000, 0)).isFalse();
        assertThat(after(1000, 100_000, 0)).isTrue();
        assertThat(after(1, 100_000, 0)).isTrue();
    }

    private boolean after(long millis, long puts, long deletes) {
        clock.advance(Duration.ofMillis(millis));
        bursts.observe(new Totals(0, 0, OLD_PUTS + puts, deletes));
        return bursts.isOn();
    }
}

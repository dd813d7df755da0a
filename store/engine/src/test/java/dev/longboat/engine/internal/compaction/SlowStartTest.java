package dev.longboat.engine.internal.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.internal.base.Pace;
import dev.longboat.engine.internal.base.WorkerDriver;
import dev.longboat.testkit.SimClock;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: merges are slow after a start only while nobody needs them.
/// Method: a merge of one MiB, and a pace that adds up what it is charged.
final class SlowStartTest {
    private static final long MIB = 1 << 20;

    private final SimClock clock = new SimClock();
    private boolean isUrgent;
    private boolean needsRoom;

    private final WorkerDriver.Work merge = new WorkerDriver.Work() {
        @Override
        public boolean step(Pace pace) throws IOException {
            for (int row = 0; row < 1024; row++) {
                pace.spend(1024);
            }
            return true;
        }

        @Override
        public boolean isUrgent() {
            return isUrgent;
        }
    };

    @ParameterizedTest
    @ValueSource(strings = {"time", "flushes", "vacuum", "room"})
    void merge_isSlow_untilAnyReasonEndsThat(String reason) throws IOException {
        SlowStart start = new SlowStart(merge, () -> needsRoom, clock, 128 * MIB);
        for (int flush = 0; flush < SlowStart.FLUSHES_MAX; flush++) {
            start.noteFlush();
        }
        assertThat(charged(start)).isEqualTo(128 * MIB);

        switch (reason) {
            case "time" -> clock.advance(SlowStart.LENGTH);
            case "flushes" -> start.noteFlush();
            case "vacuum" -> isUrgent = true;
            default -> needsRoom = true;
        }

        assertThat(charged(start)).isEqualTo(MIB);
    }

    @Test
    void paceThatIsSlowAlready_stays() throws IOException {
        assertThat(charged(new SlowStart(merge, () -> false, clock, MIB / 8))).isEqualTo(MIB);
    }

    private static long charged(SlowStart start) throws IOException {
        AtomicLong bytes = new AtomicLong();
        start.step(bytes::addAndGet);
        return bytes.get();
    }
}

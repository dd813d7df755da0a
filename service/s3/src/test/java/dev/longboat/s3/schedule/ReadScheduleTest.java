package dev.longboat.s3.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.SimClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The reads of a period are spread, and outlast restarts.
final class ReadScheduleTest {
    @Test
    void serverThatRestartsDaily_readsEachObjectOnceAWeek() {
        SimClock clock = new SimClock();
        Set<Integer> objects = IntStream.range(0, 700).boxed().collect(Collectors.toSet());
        List<Integer> read = new ArrayList<>();
        for (int day = 0; day < 7; day++) {
            ReadSchedule<Integer> schedule = new ReadSchedule<>(Duration.ofDays(7), clock);
            assertThat(schedule.due(objects)).isEmpty();
            clock.advance(Duration.ofDays(1));

            assertThat(schedule.due(objects)).hasSizeBetween(50, 150);
            read.addAll(schedule.due(objects));
        }
        assertThat(read).containsExactlyInAnyOrderElementsOf(objects);
    }
}

package dev.longboat.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.longboat.concurrent.WorkerOptions;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The tries and pauses of jobs, and how they are stored.
final class RetryPolicyTest {
    private static final RetryPolicy WORKERS = RetryPolicy.ofWorkers(OptionalInt.empty(), WorkerOptions.of(1));

    private static RetryPolicy runNext(int timeoutSeconds) {
        return RetryPolicy.ofLoop(RetryPolicy.Call.RUN_NEXT, OptionalInt.empty(), Duration.ofSeconds(timeoutSeconds));
    }

    @Test
    void pauseOfRunNext_doublesUpToTheTimeout() {
        assertThat(IntStream.of(1, 2, 3, 64).mapToObj(runNext(30)::dueMillis))
                .containsExactly(400L, 800L, 1600L, 10_000L);
        assertThat(runNext(1).dueMillis(3)).isEqualTo(1000);
        assertThat(runNext(0).dueMillis(3)).isEqualTo(50);
        assertThat(runNext(0).yieldMillis(3, 0)).isEqualTo(1600);
        assertThat(runNext(0).yieldMillis(3, 2000)).isEqualTo(18_000);
        assertThat(runNext(30).restMillis()).isEqualTo(9400);
    }

    @Test
    void triesOfWorkers_lastAboutAnHour_andLeaveThoseOfRunNext() {
        long millis = 0;
        JobState state = JobState.NEW.claimed(false).failed("down");
        while (!WORKERS.isSpent(state)) {
            millis += WORKERS.yieldMillis(state.tries(), 0);
            state = state.claimed(false).failed("down");
        }
        assertThat(Duration.ofMillis(millis).toMinutes()).isEqualTo(58);
        assertThat(new String(state.encode(), UTF_8)).isEqualTo("0 [20,0,0,0,0] down");
        assertThat(runNext(30).isSpent(state)).isFalse();
    }

    @Test
    void state_isReadAsItWasWritten_whateverItsReason() {
        JobState running = JobState.NEW.claimed(true);
        assertThat(running.encode()).asString(UTF_8).isEqualTo("1");
        assertThat(running.failed("down").encode()).asString(UTF_8).isEqualTo("1 down");
        for (String reason : List.of("", " ", " a\nb ", "7", "[1,2,3,4,5] a", "é".repeat(2000))) {
            for (JobState state : List.of(
                    running.failed(reason),
                    running.deferred(reason).doubted().orElseThrow(),
                    running.refused(9, reason))) {
                assertThat(JobState.decode(state.encode())).isEqualTo(state);
            }
        }
    }

    @Test
    void optionsWithoutSense_areRefused() {
        WorkerOptions one = WorkerOptions.of(1);
        Duration day = Duration.ofDays(1);
        assertThatIllegalArgumentException().isThrownBy(() -> WorkerOptions.of(0));
        assertThatIllegalArgumentException().isThrownBy(() -> one.withTimeLimit(Duration.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> one.withPauses(Duration.ZERO, day));
        assertThatIllegalArgumentException().isThrownBy(() -> one.withPauses(day, day.minusHours(1)));
        assertThatIllegalArgumentException().isThrownBy(() -> one.withDecodeGrace(day.negated()));
    }
}

package dev.longboat.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.longboat.concurrent.WorkerOptions;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The tries and pauses of jobs, and how they are stored.
final class RetryPolicyTest {
    private static final RetryPolicy WORKERS = RetryPolicy.ofWorkers(OptionalInt.empty(), WorkerOptions.of(1));

    private static RetryPolicy runNext(int timeoutSeconds) {
        return RetryPolicy.ofLoop(OptionalInt.empty(), Duration.ofSeconds(timeoutSeconds));
    }

    @Test
    void restOfRunNext_doublesUpToTheTimeout_andIsShortAfterTheLastTry() {
        assertThat(IntStream.rangeClosed(1, 5).mapToObj(tries -> runNext(30).restMillis(JobState.plain(tries, "no"))))
                .containsExactly(400L, 800L, 1600L, 3200L, 400L);
        assertThat(runNext(1).restMillis(JobState.plain(3, "no"))).isEqualTo(1000);
        assertThat(runNext(0).restMillis(JobState.plain(3, "no"))).isEqualTo(50);
    }

    @Test
    void restOfRunNext_outgrowsTheTimeout_whileTheStoreStaysFull() {
        assertThat(Stream.iterate(JobState.NEW.deferred("full"), state -> state.deferred("full"))
                        .limit(7)
                        .map(runNext(0)::restMillis))
                .containsExactly(50L, 50L, 50L, 50L, 50L, 10_000L, 10_000L);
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

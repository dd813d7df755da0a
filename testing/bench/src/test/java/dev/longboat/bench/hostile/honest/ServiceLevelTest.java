package dev.longboat.bench.hostile.honest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Tests that hostile clients may slow honest ones down only by a fixed factor, compared with the
/// same number of honest clients in their place.
final class ServiceLevelTest {
    private static final ServiceLevel BESIDE_HONEST = new ServiceLevel(1_000, 40, 0, 5_000, "");

    @Test
    void quarterOfTheThroughput_isEnough_andLessIsNot() {
        assertThat(delays(new ServiceLevel(250, 40, 0, 1_250, ""))).isEmpty();
        assertThat(delays(new ServiceLevel(249, 40, 0, 1_245, "")))
                .containsExactly("honest clients are answered 249 calls a second, and 1,000 beside honest ones");
    }

    @Test
    void p99_mayBeTenTimesAsLong_andIsNeverTooLongUpToAQuarterOfASecond() {
        assertThat(delays(new ServiceLevel(1_000, 400, 0, 5_000, ""))).isEmpty();
        assertThat(delays(new ServiceLevel(1_000, 401, 0, 5_000, "")))
                .containsExactly("the p99 of honest clients is 401 ms, and 40 ms beside honest ones");
        ServiceLevel quick = new ServiceLevel(1_000, 2, 0, 5_000, "");
        assertThat(new ServiceLevel(1_000, 250, 0, 5_000, "").delays(quick)).isEmpty();
    }

    @Test
    void oneCallInAHundred_mayBeRefused() {
        assertThat(new ServiceLevel(1_000, 40, 50, 5_000, "a set: OVERLOADED").hasFewRefusals())
                .isTrue();
        assertThat(new ServiceLevel(1_000, 40, 51, 5_000, "a set: OVERLOADED").hasFewRefusals())
                .isFalse();
    }

    /// Tests invariant F4.
    @Test
    void callWithoutAnAnswer_isNoThroughput_butItsTimeCounts() {
        ServiceClock clock = new ServiceClock();
        clock.answered(TimeUnit.MILLISECONDS.toNanos(1));
        clock.refused(TimeUnit.MILLISECONDS.toNanos(1), "a get: OVERLOADED");
        clock.unanswered(TimeUnit.SECONDS.toNanos(5));
        clock.ran(TimeUnit.SECONDS.toNanos(2));
        ServiceLevel service = clock.service();
        assertThat(service.perSecond()).isEqualTo(0.5);
        assertThat(service.p99Millis()).isGreaterThan(4_900);
        assertThat(service.refusals()).isEqualTo(1);
        assertThat(service.calls()).isEqualTo(3);
        assertThat(service.refusal()).contains("OVERLOADED");
    }

    private static List<String> delays(ServiceLevel service) {
        return service.delays(BESIDE_HONEST);
    }
}

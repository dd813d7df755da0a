package dev.longboat.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.SimClock;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks which rejections of a certificate count as calls of [FormerMembers].
final class FormerMembersTest {
    @ParameterizedTest
    @CsvSource({"8,400,true", "3,2000,false", "50,10,false", "50,10000,false"})
    void rejections_countOnlyWhileTheyGoOn(int calls, int pauseMillis, boolean isWarned) {
        SimClock clock = new SimClock();
        FormerMembers callers = new FormerMembers(clock);
        for (int i = 0; i < calls; i++) {
            clock.advance(Duration.ofMillis(pauseMillis));
            callers.noteDistrust("127.0.0.5");
        }

        assertThat(callers.warning("n1").isPresent()).isEqualTo(isWarned);
        callers.warning("n1").ifPresent(it -> assertThat(it).contains("or a client", "may be"));
        clock.advance(Duration.ofSeconds(6));
        assertThat(callers.warning("n1")).isEmpty();
    }
}

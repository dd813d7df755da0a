package dev.longboat.bench.checking;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Tests that the exit code distinguishes a run without violations, a run with violations, and a
/// fault test that did not run (F3).
final class TrialTest {
    private final Trial trial = new Trial();

    @Test
    void cleanFindings_areASuccess() throws Exception {
        assertThat(trial.run("nothing", Optional.empty(), trial.findings::round))
                .isZero();
    }

    @Test
    void findingsOfNoFault_areNoSuccess() throws Exception {
        assertThat(trial.run("nothing", Optional.empty(), () -> {})).isEqualTo(77);
    }

    @Test
    void minutes_limitTheRounds() {
        assertThat(trial.goesOn()).isTrue();
        assertThat(CommandLine.populateCommand(new Trial(), "--minutes=0").goesOn())
                .isFalse();
    }

    @Test
    void violation_isAFailure_andEndsTheRounds() throws Exception {
        int code = trial.run("nothing", Optional.empty(), () -> {
            trial.findings.round();
            trial.findings.tally().compared(false, () -> "a write is gone");
        });
        assertThat(code).isEqualTo(1);
        assertThat(trial.goesOn()).isFalse();
    }

    @Test
    void faultTestThatLacksSomething_isNotRun() throws Exception {
        int code = trial.run("nothing", Optional.of("no root"), () -> {
            throw new AssertionError("it ran");
        });
        assertThat(code).isEqualTo(77);
    }
}

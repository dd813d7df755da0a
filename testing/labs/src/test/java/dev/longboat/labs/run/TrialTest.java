package dev.longboat.labs.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Tests that the exit code distinguishes a run without violations, a run with violations, and a
/// laboratory that did not run (F3).
final class TrialTest {
    private final Trial trial = new Trial("nothing", new Plan());

    @Test
    void cleanFindings_areASuccess() throws Exception {
        int code = trial.run(Optional.empty(), subject -> {
            Findings findings = new Findings(subject.name());
            findings.round();
            return findings;
        });
        assertThat(code).isZero();
    }

    @Test
    void findingsOfNoFault_areNoSuccess() throws Exception {
        assertThat(trial.run(Optional.empty(), subject -> new Findings(subject.name())))
                .isEqualTo(77);
    }

    @Test
    void minutes_limitTheRounds() {
        Findings findings = new Findings("Longboat");
        assertThat(new Plan().hasTimeFor(findings)).isTrue();
        assertThat(CommandLine.populateCommand(new Plan(), "--minutes=0").hasTimeFor(findings))
                .isFalse();
    }

    @Test
    void violation_isAFailure() throws Exception {
        int code = trial.run(Optional.empty(), subject -> {
            Findings findings = new Findings(subject.name());
            findings.round();
            findings.tally().compared(false, () -> "a write is gone");
            return findings;
        });
        assertThat(code).isEqualTo(1);
    }

    @Test
    void laboratoryThatLacksSomething_isNotRun() throws Exception {
        int code = trial.run(Optional.of("no root"), _ -> {
            throw new AssertionError("it ran");
        });
        assertThat(code).isEqualTo(77);
    }
}

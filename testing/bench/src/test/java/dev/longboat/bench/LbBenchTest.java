package dev.longboat.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the commands of `lbbench`.
final class LbBenchTest {
    @Test
    void commands_areFew() {
        assertThat(LbBench.program().getSubcommands()).hasSizeLessThanOrEqualTo(20);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"demo", "demo classic", "lab power-cut --fs xfs --rounds 3", "lab hostile --slices 1 --busy"})
    void commandsOfTheMakefile_areUnderstood(String line) {
        assertThatNoException().isThrownBy(() -> LbBench.program().parseArgs(line.split(" ", -1)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lab",
                "lab flood",
                "lab cluster --faults flood=1",
                "lab sites --faults cut=-1",
                "lab crash --against mongo",
                "lab damage --against etcd"
            })
    void unknownFault_isWrongUsage(String line) {
        assertThat(LbBench.program().execute(line.split(" ", -1))).isEqualTo(2);
    }
}

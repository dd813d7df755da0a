package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that `.ci/run` runs all its stages, and adds up what they report.
final class StagesTest {
    private static final String GOOD = "echo 5 passed, 0 failed, 0 skipped";

    private final Shell shell;

    StagesTest(@TempDir Path directory) {
        shell = new Shell(directory);
    }

    @Test
    void goodStages_areTimedAndAddedUp() throws Exception {
        Shell.Ended ended = runWithFirstStage(GOOD);
        assertThat(ended.output())
                .containsPattern("make test-ci +\\d+:\\d\\d  passed: 5")
                .endsWith("\n15 passed, 0 failed, 0 skipped\n");
        assertThat(ended.code()).isZero();
    }

    @Test
    void failedTests_stopNoLaterStage() throws Exception {
        Shell.Ended ended = runWithFirstStage("echo 1 passed, 2 failed, 3 skipped; false");
        assertThat(ended.output()).endsWith("\n11 passed, 2 failed, 3 skipped\n");
        assertThat(ended.code()).isEqualTo(1);
    }

    @Test
    void stageThatFailsWithoutCounts_isOneFailure() throws Exception {
        Shell.Ended ended = runWithFirstStage("false");
        assertThat(ended.output()).endsWith("\n10 passed, 1 failed, 0 skipped\n");
        assertThat(ended.code()).isEqualTo(1);
    }

    private Shell.Ended runWithFirstStage(String command) throws Exception {
        shell.copy(".ci/run");
        shell.program("scripts/setup", "#!/bin/sh\n");
        shell.write("Makefile", "test:\n\t@" + command + "\ntest-ci lint:\n\t@" + GOOD + "\n");
        return shell.run(Map.of("MAKEFLAGS", ""), ".ci/run");
    }
}

package dev.longboat.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.testkit.Effort;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Cuts the power before, during and after every call that a workload makes to the disk, and again
/// at every call of the recovery. Acknowledged entries are there, whole and in order (J1, J2). What
/// one recovery has shown, the next one shows too (J7). No state is refused. With a bug planted in
/// the journal, the same test must fail, because only then does its success prove something.
class JournalCrashTest {
    private static final int STEPS = 60;
    private static final int SEEDS = 6;

    @Test
    void cutAnywhere_losesNothingAcknowledged() throws IOException {
        int seeds = Effort.of(1, SEEDS);
        long states = 0;
        long deep = 0;
        for (long seed = 1; seed <= seeds; seed++) {
            CrashStates crashes = cutEverywhere(new SimDisk(), PlantedBug.NONE, seed, 20);
            states += crashes.states();
            deep += crashes.deepStates();
        }
        assertThat(states).isGreaterThan(Effort.of(1_000, 10_000));
        assertThat(deep).isGreaterThan(states / 10);
    }

    @Test
    @Tag("ci")
    void cutAnywhere_onWindows_losesNothingAcknowledged() throws IOException {
        for (long seed = 1; seed <= Effort.of(1, SEEDS); seed++) {
            CrashStates crashes = cutEverywhere(new SimDisk().likeWindows(), PlantedBug.NONE, seed, 20);
            assertThat(crashes.states()).isGreaterThan(1_000);
        }
    }

    @ParameterizedTest
    @EnumSource(
            names = {"NONE", "FULL_BATCH_IS_NOT_TAKEN_BACK", "FAILED_SYNC_IS_RETRIED"},
            mode = EnumSource.Mode.EXCLUDE)
    @Tag("ci")
    void plantedBug_isFound(PlantedBug bug) {
        assertThatThrownBy(() -> {
                    for (long seed = 1; seed <= SEEDS; seed++) {
                        cutEverywhere(new SimDisk(), bug, seed, Integer.MAX_VALUE);
                    }
                })
                .describedAs(bug.name())
                .isInstanceOf(AssertionError.class);
    }

    private static CrashStates cutEverywhere(SimDisk disk, PlantedBug bug, long seed, int everyNthTwice)
            throws IOException {
        Promises promises = new Promises();
        CrashStates crashes = new CrashStates(promises, bug, seed, everyNthTwice);
        disk.onEveryCall(crashes::at);
        JournalWorkload workload = new JournalWorkload(disk, bug, promises, seed);
        workload.run(STEPS);
        workload.close();
        disk.rethrowListenerFailure();
        return crashes;
    }
}

package dev.longboat.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.compare.LoadOptions;
import dev.longboat.bench.compare.PrefixExperiment;
import dev.longboat.bench.compare.StoresOptions;
import dev.longboat.bench.compare.SyncExperiment;
import dev.longboat.bench.growth.MemoryExperiment;
import dev.longboat.bench.load.Workload;
import dev.longboat.rig.Door;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Tests the options and values that `lbbench` keeps for scripts of the first release.
final class DeprecatedOptionsTest {
    @Test
    void millis_isTheLengthOfASlice() {
        LoadOptions load = CommandLine.populateCommand(new LoadOptions(), "--millis", "40");
        assertThat(load.slice()).isEqualTo(Duration.ofMillis(40));
    }

    @Test
    void letters_nameTheClassicInterfaces() {
        assertThat(Stream.of("a", "c", "d", "e").map(Door::named))
                .containsExactly(Door.BASIC, Door.TIMESTAMP, Door.COUNTER, Door.TEXT);
    }

    @Test
    void keys_isTheNumberOfPairs() {
        StoresOptions stores = CommandLine.populateCommand(new StoresOptions(), "--keys", "7,9");
        assertThat(stores.workloads("4k")).extracting(Workload::pairs).containsExactly(7L, 9L);
    }

    @Test
    void help_leavesThemOut() {
        CommandLine prefix = new CommandLine(new PrefixExperiment());
        assertThat(prefix.parseArgs("--slices", "2").matchedOptionValue("--slices", 0))
                .isEqualTo(2);
        assertThat(prefix.getUsageMessage()).contains("--rounds").doesNotContain("--slices", "--keys");
        assertThat(LbBench.program().getUsageMessage()).doesNotContain("crash-lab");
        assertThat(new CommandLine(new SyncExperiment()).getUsageMessage()).doesNotContain("--millis");
        assertThat(new CommandLine(new MemoryExperiment()).getUsageMessage()).doesNotContain("--pace");
    }
}

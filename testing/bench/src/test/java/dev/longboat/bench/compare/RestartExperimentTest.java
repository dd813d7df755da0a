package dev.longboat.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.load.Workload;
import dev.longboat.engine.StoreOptions;
import org.junit.jupiter.api.Test;

/// Tests that a server is killed when its next start has almost the most to replay.
final class RestartExperimentTest {
    @Test
    void pairsWrittenBeforeAKill_fillTheJournalUpToWhereAStoreBeginsAnew() {
        for (int valueBytes : new int[] {4096, 1 << 20}) {
            Workload workload = Workload.of(1_000_000, valueBytes);
            long bytes = RestartExperiment.replayedPairs(workload) * (workload.keyBytes() + valueBytes);
            long most = StoreOptions.defaults().replayBytesMax();
            assertThat(bytes).isBetween(most * 3 / 4, most * 15 / 16);
        }
    }

    @Test
    void smallPairsWrittenBeforeAKill_almostFillAMemtable() {
        long pairs = RestartExperiment.replayedPairs(Workload.of(1_000_000, 512));
        int most = StoreOptions.defaults().memtableRowsMax();
        assertThat(pairs).isBetween(most * 3L / 4, most * 15L / 16);
    }
}

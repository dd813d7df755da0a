package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.Effort;
import dev.longboat.testkit.Seeds;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the [Simulation] with many seeds. It shows RA1 to RA11, RA13 to RA18, RA21 and RA22, and
/// most seeds make copies (RA6). `make sim TEST=cluster MINUTES=30` runs it at length.
final class ClusterTest {
    @Test
    @Tag("ci")
    void cluster_underEveryFault_keepsItsPromises() {
        Map<String, Long> tally = new ConcurrentHashMap<>();
        Seeds.of(ClusterTest.class).runOnThreads(200, seed -> {
            try {
                Simulation.run(seed).tally().forEach((what, count) -> tally.merge(what, count, Long::sum));
            } catch (AssertionError | RuntimeException e) {
                System.out.printf("seed %d fails: %.200s%n", seed, e); // The search may go on for an hour.
                throw e;
            }
            tally.merge("seeds", 1L, Long::sum);
        });
        new TreeMap<>(tally).forEach((what, count) -> System.out.printf("%,14d  %s%n", count, what));

        if (tally.getOrDefault("seeds", 0L) >= 25) {
            assertThat(tally)
                    .containsKeys(
                            "writes of unknown outcome",
                            "writes answered at a follower",
                            "remote writes delayed",
                            "remote writes duplicated",
                            "remote writes found applied",
                            "remote writes found void",
                            "planned stops",
                            "backups restored",
                            "majorities that serve beside faults",
                            "open entries damaged",
                            "parts",
                            "reverts",
                            "leases renewed",
                            "long leases renewed",
                            "keys refreshed",
                            "events watched",
                            "stores exchanged",
                            "disks wiped",
                            "files damaged",
                            "files removed",
                            "damage healed",
                            "old snapshots restored",
                            "duplicates turned away",
                            "reforms: Promote",
                            "reforms: Remove",
                            "reforms: HandOver");
        }
        if (tally.getOrDefault("seeds", 0L) >= 100) {
            assertThat(tally).containsKeys("prefixes trimmed", "reads of forgotten prefixes refused");
        }
    }

    @Test
    void sameSeed_givesTheSameTrace() {
        for (long seed = 0; seed < Effort.of(1, 5); seed++) {
            assertThat(Simulation.run(seed)).isEqualTo(Simulation.run(seed));
        }
        assertThat(Simulation.run(0).trace()).isNotEqualTo(Simulation.run(1).trace());
    }
}

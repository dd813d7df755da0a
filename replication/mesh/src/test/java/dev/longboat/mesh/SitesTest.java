package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.Effort;
import dev.longboat.testkit.Seeds;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the [Simulation] with many seeds. It shows ME1, ME2, ME3, ME4 and E24.
/// `make sim TEST=sites COUNT=10000` runs it at length.
final class SitesTest {
    @Test
    @Tag("ci")
    void sites_underEveryFault_becomeEqualAndLoseNothing() {
        Map<String, Long> tally = new ConcurrentHashMap<>();
        Seeds.of(SitesTest.class).runOnThreads(320, seed -> {
            Simulation.run(seed).tally().forEach((what, count) -> tally.merge(what, count, Long::sum));
            tally.merge("seeds", 1L, Long::sum);
        });
        new TreeMap<>(tally).forEach((what, count) -> System.out.printf("%,14d  %s%n", count, what));

        if (tally.getOrDefault("seeds", 0L) >= 40) {
            assertThat(tally).containsKeys("conflicts", "pages: MORE", "pages: TOO_OLD", "pages: SET_BACK");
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

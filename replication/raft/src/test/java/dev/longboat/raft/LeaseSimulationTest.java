package dev.longboat.raft;

import dev.longboat.testkit.Seeds;
import org.junit.jupiter.api.Test;

/// Runs the [LeaseSimulation] (RA8).
final class LeaseSimulationTest {
    @Test
    void keysAndLeases_endNeitherEarlyNorLate_whateverStopsAndJumps() {
        Seeds.of(LeaseSimulationTest.class).runOnThreads(32, seed -> {
            try (LeaseSimulation simulation = new LeaseSimulation(seed)) {
                simulation.run();
            }
        });
    }
}

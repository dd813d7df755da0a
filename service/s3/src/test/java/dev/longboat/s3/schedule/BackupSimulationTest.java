package dev.longboat.s3.schedule;

import dev.longboat.testkit.Seeds;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the [BackupSimulation] with many seeds.
final class BackupSimulationTest {
    @Test
    @Tag("ci")
    void restore_hasAllThatWasBackedUp_orAsks_whoeverStartsStopsOrIsCutOff() {
        Logger logger = Logger.getLogger("dev.longboat");
        Level before = logger.getLevel();
        logger.setLevel(Level.OFF);
        try {
            Seeds.of(BackupSimulationTest.class).runOnThreads(80, seed -> {
                try (BackupSimulation simulation = new BackupSimulation(seed)) {
                    simulation.run();
                }
            });
        } finally {
            logger.setLevel(before);
        }
    }
}

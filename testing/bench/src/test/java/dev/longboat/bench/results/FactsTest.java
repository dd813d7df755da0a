package dev.longboat.bench.results;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the facts of several experiments are kept beside each other.
final class FactsTest {
    @TempDir
    private Path directory = Path.of("none");

    @Test
    void eachExperiment_tellsItsOwnExtent() throws IOException {
        Results results = new Results(directory);
        Facts.write(results, "latency", "3 slices of 0.7 s", List.of());
        Facts.write(results, "restart", "2 starts after each kind of end", List.of());
        assertThat(Facts.read(directory))
                .containsEntry("measured, latency", "3 slices of 0.7 s")
                .containsEntry("measured, restart", "2 starts after each kind of end");
    }
}

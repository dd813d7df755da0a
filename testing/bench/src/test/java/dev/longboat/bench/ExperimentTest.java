package dev.longboat.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.results.ExperimentNames;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Sheet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that options reach the load, and that a mistyped command costs no results.
final class ExperimentTest {
    @TempDir
    private Path directory = Path.of("none");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--value-bytes=4x",
                "--pairs=0",
                "--clients=1,0",
                "--reads=500",
                "--in-flight=0",
                "--distribution=x"
            })
    void wrongOption_leavesEarlierResults(String option) throws IOException {
        Results results = new Results(directory);
        results.append(Sheet.FIGURES, List.of(Row.EMPTY.with("experiment", ExperimentNames.CLUSTER)));

        assertThat(LbBench.program().execute(ExperimentNames.CLUSTER, option, "--out=" + directory))
                .isEqualTo(2);

        assertThat(results.rows(Sheet.FIGURES).list()).hasSize(1);
    }

    @Test
    @Tag("ci")
    void distribution_reachesTheLoad() throws IOException {
        String line = "latency --systems=store --distribution=zipfian --pairs=10 --value-bytes=64 --reads=100"
                + " --slices=1 --seconds=0.01 --settle=0 --out=" + directory;

        assertThat(LbBench.program().execute(line.split(" "))).isZero();

        assertThat(new Results(directory).rows(Sheet.FIGURES).distinct("distribution"))
                .containsExactly("zipfian");
    }
}

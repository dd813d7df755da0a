package dev.longboat.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.results.ExperimentNames;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Sheet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a mistyped command costs no results.
final class ExperimentTest {
    @TempDir
    private Path directory = Path.of("none");

    @ParameterizedTest
    @ValueSource(strings = {"--value-bytes=4x", "--pairs=0", "--clients=1,0", "--reads=500", "--in-flight=0"})
    void wrongOption_leavesEarlierResults(String option) throws IOException {
        Results results = new Results(directory);
        results.append(Sheet.FIGURES, List.of(Row.EMPTY.with("experiment", ExperimentNames.CLUSTER)));

        assertThat(LbBench.program().execute(ExperimentNames.CLUSTER, option, "--out=" + directory))
                .isEqualTo(2);

        assertThat(results.rows(Sheet.FIGURES).list()).hasSize(1);
    }
}

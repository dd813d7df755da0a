package dev.longboat.bench.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.LbBench;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the jobs get the answers that they expect (B1), and that sizes are compared.
final class GrowthExperimentTest {
    @TempDir
    private Path directory = Path.of("none");

    @Test
    @Tag("ci")
    void everyJob_passesItsChecksAndHasFigures() throws IOException, InterruptedException {
        Rows figures = new Rows(new GrowthJobs(directory, 300).run(3, Duration.ZERO));

        assertThat(figures.distinct("job")).hasSize(6);
        assertThat(figures.list()).allMatch(row -> Double.isFinite(row.number("amount")));
    }

    @Test
    void table_hasTheRatioToTheNextSmallerSize() {
        Row job = Row.EMPTY.with("job", "a list").with("figure", "ms");
        Grid table = GrowthExperiment.table(new Rows(List.of(
                job.with("changes", 1_000_000).with("amount", 6.0),
                job.with("changes", 100_000).with("amount", 2.0),
                job.with("changes", 10_000_000).with("amount", 3.0))));

        assertThat(table.header())
                .containsExactly("job", "100 k changes", "1 M changes", "ratio", "10 M changes", "ratio");
        assertThat(table.rows()).containsExactly(List.of("a list: ms", "2.00", "6.00", "3.00", "3.00", "0.50"));
    }

    @Test
    @Tag("ci")
    void sizeThatLeavesNoKeysEvenlySpread_isWrongUsage() {
        assertThat(LbBench.program().execute("growth", "--changes=150", "--out=" + directory))
                .isEqualTo(2);
    }
}

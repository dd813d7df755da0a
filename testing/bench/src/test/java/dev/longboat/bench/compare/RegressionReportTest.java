package dev.longboat.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Sheet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the verdicts on a machine whose speed drifts from round to round.
final class RegressionReportTest {
    private static final String BUSY = "busy, 512 B, 50 % reads, 1 client: ";

    @TempDir
    private Path directory = Path.of("none");

    @Test
    void lowerRate_andHigherLatencyOrMemory_areWorse() throws IOException {
        assertThat(report("per_second", 0.8, 0.82, 0.78, 0.8).failures()).containsExactly(BUSY + "calls a second");
        assertThat(report("p99_us", 1.2, 1.22, 1.18, 1.2).failures())
                .containsExactly("quiet: p99, us", BUSY + "p99, us");
        assertThat(report("server_rss_bytes", 1.1, 1.1).failures()).containsExactly("busy: memory, MiB");
    }

    @Test
    void busyMemory_countsOnlyAfterEqualWork() throws IOException {
        assertThat(report("busy"::equals, "server_rss_bytes", 2, 2).failures()).isEmpty();
        assertThat(report("equal-work"::equals, "server_rss_bytes", 2, 2).failures())
                .containsExactly("busy: memory, MiB");
    }

    @Test
    void gains_scatteredLosses_andTinyOnes_pass() throws IOException {
        assertThat(report("per_second", 1.2, 1.22, 1.18, 1.2).failures()).isEmpty();
        assertThat(report("per_second", 0.5, 1.1, 0.7, 1.05).failures()).isEmpty();
        assertThat(report("per_second", 0.98, 0.98).failures()).isEmpty();
    }

    @Test
    void largeLossInEveryRound_isWorse_howeverScattered() throws IOException {
        assertThat(report("p99_us", 1.3, 1.5, 2, 2, 3, 6).failures()).contains(BUSY + "p99, us");
    }

    @Test
    void largeLossWithinTheNoise_isShownAsUndecided() throws IOException {
        assertThat(report("per_second", 0.5, 1.1, 0.7, 1.05).table().markdown())
                .anyMatch(line -> line.contains("calls a second") && line.endsWith("| undecided |"));
    }

    @Test
    void acceptedLoss_isStillShown() throws IOException {
        assertThat(report("server_rss_bytes", 2, 2).table().markdown())
                .anyMatch(line ->
                        line.startsWith("| quiet: memory") && line.endsWith("| 2.00 | 1.05 | worse, accepted |"));
    }

    @Test
    void missingFigure_isNoPass() {
        assertThatThrownBy(() -> report("p99_us", 1, 0))
                .hasMessageContaining("lacks 'quiet: p99, us' of the new build");
    }

    /// Returns the report of rounds in which the builds differ in one column, by these ratios.
    private RegressionReport report(String column, double... ratios) throws IOException {
        return report(_ -> true, column, ratios);
    }

    private RegressionReport report(Predicate<String> differ, String column, double... ratios) throws IOException {
        RegressionReport report = new RegressionReport(List.of("quiet: memory"));
        double amount = 1000;
        for (double ratio : ratios) {
            amount *= 2;
            Row row = Row.EMPTY
                    .with("slice", "all")
                    .with("operation", "all")
                    .with("value_bytes", 512)
                    .with("read_percent", 50)
                    .with("clients", 1)
                    .with("distribution", "uniform");
            for (String figure : List.of("per_second", "p50_us", "p99_us", "server_rss_bytes")) {
                row = row.with(figure, amount);
            }
            Results round = new Results(Files.createTempDirectory(directory, "round"));
            for (String experiment : List.of("quiet", "busy", "equal-work")) {
                Row cell = row.with("experiment", experiment);
                round.append(
                        Sheet.FIGURES,
                        List.of(
                                cell.with("system", "old"),
                                cell.with("system", "new")
                                        .with(column, amount * (differ.test(experiment) ? ratio : 1))));
            }
            report.add(round);
        }
        return report;
    }
}

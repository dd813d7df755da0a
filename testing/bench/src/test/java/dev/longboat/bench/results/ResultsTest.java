package dev.longboat.bench.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.longboat.bench.load.Measured;
import dev.longboat.bench.load.Usage;
import dev.longboat.bench.load.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that figures are read as they were written, that a cell counts as measured only when it is
/// complete, and that every column is described.
final class ResultsTest {
    private static final Row CELL = Results.cell("latency", "longboat", Workload.of(10, 4096));

    @TempDir
    private Path directory = Path.of("none");

    private Results results;

    @BeforeEach
    void open() {
        results = new Results(directory);
    }

    @Test
    void cell_isThereOnceItWasAdded() throws IOException {
        assertThat(results.has(CELL)).isFalse();
        results.add(CELL, List.of(measured(1000), measured(3000)));
        assertThat(results.has(CELL)).isTrue();
        assertThat(results.has(CELL.with("system", "etcd"))).isFalse();
        Row merged = new Results(directory).merged().first();
        assertThat(merged.number("mean_us")).isCloseTo(2, within(0.01));
        assertThat(merged.whole("operations")).isEqualTo(2);

        assertThat(directory.resolve("histograms/latency-longboat-10x4096B-100r-1c-uniform.hgrm"))
                .exists();
    }

    @Test
    void forgotten_isOnlyTheExperimentNamed() throws IOException {
        Row other = CELL.with("experiment", "scale");
        results.add(CELL, List.of(measured(1000)));
        results.add(other, List.of(measured(1000)));
        results.forget("latency");
        assertThat(results.has(CELL)).isFalse();
        assertThat(results.has(other)).isTrue();
    }

    @Test
    void lineThatWasCutShort_isNone() throws IOException {
        results.add(CELL, List.of(measured(1000)));
        Rows whole = results.rows(Sheet.FIGURES);
        Files.writeString(directory.resolve("figures.csv"), "latency,longboat,1,", StandardOpenOption.APPEND);
        assertThat(results.rows(Sheet.FIGURES)).isEqualTo(whole);
    }

    @Test
    void tableOfOtherColumns_isRefused() throws IOException {
        Files.writeString(directory.resolve("figures.csv"), "a,b\n1,2\n");
        assertThatThrownBy(() -> results.has(CELL))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("other columns");
    }

    @Test
    void tableOfAnEarlierRelease_isReadAndContinued() throws IOException {
        Files.writeString(directory.resolve("kubernetes.csv"), "experiment,scene,system,p50_ms\nkubernetes,a,etcd,7\n");

        results.append(Sheet.KUBERNETES, List.of(Row.EMPTY.with("p50_ms", 8).with("recovered_s", 9)));

        assertThat(results.rows(Sheet.KUBERNETES))
                .map(row -> row.text("p50_ms") + " " + row.text("recovered_s"))
                .containsExactly("7 ", "8 9");
    }

    @Test
    void cellsOfNoColumn_areRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> results.append(Sheet.NOT_RUN, List.of(Row.EMPTY.with("mean_us", 1))));
    }

    @Test
    void everyColumn_isDescribed() throws IOException {
        String page = Files.readString(Path.of("src/main/java/dev/longboat/bench/results/Sheet.java"));
        assertThat(Stream.of(Sheet.values())
                        .flatMap(sheet -> sheet.columns().stream())
                        .filter(column -> !page.contains("- `" + column + "`: ")))
                .isEmpty();
    }

    private static Measured measured(long nanos) {
        Histogram reads = new Histogram(3);
        reads.recordValue(nanos);
        return new Measured(1, 0.5, reads, new Histogram(3), Usage.NONE, Usage.NONE);
    }
}

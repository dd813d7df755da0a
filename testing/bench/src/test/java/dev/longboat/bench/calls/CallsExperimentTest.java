package dev.longboat.bench.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Tests that every job runs with right answers, and how its figures are set beside a peer's.
final class CallsExperimentTest {
    @TempDir
    private Path directory = Path.of("none");

    @Test
    void embeddedStore_doesEveryJobThatNeedsNoConnection() throws IOException {
        String options = "--apis=embedded --callers=2 --value-bytes=10 --pairs=0 --runs=1 --warm-up=0 --seconds=0.001";

        assertThat(new CommandLine(new CallsExperiment()).execute((options + " --out=" + directory).split(" ", -1)))
                .isZero();

        Rows figures = new Results(directory).rows(Sheet.CALLS);
        assertThat(figures.distinct("job"))
                .containsExactlyElementsOf(Stream.of(Job.values())
                        .filter(job -> job != Job.INCREMENT_APART)
                        .map(Job::toString)
                        .toList());
        assertThat(figures.where("job", Job.QUEUE_WORK).median("per_second")).isPositive();
    }

    @Test
    void tables_compareMedians_andRankCallsWithCommands() {
        Row set = Row.EMPTY
                .with("job", "set")
                .with("clients", 32)
                .with("value_bytes", 100)
                .with("call_ms", 2);
        Row get = Row.EMPTY.with("job", "get").with("pairs", 1);
        Rows figures = new Rows(List.of(
                set.with("system", "java").with("per_second", 190),
                set.with("system", "java").with("per_second", 200),
                set.with("system", "java").with("per_second", 240),
                set.with("system", "redis").with("per_second", 400),
                get.with("system", "lbclient").with("call_ms", 200),
                get.with("system", "etcdctl").with("call_ms", 20)));

        List<Grid> tables = CallsTable.all(figures);

        assertThat(tables.get(0).rows())
                .containsExactly(List.of("set, 32 × 100 B, java; redis", "200", "400", "0.50", "2.00", "2.00"));
        assertThat(tables.get(1).rows()).containsExactly(List.of("get, lbclient; etcdctl", "200", "20.0", "10.0"));
        assertThat(tables.get(2).rows())
                .containsExactly(
                        List.of("get, lbclient; etcdctl", "0.10"), List.of("set, 32 × 100 B, java; redis", "0.50"));
    }
}

package dev.longboat.bench.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.load.Measured;
import dev.longboat.bench.load.Usage;
import dev.longboat.bench.load.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a goal is judged by the worst of its workloads, with the same number of operations
/// under way (B3), and that a goal without measurements does not count as reached.
final class GoalsTest {
    private static final String READS = "reads, every client count, against etcd";
    private static final String SESSIONS = "sessions, half written, against etcd";
    private static final String WARM_GETS = "warm gets, engine, against RocksDB";
    private static final String BULK_LOAD = "bulk load, engine, against RocksDB with blob files";
    private static final String PREFIX = "a long prefix read, MB/s, against etcd";
    private static final String PREFIX_MEMORY = "memory of the server for it, at most 64 MiB";
    private static final String RESTART = "restart to the first read, 10 M pairs, at most 1 s";

    @TempDir
    private Path directory = Path.of("none");

    private Results results;

    @BeforeEach
    void open() throws IOException {
        results = new Results(directory);
    }

    @Test
    void goalOverSeveralWorkloads_isJudgedWhereItIsWorst() throws IOException {
        scale("longboat", 1, 4000);
        scale("etcd", 1, 1000);
        scale("longboat", 8, 5000);
        scale("etcd", 8, 2000);
        assertThat(goal(READS)).containsExactly(READS, "3.00", "2.50", "4 KiB, 100 % reads, 8 clients", "**no**");
    }

    @Test
    void goalThatIsReachedEverywhere_saysSo() throws IOException {
        scale("longboat", 1, 4000);
        scale("etcd", 1, 1000);
        assertThat(goal(READS)).endsWith("4 KiB, 100 % reads, 1 client", "yes");
    }

    @Test
    void workloadsWithoutTheirPeer_proveNothing() throws IOException {
        scale("longboat", 1, 4000);
        scale("etcd", 8, 1000);
        assertThat(goal(READS)).containsExactly(READS, "3.00", "not measured", "", "");
        assertThat(goal(RESTART)).contains("not measured");
        assertThat(goal(PREFIX)).contains("not measured");
    }

    @Test
    void session_isComparedWithAsManyOperationsUnderWay() throws IOException {
        measure(ExperimentNames.SCALE, "longboat/session", halfWritten(1).withInFlight(32), 17_000);
        measure(ExperimentNames.SCALE, "etcd", halfWritten(1).withInFlight(32), 900);
        assertThat(goal(SESSIONS)).contains("not measured");
        measure(ExperimentNames.SCALE, "etcd", halfWritten(32).withInFlight(32), 3400);
        assertThat(goal(SESSIONS))
                .containsExactly(
                        SESSIONS, "3.00", "5.00", "4 KiB, 50 % reads, 1 client, 32 operations under way", "yes");
    }

    @Test
    void smallCalls_sayHowTheCallsTravelled() throws IOException {
        for (String system : List.of("longboat", "longboat/unary", "etcd")) {
            measure(Ratios.PUTS, system, halfWritten(1).withReadPercent(0), 1000);
        }
        assertThat(String.valueOf(Ratios.all(results).get("small calls")))
                .contains("1 client, multiplexed", "1 client, unary calls");
    }

    private static Workload halfWritten(int clients) {
        return Workload.of(10, 4096).withReadPercent(50).withClients(clients);
    }

    @Test
    void warmGets_areThoseOfWhatFitsTheCaches() throws IOException {
        engine("store", 100_000, 1000);
        engine("rocksdb", 100_000, 4000);
        assertThat(goal(WARM_GETS)).contains("not measured");
        engine("store", 40_000, 5000);
        engine("rocksdb", 40_000, 4000);
        assertThat(goal(WARM_GETS))
                .containsExactly(WARM_GETS, "1.00", "1.25", "4 KiB, 100 % reads, 1 client, 40 k pairs", "yes");
    }

    @Test
    void bulkLoad_isThatOfTheMostPairs() throws IOException {
        load("store", 100_000, 2000);
        load("store", 40_000, 9000);
        load("rocksdb-blob", 40_000, 1000);
        load("rocksdb-blob", 100_000, 1000);
        assertThat(goal(BULK_LOAD)).containsExactly(BULK_LOAD, "2.00", "2.00", "100 k pairs", "yes");
    }

    @Test
    void bulkLoad_isComparedWithOneOfTheSamePairs() throws IOException {
        load("store", 100_000, 9000);
        load("rocksdb-blob", 10_000, 1000);
        assertThat(goal(BULK_LOAD)).contains("not measured");
        load("store", 10_000, 1500);
        assertThat(goal(BULK_LOAD)).containsExactly(BULK_LOAD, "2.00", "1.50", "10 k pairs", "**no**");
    }

    @Test
    void prefix_isJudgedByTheMedianRound_andTheMostMemory() throws IOException {
        prefix(new double[] {0.9, 0.1, 0.2}, new long[] {10 << 20, 70 << 20, 0}, "longboat");
        prefix(new double[] {0.9, 0.8, 0.1}, new long[] {0, 0, 0}, "etcd");
        assertThat(goal(PREFIX)).contains("4.00", "yes");
        assertThat(goal(PREFIX_MEMORY)).contains("70 MiB", "**no**");
    }

    @Test
    void restarts_areJudgedByTheSlowest() throws IOException {
        for (double seconds : new double[] {0.7, 1.2, 0.8}) {
            results.append(
                    Sheet.RESTARTS,
                    List.of(Row.EMPTY
                            .with("system", "longboat")
                            .with("pairs", 10_000_000)
                            .with("end", "kill")
                            .with("first_read_s", seconds)));
        }
        assertThat(goal(RESTART)).containsExactly(RESTART, "", "1.20 s", "after a kill", "**no**");
    }

    private List<String> goal(String name) throws IOException {
        return Goals.grid(results).rows().stream()
                .filter(row -> row.getFirst().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void scale(String system, int clients, int perSecond) throws IOException {
        measure(ExperimentNames.SCALE, system, Workload.of(10, 4096).withClients(clients), perSecond);
    }

    private void engine(String system, long pairs, int perSecond) throws IOException {
        measure(ExperimentNames.ENGINE, system, Workload.of(pairs, 4096), perSecond);
    }

    private void measure(String experiment, String system, Workload workload, int perSecond) throws IOException {
        Histogram reads = new Histogram(3);
        reads.recordValueWithCount(1000, perSecond);
        Measured measured = new Measured(perSecond, 1, reads, new Histogram(3), List.of(), Usage.NONE, Usage.NONE);
        results.add(Results.cell(experiment, system, workload), List.of(measured));
    }

    private void load(String system, long pairs, double perSecond) throws IOException {
        Row load = Row.EMPTY.with("system", system).with("pairs", pairs).with("per_second", perSecond);
        results.append(Sheet.LOADS, List.of(load));
    }

    private void prefix(double[] seconds, long[] extraBytes, String system) throws IOException {
        Row cell = Results.cell(ExperimentNames.PREFIX, system, Workload.of(10, 4096));
        for (int i = 0; i < seconds.length; i++) {
            results.append(
                    Sheet.PREFIXES,
                    List.of(cell.with("seconds", seconds[i])
                            .with("user_bytes", 1_000_000)
                            .with("extra_rss_bytes", extraBytes[i])));
        }
    }
}

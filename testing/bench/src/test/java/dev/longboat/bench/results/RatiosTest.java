package dev.longboat.bench.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.bench.load.Measured;
import dev.longboat.bench.load.Usage;
import dev.longboat.bench.load.Workload;
import dev.longboat.bench.systems.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a ratio is taken only between figures of the same experiment and workload.
final class RatiosTest {
    @TempDir
    private Path directory = Path.of("none");

    @Test
    void freshAndWarmClusters_areComparedEachWithItsPeer() throws IOException {
        puts(ExperimentNames.FRESH_CLUSTER, "longboat-cluster", 1, 500);
        puts(ExperimentNames.FRESH_CLUSTER, "etcd-cluster", 1, 1000);
        puts(ExperimentNames.CLUSTER, "longboat-cluster", 1, 3000);
        puts(ExperimentNames.CLUSTER, "etcd-cluster", 1, 1500);
        puts(ExperimentNames.CLUSTER, "longboat-cluster", 32, 9000);
        puts(ExperimentNames.CLUSTER, "etcd-cluster", 32, 3000);
        puts(Ratios.PUTS, "longboat", 1, 4000); // It has no peer.

        assertThat(Objects.requireNonNull(Ratios.all(new Results(directory)).get(ExperimentNames.CLUSTER))
                        .rows())
                .map(row -> row.getFirst() + ": " + row.get(3))
                .containsExactly(
                        "warm, 512 B, puts, 1 client: 2.00",
                        "warm, 512 B, puts, 32 clients: 3.00",
                        "fresh, 512 B, puts, 1 client: 0.50");
    }

    @Test
    void putsThroughEtcdsApi_reachTheHeadline_withTheRangeOfTheirSlices() throws IOException {
        puts(Ratios.PUTS, Product.ETCD_API, 32, 4000, 6000, 5000);
        puts(Ratios.PUTS, "etcd", 32, 3000, 3100, 2900);

        assertThat(Headline.of(Ratios.all(new Results(directory))).rows())
                .containsExactly(List.of("writes a second, 512 B", "etcd's", "5,000 (4,000–6,000)", "3,000", ""));
    }

    private void puts(String experiment, String system, int clients, long... slicesPerSecond) throws IOException {
        Workload workload = Workload.of(10, 512).withReadPercent(0).withClients(clients);
        new Results(directory)
                .add(
                        Results.cell(experiment, system, workload),
                        LongStream.of(slicesPerSecond)
                                .mapToObj(RatiosTest::slice)
                                .toList());
    }

    private static Measured slice(long perSecond) {
        Histogram writes = new Histogram(3);
        writes.recordValueWithCount(200_000, perSecond);
        return new Measured(perSecond, 1, new Histogram(3), writes, Usage.NONE, Usage.NONE);
    }
}

package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/// What a node of a [SoakCluster] takes, minute by minute, and whether that levels off. Confined to
/// one thread.
final class SoakSeries {
    static final String HEADING =
            "minute  puts/s  heap MiB  resident MiB  disk MiB  tables MiB  list ms  locks ms  history s  backup age s";

    private static final int JUDGED_SAMPLES_MIN = 9;
    private static final int BACKUP_AGE_SECONDS_MAX = 60;
    private static final int LISTS = 9;
    private static final double MIB = 1 << 20;

    /// @param heapMib what is reachable, besides the memtables
    /// @param diskMib the size of the largest store of all nodes
    private record Sample(
            double heapMib,
            double residentMib,
            double diskMib,
            double listMillis,
            double locksMillis,
            double backupAgeSeconds) {}

    private final SoakCluster cluster;
    private final Server node;
    private final List<Sample> samples = new ArrayList<>();
    private long lastNanos = System.nanoTime();
    private long lastPuts;

    SoakSeries(SoakCluster cluster, Server node) {
        this.cluster = cluster;
        this.node = node;
    }

    /// Measures, and prints a line.
    ///
    /// @param puts how many have been acknowledged since the start
    void sample(double minute, long puts) throws IOException {
        double rate = (puts - lastPuts) * 1e9 / (System.nanoTime() - lastNanos);
        lastNanos = System.nanoTime();
        lastPuts = puts;
        double listMillis = listMillis(ChainedWriter.Scene.OBJECTS);
        double locksMillis = listMillis(ChainedWriter.Scene.LOCKS);
        long diskBytes = cluster.servers().stream()
                .mapToLong(
                        server -> Footprint.bytesOf(cluster.disk(server).data().toFile()))
                .max()
                .orElseThrow();
        ToDoubleFunction<String> metrics = cluster.metrics(node);
        Sample sample = new Sample(
                (Footprint.heapBytes(node) - metrics.applyAsDouble("longboat_memtables_size_bytes")) / MIB,
                metrics.applyAsDouble("process_resident_memory_bytes") / MIB,
                diskBytes / MIB,
                listMillis,
                locksMillis,
                metrics.applyAsDouble("longboat_backup_age_seconds"));
        samples.add(sample);
        System.out.printf(
                Locale.ROOT,
                "%6.1f %7.0f %9.1f %13.0f %9.0f %11.1f %8.1f %9.1f %10.0f %13.1f%n",
                minute,
                rate,
                sample.heapMib(),
                sample.residentMib(),
                sample.diskMib(),
                metrics.applyAsDouble("longboat_tables_size_bytes") / MIB,
                listMillis,
                locksMillis,
                metrics.applyAsDouble("longboat_history_age_seconds"),
                sample.backupAgeSeconds());
    }

    /// Returns the time of the fastest of some lists, which other processes have disturbed least.
    private double listMillis(ChainedWriter.Scene scene) {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < LISTS; i++) {
            long start = System.nanoTime();
            assertThat(cluster.list(node, scene.folder())).isNotEmpty();
            least = Math.min(least, System.nanoTime() - start);
        }
        return least / 1e6;
    }

    /// Compares the last third of the run with the second. In the first, caches and the quota fill.
    void judge(int quotaMib, Violations violations) throws IOException {
        // A snapshot or a backup keeps a second copy. These nodes have no ballast.
        if (samples.stream().anyMatch(sample -> sample.diskMib() > 2.0 * quotaMib)) {
            violations.add("a store has taken more than twice its quota");
        }
        if (samples.size() < JUDGED_SAMPLES_MIN) {
            System.out.println("Not judged in fewer than " + JUDGED_SAMPLES_MIN
                    + " minutes: whether history gives way and the figures level off.");
            return;
        }
        requireLevel("heap MiB", Sample::heapMib, 16, violations);
        requireLevel("resident MiB", Sample::residentMib, 64, violations);
        requireLevel("disk MiB", Sample::diskMib, 16, violations);
        requireLevel("list ms", Sample::listMillis, 20, violations);
        requireLevel("locks ms", Sample::locksMillis, 20, violations);
        double backupAge = medianOfThird(2, Sample::backupAgeSeconds);
        System.out.printf(Locale.ROOT, "backup age s: median %.1f in the last third%n", backupAge);
        if (backupAge > BACKUP_AGE_SECONDS_MAX) {
            violations.add("the backups fall behind");
        }
        assertThat(cluster.metrics(node).applyAsDouble("longboat_revision_oldest"))
                .as("the oldest revision, once history has given way")
                .isGreaterThan(1);
    }

    /// Steady growth from zero would make the later median five thirds of the earlier one.
    private void requireLevel(String name, ToDoubleFunction<Sample> figure, double slack, Violations violations) {
        double earlier = medianOfThird(1, figure);
        double later = medianOfThird(2, figure);
        System.out.printf(Locale.ROOT, "%s: median %.1f in the second third, %.1f in the last%n", name, earlier, later);
        if (later > 1.25 * earlier + slack) {
            violations.add(name + " does not level off");
        }
    }

    private double medianOfThird(int index, ToDoubleFunction<Sample> figure) {
        double[] sorted = samples.subList(index * samples.size() / 3, (index + 1) * samples.size() / 3).stream()
                .mapToDouble(figure)
                .sorted()
                .toArray();
        return sorted[sorted.length / 2];
    }
}

package dev.longboat.bench.compare;

import dev.longboat.bench.load.Distribution;
import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.Threshold;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/// The options of experiments that put stores under load: for how long, with which clients, and
/// which thresholds must hold. Confined to the main thread.
public final class LoadOptions {
    @Option(names = "--slices", paramLabel = "N", description = "Slices of each system (default ${DEFAULT-VALUE}).")
    private int slices = 3;

    @Option(names = "--seconds", paramLabel = "S", description = "Length of a slice (default ${DEFAULT-VALUE}).")
    private double seconds = 3;

    @Option(names = "--warm-up", paramLabel = "S", description = "Before them (default: as long as a slice).")
    private double warmUp = -1;

    @Option(
            names = "--settle",
            paramLabel = "S",
            description = "How long a system may work before its first slice, until Java has compiled what it does"
                    + " often (default ${DEFAULT-VALUE}).")
    private double settle = 120;

    @Option(
            names = "--operations",
            paramLabel = "N",
            description = "End a slice after this many operations (default: only by time).")
    private long operations;

    @Option(
            names = "--reads",
            paramLabel = "PERCENT",
            split = ",",
            description = "Shares of reads (default 100,50; of engine 100,0).")
    private List<Integer> reads = List.of();

    @Option(
            names = "--distribution",
            paramLabel = "NAME",
            description = "How pairs are chosen: ${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).")
    private Distribution distribution = Distribution.UNIFORM;

    @Option(
            names = "--clients",
            paramLabel = "N",
            split = ",",
            description = "Clients at once, each with a connection.")
    private List<Integer> clients = List.of();

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            description = "Operations of one client in flight in a session (default ${DEFAULT-VALUE}).")
    private int inFlight = 32;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Operations due in a second: an open loop, where latency counts from when an operation was"
                    + " due, so that stalls are not left out (default: a closed loop).")
    private double perSecond;

    @Option(
            names = "--threshold",
            paramLabel = "RULE",
            description = "Fail (status 1) unless longboat keeps to it: 'p99<5ms', 'read.mean<=200us',"
                    + " 'throughput>10000/s'. May be given again.")
    private List<String> thresholds = List.of();

    int slices() {
        return Math.max(1, slices);
    }

    List<Threshold> thresholds() {
        return thresholds.stream().map(Threshold::parse).toList();
    }

    /// Returns a workload changed according to these options.
    Workload applied(Workload workload) {
        return workload.withDistribution(distribution)
                .withInFlight(inFlight)
                .withPerSecond(perSecond)
                .withOperations(operations);
    }

    List<Integer> reads(Integer... fallback) {
        return reads.isEmpty() ? List.of(fallback) : reads;
    }

    List<Integer> clients(Integer... fallback) {
        return clients.isEmpty() ? List.of(fallback) : clients;
    }

    /// Returns whether the number of clients was given. The experiment then measures all the given
    /// numbers.
    boolean clientsGiven() {
        return !clients.isEmpty();
    }

    public Duration slice() {
        return duration(seconds);
    }

    Duration warmUp() {
        return warmUp < 0 ? slice() : duration(warmUp);
    }

    Duration settle() {
        return duration(settle);
    }

    static Duration duration(double length) {
        return Duration.ofMillis(Math.round(length * 1000));
    }
}

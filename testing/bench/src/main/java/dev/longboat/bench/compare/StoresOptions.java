package dev.longboat.bench.compare;

import dev.longboat.bench.batches.SortedPairs;
import dev.longboat.bench.load.Bytes;
import dev.longboat.bench.load.Distribution;
import dev.longboat.bench.load.Workload;
import dev.longboat.bench.results.ResultOptions;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.systems.Contestant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options that all experiments share: which systems take part, with which pairs, and where the
/// results go. Each experiment has its own defaults. Confined to the main thread.
public final class StoresOptions {
    private static final long PAIRS_MIN = 32;
    private static final long PAIRS_MAX = 100_000;

    @Option(
            names = "--systems",
            paramLabel = "NAME",
            split = ",",
            description = "Who takes part, such as longboat,longboat/session,etcd,redis,echo,disk.")
    private List<String> systems = List.of();

    @Option(
            names = "--pairs",
            paramLabel = "N",
            split = ",",
            description = "Pairs in each store (default: by --data-bytes, 32 to 100000); several: a store for each.")
    private List<Long> pairs = List.of();

    @Option(
            names = "--data-bytes",
            paramLabel = "SIZE",
            description = "Without --pairs: the size of all values in a store (default ${DEFAULT-VALUE}).")
    private String dataBytes = "256m";

    @Option(names = "--key-bytes", paramLabel = "N", description = "Length of a key (default 128).")
    private Optional<Integer> keyBytes = Optional.empty();

    @Option(
            names = "--value-bytes",
            paramLabel = "SIZE",
            split = ",",
            description = "Lengths of values, such as 512,4k,1m; several: a store for each.")
    private List<String> valueBytes = List.of();

    @Option(names = "--seed", paramLabel = "N", description = "What chance is drawn from (default ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Mixin
    private ResultOptions output = new ResultOptions();

    List<Contestant> contestants(String fallback) {
        return (systems.isEmpty() ? List.of(fallback.split(",")) : systems)
                .stream().map(Contestant::parse).toList();
    }

    /// Returns a workload for each store that the options ask for. In it, one client reads all
    /// pairs.
    ///
    /// @param fallback the lengths of values when the options give none
    public List<Workload> workloads(String... fallback) {
        List<Workload> workloads = new ArrayList<>();
        for (String length : valueBytes.isEmpty() ? List.of(fallback) : valueBytes) {
            int bytes = Math.clamp(Bytes.parse(length), 0, Integer.MAX_VALUE);
            List<Long> usual = List.of(Math.clamp(Bytes.parse(dataBytes) / Math.max(1, bytes), PAIRS_MIN, PAIRS_MAX));
            for (long count : pairs.isEmpty() ? usual : pairs) {
                workloads.add(
                        new Workload(count, keyBytes.orElse(128), bytes, 100, Distribution.UNIFORM, 1, 1, 0, 0, seed));
            }
        }
        return workloads;
    }

    /// Returns the systems that the options name, if any.
    List<String> systems() {
        return systems;
    }

    /// Returns the pairs of each store that the options ask for, with the defaults of `--batches`.
    List<SortedPairs> sortedPairs() {
        List<SortedPairs> stores = new ArrayList<>();
        for (String length : valueBytes.isEmpty() ? List.of("100") : valueBytes) {
            int bytes = Math.clamp(Bytes.parse(length), 0, Integer.MAX_VALUE);
            for (long count : pairs.isEmpty() ? List.of(2_000_000L) : pairs) {
                stores.add(new SortedPairs(count, keyBytes.orElse(16), bytes, seed));
            }
        }
        return stores;
    }

    /// Returns the place for the results of an experiment. Earlier results are removed unless
    /// `--resume` was given.
    Results results(String experiment) throws IOException {
        return output.open(experiment);
    }
}

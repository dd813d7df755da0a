package dev.longboat.bench.calls;

import dev.longboat.bench.results.Facts;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.ResultOptions;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Sheet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Times each job through each interface in turn, and then the commands. Confined to the main
/// thread.
@Command(
        name = CallsExperiment.NAME,
        description = "Times every call for data through every interface, beside Redis and etcd.")
public final class CallsExperiment implements Callable<Integer> {
    public static final String NAME = "calls";

    @Option(
            names = "--jobs",
            paramLabel = "JOB",
            split = ",",
            description = "Of ${COMPLETION-CANDIDATES} (default: all).")
    private List<Job> jobs = List.of(Job.values());

    @Option(
            names = "--apis",
            paramLabel = "API",
            split = ",",
            description = "Of ${COMPLETION-CANDIDATES} (default: all).")
    private List<Api> apis = List.of(Api.values());

    @Option(names = "--callers", paramLabel = "N", split = ",", description = "Threads at once (default 1,32).")
    private List<Integer> callers = List.of(1, 32);

    @Option(
            names = "--value-bytes",
            paramLabel = "N",
            split = ",",
            description = "Lengths of values (default 100,4096).")
    private List<Integer> valueBytes = List.of(100, 4096);

    @Option(
            names = "--pairs",
            paramLabel = "N",
            split = ",",
            description =
                    "Pairs that lbclient imports, backs up and deletes (default 1000,1000000). 0 times no command.")
    private List<Integer> pairs = List.of(1000, 1_000_000);

    @Option(names = "--only-commands", description = "Time nothing but lbclient and its peers.")
    private boolean onlyCommands;

    @Option(names = "--runs", paramLabel = "N", description = "Runs in turn, of which the median counts (default 3).")
    private int runs = 3;

    @Option(names = "--seconds", paramLabel = "S", description = "Time of a job in each run (default 1).")
    private double seconds = 1;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Runs before these that do not count; peers take only the last (default 1).")
    private int warmUps = 1;

    @Mixin
    private ResultOptions resultOptions = new ResultOptions();

    private int status;

    /// A slice, and the cells that name it in the results. Immutable.
    private record Turn(Api api, Slice slice, Row cell) {}

    @Override
    public Integer call() throws Exception {
        if (runs < 1
                || seconds <= 0
                || Stream.concat(callers.stream(), valueBytes.stream()).anyMatch(n -> n < 1)) {
            throw new IllegalArgumentException("--runs, --seconds, --callers and --value-bytes must be above 0");
        }
        Results results = resultOptions.open(NAME);
        Row experiment = Row.EMPTY.with("experiment", NAME);
        if (!onlyCommands) {
            timeCalls(results, experiment);
        }
        for (int count : pairs.stream().filter(count -> count > 0).toList()) {
            for (int run = 1; run <= runs; run++) {
                Row cell = experiment.with("trial", run);
                Row undo = cell.with("job", "undo").with("system", Commands.LBCLIENT);
                if (!results.has(Sheet.CALLS, undo.with("pairs", count))) {
                    System.err.println("commands with " + count + " pairs, run " + run + " of " + runs);
                    try (Servers servers = new Servers()) {
                        results.append(Sheet.CALLS, new Commands(servers, cell).measure(count));
                    }
                }
            }
        }
        CallsTable.all(results.rows(Sheet.CALLS)).forEach(Grid::print);
        Facts.write(results, NAME, runs + " runs of " + seconds + " s after " + warmUps + " to warm up", List.of());
        return status;
    }

    private void timeCalls(Results results, Row experiment) throws Exception {
        try (Servers servers = new Servers()) {
            List<Turn> turns = turns(servers, experiment, results);
            Duration time = Duration.ofNanos((long) (seconds * 1e9));
            for (int run = 1 - warmUps; run <= runs; run++) {
                System.err.println(
                        turns.size() + " slices " + (run < 1 ? "to warm up" : "of run " + run + " of " + runs));
                for (Turn turn : turns) {
                    if (run < 0 && turn.api().peer().isEmpty()) {
                        continue; // A peer has no JIT compiler.
                    }
                    try {
                        Row figures = turn.slice().measure(time);
                        if (run >= 1) {
                            results.append(
                                    Sheet.CALLS,
                                    List.of(turn.cell().with("trial", run).with(figures)));
                        }
                    } catch (ExecutionException e) {
                        System.err.println(turn.slice().job() + " through "
                                + turn.cell().text("system") + " has failed: " + e.getCause());
                        status = 1;
                    }
                }
            }
        }
    }

    /// Returns the slices that the results lack, and loads the keys that they read.
    private List<Turn> turns(Servers servers, Row experiment, Results results) throws Exception {
        apis.forEach(api -> Servers.missing(api).ifPresent(why -> System.err.println(api + " is left out: " + why)));
        List<Api> present =
                apis.stream().filter(api -> Servers.missing(api).isEmpty()).toList();
        List<Turn> turns = new ArrayList<>();
        Set<String> loaded = new HashSet<>();
        for (Job job : jobs) {
            for (int bytes : job.keys() == Job.Keys.WITHOUT_VALUES ? valueBytes.subList(0, 1) : valueBytes) {
                for (int threads : callers) {
                    for (Api api : present) {
                        String prefix = api + "/" + (job.keys() == Job.Keys.LOADED ? "read" : job) + "-" + bytes + "/";
                        Slice slice = new Slice(servers.calls(api), job, prefix, threads, bytes);
                        Row cell = experiment
                                .with("job", job)
                                .with("system", api)
                                .with("clients", threads)
                                .with("value_bytes", bytes);
                        if (slice.isPossible() && !results.has(Sheet.CALLS, cell.with("trial", runs))) {
                            results.forget(Sheet.CALLS, row -> row.has(cell));
                            if (job.keys() == Job.Keys.LOADED && loaded.add(prefix)) {
                                slice.loadKeys();
                            }
                            turns.add(new Turn(api, slice, cell));
                        }
                    }
                }
            }
        }
        // A store's background work after a job then slows its own next job, and not a peer's.
        turns.sort(Comparator.comparing(Turn::api));
        return turns;
    }
}

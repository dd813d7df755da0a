package dev.longboat.bench;

import dev.longboat.bench.checking.Tally;
import dev.longboat.bench.checking.Trial;
import dev.longboat.bench.crash.CrashLab;
import dev.longboat.bench.crash.Fault;
import dev.longboat.bench.demo.Check;
import dev.longboat.bench.demo.ServerDemo;
import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.ResultOptions;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.Volume;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Runs the crash test and the two concurrency tests, and keeps what they have counted for the
/// report. Confined to the main thread.
@Command(name = CorrectnessCommand.NAME, description = "Runs lab crash, demo and check, and keeps their counts.")
final class CorrectnessCommand implements Callable<Integer> {
    static final String NAME = "correctness";

    private static final String VIOLATIONS = "lost writes and wrong answers";

    @Option(names = "--rounds", paramLabel = "N", description = "Kills under load (default ${DEFAULT-VALUE}).")
    private int rounds = 50;

    @Option(
            names = "--operations",
            paramLabel = "N",
            description = "Of each client of demo; those of check make a tenth at each API (default ${DEFAULT-VALUE}).")
    private int operations = 10_000;

    @Mixin
    private ResultOptions output = new ResultOptions();

    @Override
    public Integer call() throws Exception {
        if (rounds < 1 || operations < 1) {
            throw new IllegalArgumentException("--rounds and --operations must be above 0");
        }
        Results results = output.open(NAME);
        run(results, "crash", this::crash);
        run(results, "demo", this::demo);
        run(results, "check", this::check);
        Rows counts = results.rows(Sheet.CORRECTNESS);
        table(counts).print();
        return counts.where("figure", VIOLATIONS).most("amount") == 0 ? 0 : 1;
    }

    private static void run(Results results, String job, Callable<List<Row>> test) throws Exception {
        if (results.rows(Sheet.CORRECTNESS).where("job", job).isEmpty()) {
            results.append(
                    Sheet.CORRECTNESS,
                    test.call().stream().map(row -> row.with("job", job)).toList());
        }
    }

    private List<Row> crash() throws Exception {
        Trial trial = new Trial();
        trial.rounds = rounds;
        Tally tally = trial.findings.tally();
        try (Volume volume = new Volume()) {
            trial.run("SIGKILL under load", Optional.empty(), new CrashLab(volume, Fault.KILL, trial)::run);
            trial.keepIfWanted(volume::keep, volume.data());
        }
        return List.of(
                count("kills of a loaded server", trial.findings.rounds()),
                count("acknowledged writes", tally.writes()),
                count(VIOLATIONS, tally.violations().size()));
    }

    private List<Row> demo() throws Exception {
        Tally tally = new Tally();
        ServerDemo demo = new ServerDemo(10, operations, 1, tally);
        try (Scratch scratch = new Scratch()) {
            demo.run(scratch.directory());
        }
        tally.printViolations();
        return List.of(
                count("checked calls of ten concurrent clients", demo.done()),
                count(VIOLATIONS, tally.violations().size()));
    }

    private List<Row> check() throws Exception {
        Check check = CommandLine.populateCommand(
                new Check(), "--clients=20", "--operations=" + Math.ceilDiv(operations, 10));
        check.call();
        return List.of(
                count("checked calls of twenty concurrent clients at one API after another", check.done()),
                count(VIOLATIONS, check.violations()));
    }

    private static Row count(String what, long amount) {
        return Row.EMPTY.with("experiment", NAME).with("figure", what).with("amount", amount);
    }

    static Grid table(Rows counts) {
        return new Grid(
                List.of("test", "count"),
                counts.list().stream()
                        .map(row -> List.of(
                                "`" + row.text("job") + "`: " + row.text("figure"),
                                String.format(Locale.ROOT, "%,d", row.whole("amount"))))
                        .toList());
    }
}

package dev.longboat.bench;

import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.rig.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs the parts of a [Plan], and then makes the report. A part that fails does not stop the
/// others. Confined to the main thread.
@Command(
        name = "all",
        description = "The experiments, plots and the report. What --out holds already is not measured again.")
final class AllExperiments implements Callable<Integer> {
    @Option(
            names = "--report",
            description = "All figures that the docs mark, in one to two hours and with 50 GB of disk.")
    private boolean report;

    @Option(names = "--full", description = "Long slices and larger stores: hours, and 50 GB of disk.")
    private boolean full;

    @Option(
            names = "--trial",
            description = "With --report: tiny stores and slices, to see that every part runs. Fills no page, and"
                    + " keeps its results in trial/ below --out.")
    private boolean trial;

    @Option(names = "--list", description = "Print the parts and how long they may take, and measure nothing.")
    private boolean list;

    @Option(names = "--out", paramLabel = "DIR", description = "Where the results go (default ${DEFAULT-VALUE}).")
    private Path out = Path.of("target", "bench");

    @Option(
            names = "--page",
            paramLabel = "FILE",
            description = "A Markdown page whose tables are filled. May be given again.")
    private List<Path> pages = List.of();

    @Override
    public Integer call() throws IOException {
        List<Plan.Part> parts = parts();
        Results results = new Results(trial ? out.resolve("trial") : out);
        if (list) {
            times(parts, results).print();
            return 0;
        }
        ReportCommand.checkPages(pages);
        checkFreeSpace(parts, results, Files.getFileStore(Scratch.parent()).getUsableSpace());
        int worst = 0;
        for (int i = 0; i < parts.size(); i++) {
            Plan.Part part = parts.get(i);
            if (!isDone(part, results)) {
                System.out.printf(
                        "%n## Part %d of %d, about %s to go: lbbench %s%n%n",
                        i + 1, parts.size(), estimate(parts.subList(i, parts.size())), part.command());
                worst = Math.max(worst, run(part, results));
            }
        }
        times(parts, results).print();
        ReportCommand.make(results, trial ? List.of() : pages);
        return worst;
    }

    private List<Plan.Part> parts() {
        if (trial && (full || !report)) {
            throw new IllegalArgumentException("--trial needs --report, and does not go with --full");
        }
        List<Plan.Part> parts = new ArrayList<>(full ? Plan.FULL : report ? Plan.REPORT : Plan.BRIEF);
        if (report) {
            parts.addAll(Plan.PERFORMANCE);
        }
        return trial ? parts.stream().map(Plan.Part::trial).toList() : parts;
    }

    /// Refuses a plan with a part that is still to run and would fill the disk.
    static void checkFreeSpace(List<Plan.Part> parts, Results results, long freeBytes) throws IOException {
        long freeGigabytes = freeBytes / 1_000_000_000;
        for (Plan.Part part : parts) {
            if (part.gigabytes() > freeGigabytes && runs(part, results).isEmpty()) {
                throw new IllegalArgumentException("'" + part.command() + "' needs " + part.gigabytes() + " GB, and "
                        + Scratch.parent() + " has " + freeGigabytes + " GB free. Free some space, or set"
                        + " LB_JAVA_OPTS=-Dlongboat.bench.directory=DIR");
            }
        }
    }

    /// A part is never done while a system is left out, because that may have been installed since.
    private static boolean isDone(Plan.Part part, Results results) throws IOException {
        return !runs(part, results).isEmpty() && results.rows(Sheet.NOT_RUN).isEmpty();
    }

    private static Rows runs(Plan.Part part, Results results) throws IOException {
        return results.rows(Sheet.PARTS).where(identity(part));
    }

    private static Row identity(Plan.Part part) {
        return Row.EMPTY.with("command", part.command().replace(',', '+'));
    }

    static int run(Plan.Part part, Results results) throws IOException {
        List<String> words = new ArrayList<>(List.of(part.command().split(" ")));
        words.addAll(List.of("--resume", "--out=" + results.directory()));
        long startNanos = System.nanoTime();
        int status = LbBench.program().execute(words.toArray(String[]::new));
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        if (status == 0) {
            results.append(Sheet.PARTS, List.of(identity(part).with("seconds", seconds)));
        }
        System.out.println("The part " + (status == 0 ? "took " : "FAILED after ") + clock(seconds) + ".");
        return status;
    }

    private static Grid times(List<Plan.Part> parts, Results results) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        double taken = 0;
        for (Plan.Part part : parts) {
            Rows runs = runs(part, results);
            taken += runs.most("seconds");
            rows.add(List.of(
                    part.command(), clock(part.seconds()), runs.isEmpty() ? "not done" : clock(runs.most("seconds"))));
        }
        rows.add(List.of("all", estimate(parts), clock(taken)));
        return new Grid(List.of("part", "estimate", "took"), rows);
    }

    private static String estimate(List<Plan.Part> parts) {
        return clock(parts.stream().mapToInt(Plan.Part::seconds).sum());
    }

    /// Returns a text such as `4:05 min`.
    private static String clock(double seconds) {
        long whole = Math.round(seconds);
        return String.format(Locale.ROOT, "%d:%02d min", whole / 60, whole % 60);
    }
}

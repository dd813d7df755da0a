package dev.longboat.bench.compare;

import dev.longboat.bench.results.Grid;
import dev.longboat.bench.results.Results;
import dev.longboat.bench.results.Row;
import dev.longboat.bench.results.Rows;
import dev.longboat.bench.results.Sheet;
import dev.longboat.bench.results.Tables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/// Judges the rounds of a [RegressionExperiment]. Confined to one thread.
///
/// Each figure gets a paired t-test on the logarithms of its ratios, so a drift of the machine that
/// slows both builds of a round is no noise.
final class RegressionReport {
    static final String OLD = "old";
    static final String NEW = "new";
    static final String QUIET = "quiet";
    static final String BUSY = "busy";
    static final String EQUAL_WORK = "equal-work";

    /// The 99.5th percentile of Student's t, for 2, 3, ... rounds. With thirty figures, a lower
    /// one would often find a build worse than itself.
    private static final double[] STUDENT = {63.66, 9.92, 5.84, 4.60, 4.03, 3.71, 3.50, 3.36, 3.25, 3.17, 3.11};

    /// A smaller factor does not count, however steady it is.
    private static final double NOISE_MIN = 1.05;

    /// A loss of this factor counts, however scattered, if every round shows it.
    private static final double LARGE_LOSS = 1.2;

    private static final String RATE = "calls a second";
    private static final String MEMORY = "memory, MiB";
    private static final String WORSE = "**WORSE**";
    private static final double MIB = 1 << 20;

    private final Map<String, Samples> figures = new LinkedHashMap<>();
    private final List<String> accepted;

    /// The amounts of one figure, round by round.
    private record Samples(boolean isMoreBetter, List<Double> before, List<Double> after) {
        double ratio() {
            return geometricMean(after) / geometricMean(before);
        }

        /// Returns the factor by which the new build is worse in its best round.
        double leastLoss() {
            return IntStream.range(0, before.size())
                    .mapToDouble(i -> isMoreBetter ? before.get(i) / after.get(i) : after.get(i) / before.get(i))
                    .min()
                    .orElseThrow();
        }

        /// Returns the factor by which chance alone may move the ratio.
        double noise() {
            int rounds = before.size();
            double squares = IntStream.range(0, rounds)
                    .mapToDouble(i -> Math.pow(Math.log(after.get(i) / before.get(i) / ratio()), 2))
                    .sum();
            double standardError = Math.sqrt(squares / (rounds - 1) / rounds);
            return Math.max(NOISE_MIN, Math.exp(STUDENT[Math.min(rounds - 2, STUDENT.length - 1)] * standardError));
        }
    }

    /// @param accepted the beginnings of the names of figures that may be worse
    RegressionReport(List<String> accepted) {
        this.accepted = List.copyOf(accepted);
    }

    /// Adds a round. A verdict needs at least two.
    void add(Results round) throws IOException {
        Rows quiet = round.merged().where("experiment", QUIET);
        add(QUIET, "median, us", quiet, row -> row.number("p50_us"));
        add(QUIET, "p99, us", quiet, row -> row.number("p99_us"));
        add(QUIET, MEMORY, quiet, row -> row.number("server_rss_bytes") / MIB);
        Rows busy = round.merged().where("experiment", BUSY);
        busy.by(row -> "busy, " + Tables.workload(row) + (row.text("system").endsWith("/session") ? ", pipelined" : ""))
                .forEach((scene, rows) -> {
                    add(scene, RATE, rows, row -> row.number("per_second"));
                    add(scene, "p99, us", rows, row -> row.number("p99_us"));
                });
        Rows equalWork = round.merged().where("experiment", EQUAL_WORK);
        add(BUSY, MEMORY, equalWork, row -> row.number("server_rss_bytes") / MIB);
        round.rows(Sheet.RESTARTS).by(row -> "after a " + row.text("end")).forEach((scene, rows) -> {
            add(scene, "first read, s", rows, row -> row.number("first_read_s"));
            add(scene, RATE, rows, row -> 1e6 / row.number("cold_mean_us"));
            add(scene, "p99, us", rows, row -> row.number("cold_p99_us"));
            add(scene, MEMORY, rows, row -> row.number("rss_bytes") / MIB);
        });
    }

    private void add(String scene, String figure, Rows rows, ToDoubleFunction<Row> amount) {
        String name = scene + ": " + figure;
        Samples samples = figures.computeIfAbsent(
                name, _ -> new Samples(figure.equals(RATE), new ArrayList<>(), new ArrayList<>()));
        samples.before().add(largest(name, OLD, rows, amount));
        samples.after().add(largest(name, NEW, rows, amount));
    }

    private static double largest(String name, String build, Rows rows, ToDoubleFunction<Row> amount) {
        return rows.list().stream()
                .filter(row -> row.text("system").startsWith(build))
                .mapToDouble(amount)
                .filter(value -> value > 0 && Double.isFinite(value))
                .max()
                .orElseThrow(
                        () -> new IllegalStateException("a round lacks '" + name + "' of the " + build + " build"));
    }

    private static double geometricMean(List<Double> amounts) {
        return Math.exp(amounts.stream().mapToDouble(Math::log).average().orElseThrow());
    }

    private String verdict(String name, Samples samples) {
        double loss = samples.isMoreBetter() ? 1 / samples.ratio() : samples.ratio();
        if (loss > samples.noise() || samples.leastLoss() > LARGE_LOSS) {
            return accepted.stream().anyMatch(name::startsWith) ? "worse, accepted" : WORSE;
        }
        if (loss > LARGE_LOSS) {
            return "undecided";
        }
        return 1 / loss > samples.noise() ? "better" : "";
    }

    Grid table() {
        List<List<String>> lines = new ArrayList<>();
        figures.forEach((name, samples) -> lines.add(List.of(
                name,
                Tables.number(geometricMean(samples.before())),
                Tables.number(geometricMean(samples.after())),
                Tables.number(samples.ratio()),
                samples.noise() > 100 ? "over 100" : Tables.number(samples.noise()),
                verdict(name, samples))));
        return new Grid(List.of("figure", OLD, NEW, "new / old", "noise, as a factor", "verdict"), lines);
    }

    /// Returns the names of the figures that are worse by more than their noise, and not accepted.
    List<String> failures() {
        return figures.entrySet().stream()
                .filter(figure -> verdict(figure.getKey(), figure.getValue()).equals(WORSE))
                .map(Map.Entry::getKey)
                .toList();
    }
}

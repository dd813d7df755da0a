package dev.longboat.bench.checking;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The results of all rounds of a fault test. Confined to the main thread, but for its tally.
public final class Findings {
    private final Tally tally = new Tally();
    private final Map<String, Long> counts = new LinkedHashMap<>();
    private final Map<String, List<Duration>> times = new LinkedHashMap<>();
    private int rounds;

    public Tally tally() {
        return tally;
    }

    public void round() {
        rounds++;
    }

    public int rounds() {
        return rounds;
    }

    /// Adds to the count of an event that only some tests have.
    public void count(String what, long times) {
        counts.merge(what, times, Long::sum);
    }

    /// Adds a duration of an event that only some tests have.
    public void time(String what, Duration duration) {
        times.computeIfAbsent(what, _ -> new ArrayList<>()).add(duration);
    }

    /// Returns the median duration of an event; zero if there was none.
    public Duration median(String what) {
        List<Duration> all = times.getOrDefault(what, List.of(Duration.ZERO));
        return all.stream().sorted().toList().get(all.size() / 2);
    }

    public boolean isClean() {
        return tally.violations().isEmpty();
    }

    /// Prints a table, and the first violations.
    void print(String system) {
        System.out.println("\n| | " + system + " |\n| --- | ---: |");
        row("faults under load", rounds);
        row("writes acknowledged", tally.writes());
        row("requests never answered", tally.doubts());
        row("requests refused", tally.refusals());
        row("answers compared", tally.comparisons());
        counts.forEach(Findings::row);
        times.forEach((what, all) -> System.out.printf(
                "| %s: median, longest | %s, %s |%n", what, seconds(median(what)), seconds(Collections.max(all))));
        row("**violations**", tally.violations().size());
        tally.printViolations();
    }

    private static void row(String title, long count) {
        System.out.printf(Locale.ROOT, "| %s | %,d |%n", title, count);
    }

    /// Returns a text such as `0.84 s`.
    public static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.2f s", duration.toMillis() / 1e3);
    }
}

package dev.longboat.labs.run;

import dev.longboat.labs.checking.Durations;
import dev.longboat.labs.checking.Tally;
import dev.longboat.labs.volumes.Volume;
import dev.longboat.rig.ServerProcess;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// The results of all rounds with one subject. Confined to the laboratory's thread.
public final class Findings {
    private static final int SHOWN = 20;
    private static final String FIRST_READ = "start to first served read";

    private final String subject;
    private final Tally tally = new Tally();
    private final Map<String, Long> counts = new LinkedHashMap<>();
    private final Map<String, Durations> times = new LinkedHashMap<>();
    private final long startNanos = System.nanoTime();
    private int rounds;

    public Findings(String subject) {
        this.subject = subject;
    }

    public Tally tally() {
        return tally;
    }

    public void round() {
        rounds++;
    }

    public void store() {
        count("stores", 1);
    }

    /// Adds to the count of an event that only some laboratories have.
    public void count(String what, long times) {
        counts.merge(what, times, Long::sum);
    }

    /// Adds a duration of an event that only some laboratories have.
    public void time(String what, Duration duration) {
        times.computeIfAbsent(what, _ -> new Durations()).add(duration);
    }

    public void restarted(ServerProcess server) {
        time(FIRST_READ, server.startup());
    }

    public int rounds() {
        return rounds;
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /// Returns the median time from the start of a server to its first served read.
    public Duration typicalStart() {
        return times.getOrDefault(FIRST_READ, new Durations()).median();
    }

    public boolean isClean() {
        return tally.violations().isEmpty();
    }

    /// Keeps the store for examination if there were violations.
    public void keepWhatIsWrong(Volume volume) {
        if (!isClean()) {
            volume.keep();
            System.err.println("The store stays in " + volume.data());
        }
    }

    /// Prints a table with one column for each subject, and the violations.
    static void print(List<Findings> columns) {
        row("", columns, findings -> findings.subject);
        row("---", columns, _ -> "---:");
        row("faults under load", columns, findings -> number(findings.rounds));
        row("writes acknowledged", columns, findings -> number(findings.tally.writes()));
        row("in so many requests", columns, findings -> number(findings.tally.requests()));
        row("requests never answered", columns, findings -> number(findings.tally.doubts()));
        row("requests refused", columns, findings -> number(findings.tally.refusals()));
        row("answers compared", columns, findings -> number(findings.tally.comparisons()));
        all(columns, findings -> findings.counts.keySet())
                .forEach(what -> row(what, columns, findings -> number(findings.counts.getOrDefault(what, 0L))));
        all(columns, findings -> findings.times.keySet())
                .forEach(what -> row(what + ": median, longest", columns, findings -> findings.range(what)));
        row(
                "**violations**",
                columns,
                findings -> number(findings.tally.violations().size()));
        columns.forEach(Findings::printViolations);
    }

    private static Set<String> all(List<Findings> columns, Function<Findings, Set<String>> names) {
        Set<String> all = new LinkedHashSet<>();
        columns.forEach(column -> all.addAll(names.apply(column)));
        return all;
    }

    private String range(String what) {
        Durations durations = times.getOrDefault(what, new Durations());
        return Durations.seconds(durations.median()) + ", " + Durations.seconds(durations.longest());
    }

    private void printViolations() {
        List<String> violations = tally.violations();
        violations.stream().limit(SHOWN).forEach(what -> System.out.println(subject + ": " + what));
        if (violations.size() > SHOWN) {
            System.out.println(subject + ": and " + (violations.size() - SHOWN) + " more");
        }
    }

    private static void row(String title, List<Findings> columns, Function<Findings, String> cell) {
        StringBuilder row = new StringBuilder("| " + title + " |");
        columns.forEach(column -> row.append(' ').append(cell.apply(column)).append(" |"));
        System.out.println(row);
    }

    private static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}

package dev.longboat.bench.results;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A limit for a figure. A run fails when it is not kept. Examples are `p99<5ms`,
/// `read.mean<=200us` and `throughput>10000/s`. Immutable.
///
/// @param operation `all`, `read` or `write`
/// @param figure the column of the results that has the figure
/// @param comparison one of `<`, `<=`, `>`, `>=`
/// @param bound the limit, in the unit of the column
/// @param text the threshold as it was given
public record Threshold(String operation, String figure, String comparison, double bound, String text) {
    private static final Pattern FORM =
            Pattern.compile("(?:(read|write)\\.)?(mean|p50|p90|p99|p99\\.9|max|throughput)\\s*(<=?|>=?)\\s*"
                    + "([0-9]+(?:\\.[0-9]+)?)\\s*(ns|us|ms|s|/s)");
    private static final Map<String, Double> MICROS = Map.of("ns", 1e-3, "us", 1.0, "ms", 1e3, "s", 1e6);
    private static final String PER_SECOND = "/s";

    /// Reads a threshold.
    ///
    /// @throws IllegalArgumentException when the text has another form
    public static Threshold parse(String text) {
        Matcher form = FORM.matcher(text.strip());
        boolean matches = form.matches();
        if (!matches || form.group(2).equals("throughput") != form.group(5).equals(PER_SECOND)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a threshold such as 'p99<5ms', 'read.mean<=200us' or"
                            + " 'throughput>10000/s' (mean, p50, p90, p99, p99.9, max in ns, us, ms, s; throughput in /s)");
        }
        String figure = switch (form.group(2)) {
            case "throughput" -> "per_second";
            case "p99.9" -> "p999_us";
            default -> form.group(2) + "_us";
        };
        double bound = Double.parseDouble(form.group(4)) * MICROS.getOrDefault(form.group(5), 1.0);
        return new Threshold(
                form.group(1) == null ? Results.ALL : form.group(1), figure, form.group(3), bound, text.strip());
    }

    /// Returns whether this threshold applies to a row of figures.
    public boolean concerns(Row row) {
        return row.has("operation", operation) && row.has("slice", Results.ALL);
    }

    public boolean holds(Row row) {
        double value = row.number(figure);
        return switch (comparison) {
            case "<" -> value < bound;
            case "<=" -> value <= bound;
            case ">" -> value > bound;
            default -> value >= bound;
        };
    }

    /// Describes how a row violates this threshold.
    public String violation(Row row) {
        return row.text("system") + ", " + row.text("value_bytes") + " bytes, " + row.text("read_percent")
                + " % reads, " + row.text("clients") + " clients: " + operation + " " + figure + " is "
                + row.text(figure) + ", not " + text;
    }
}

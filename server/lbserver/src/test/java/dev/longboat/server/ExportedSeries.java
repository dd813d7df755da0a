package dev.longboat.server;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The series of one scrape, against which queries are checked. Immutable.
record ExportedSeries(List<Series> all) {
    private static final Pattern SELECTOR = Pattern.compile("\\b((?:longboat|jvm|process|system)_\\w+)(\\{[^}]*})?");
    private static final Pattern MATCHER = Pattern.compile("(\\w+)(=~|!~|!=|=)\"([^\"]*)\"");
    private static final Pattern GROUPING = Pattern.compile("\\b(?:by|on) \\(([^)]*)\\)");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{ *(?:\\$labels\\.)?(\\w+) *}}");
    private static final Set<String> OF_PROMETHEUS = Set.of("job", "instance");

    /// A metric with the values of its labels. Immutable.
    record Series(String name, Map<String, String> labels) {}

    static ExportedSeries of(String scrape) {
        return new ExportedSeries(scrape.lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> new Series(
                        line.split("[{ ]", 2)[0],
                        MATCHER.matcher(line)
                                .results()
                                .collect(Collectors.toMap(label -> label.group(1), label -> label.group(3)))))
                .toList());
    }

    /// Returns the selectors of a query that find nothing, and the labels that it names in vain.
    Stream<String> lacks(String query) {
        List<String> lacking = new ArrayList<>();
        Set<String> labels = new HashSet<>(OF_PROMETHEUS);
        for (MatchResult selector : SELECTOR.matcher(query).results().toList()) {
            List<Series> named = all.stream()
                    .filter(series -> series.name().equals(selector.group(1)))
                    .toList();
            named.forEach(series -> labels.addAll(series.labels().keySet()));
            Stream<MatchResult> matchers = MATCHER.matcher(Objects.requireNonNullElse(selector.group(2), ""))
                    .results()
                    .filter(matcher -> !OF_PROMETHEUS.contains(matcher.group(1)));
            if (named.isEmpty() || !matchers.allMatch(matcher -> canMatch(matcher, named))) {
                lacking.add(selector.group());
            }
        }
        Stream.of(GROUPING, PLACEHOLDER)
                .flatMap(pattern -> pattern.matcher(query).results())
                .flatMap(found -> Stream.of(found.group(1).split(", *")))
                .filter(label -> !labels.contains(label))
                .forEach(label -> lacking.add(label + " in " + query));
        return lacking.stream();
    }

    /// A call may end with any status, although those of the test end well.
    private static boolean canMatch(MatchResult matcher, List<Series> named) {
        String label = matcher.group(1);
        if (named.stream().noneMatch(series -> series.labels().containsKey(label))) {
            return false;
        }
        Stream<String> values = label.equals("status")
                ? Stream.of(Status.Code.values()).map(Status.Code::name)
                : named.stream().map(series -> series.labels().getOrDefault(label, ""));
        return values.anyMatch(value -> value.matches(matcher.group(3)));
    }
}

package dev.longboat.tidy;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The comment in a `package-info.java`. That of a module has fixed parts; that of a package inside
/// a module need only say what the package is. Immutable.
record PackageDoc(Source source) {
    /// The most lines of a package doc.
    static final int LINES_MAX = 60;

    private static final List<String> PARTS = List.of("Nouns", "Files", "Threads", "Invariants");
    private static final Pattern FIRST = Pattern.compile("\\A/// \\p{Lu}[^:]*: \\S");
    private static final Pattern INVARIANT = Pattern.compile("^/// - ([A-Z]+\\d+)\\. ", Pattern.MULTILINE);

    /// Returns a message for everything that is missing or too long.
    List<String> faults() {
        Stream<String> start = FIRST.matcher(source.text()).find()
                ? Stream.empty()
                : Stream.of("does not begin with `/// The module: what it is`");
        Stream<String> parts = PARTS.stream()
                .filter(part -> isOfModule() && !source.text().contains("\n/// **" + part + ".**"))
                .map(part -> "has no part **" + part + ".**");
        long lines = source.lines().size();
        Stream<String> length =
                lines <= LINES_MAX ? Stream.empty() : Stream.of("has " + lines + " lines of at most " + LINES_MAX);
        Stream<String> nulls = source.text().contains("\n@NullMarked\npackage ")
                ? Stream.empty()
                : Stream.of("is not @NullMarked, so that nobody looks for nulls");
        return Stream.of(start, parts, length, nulls)
                .flatMap(faults -> faults)
                .map(fault -> source.path() + " " + fault)
                .toList();
    }

    /// Whether it describes a whole module, and not a package inside one.
    boolean isOfModule() {
        return !source.isApiPackage() && !source.text().matches("(?s).*\npackage dev\\.longboat\\.\\w+\\..*");
    }

    /// Returns the numbers of the module's invariants, such as J1 and J2.
    Set<String> invariants() {
        return INVARIANT
                .matcher(source.text())
                .results()
                .map((MatchResult found) -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Returns the invariants that none of these tests names.
    Set<String> uncited(List<Source> tests) {
        Set<String> uncited = invariants();
        uncited.removeIf(invariant -> {
            Pattern name = Pattern.compile("\\b" + invariant + "\\b");
            return tests.stream().anyMatch(test -> name.matcher(test.text()).find());
        });
        return uncited;
    }
}

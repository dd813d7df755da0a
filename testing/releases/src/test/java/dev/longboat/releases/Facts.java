package dev.longboat.releases;

import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// What programs may rely on in a build, as statements about subjects such as a type, a command or
/// a route. Confined to one thread.
///
/// A later build is compatible if all facts of a release are among its own. So what may grow, such
/// as the methods of a class, is one fact for each element. What must not grow, such as the cases
/// of a sealed type, is one fact that names them all.
///
/// In a file, each subject has a line, and its facts follow on indented lines.
final class Facts {
    private static final String INDENT = "  ";
    private static final String COMMENT = "#";

    private final NavigableMap<String, NavigableSet<String>> bySubject = new TreeMap<>();

    static Facts parse(String text) {
        Facts facts = new Facts();
        String subject = "";
        for (String line : text.lines().toList()) {
            if (line.isBlank() || line.strip().startsWith(COMMENT)) {
                continue;
            }
            if (line.startsWith(INDENT)) {
                facts.add(subject, line);
            } else {
                subject = line;
            }
        }
        return facts;
    }

    void add(String subject, String fact) {
        bySubject.computeIfAbsent(subject, _ -> new TreeSet<>()).add(fact.strip());
    }

    /// Returns the facts that the others lack.
    Facts without(Facts others) {
        Facts rest = new Facts();
        bySubject.forEach((subject, facts) -> facts.stream()
                .filter(Predicate.not(others.bySubject.getOrDefault(subject, new TreeSet<>())::contains))
                .forEach(fact -> rest.add(subject, fact)));
        return rest;
    }

    /// Returns each fact as `subject: fact`.
    List<String> lines() {
        return bySubject.entrySet().stream()
                .flatMap(about -> about.getValue().stream().map(fact -> about.getKey() + ": " + fact))
                .toList();
    }

    /// Returns the text of a file.
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        bySubject.forEach((subject, facts) -> {
            text.append(subject).append('\n');
            facts.forEach(fact -> text.append(INDENT).append(fact).append('\n'));
        });
        return text.toString();
    }
}

package dev.longboat.cli.help;

import dev.longboat.cli.language.Phrase;
import dev.longboat.text.EditDistance;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;

/// Explains a word that a command line does not expect, and suggests what may have been meant.
/// Immutable.
final class Suggestions {
    private static final int DISTANCE_MAX = 2;

    /// Verbs that other programs use, or that people may try, and the verb of this program with
    /// that meaning.
    private static final Map<String, String> MEANT = Map.ofEntries(
            Map.entry("add", "set"),
            Map.entry("append", "set"),
            Map.entry("cas", "set"),
            Map.entry("cat", "get"),
            Map.entry("read", "get"),
            Map.entry("remove", "del"),
            Map.entry("unset", "del"),
            Map.entry("find", "keys"),
            Map.entry("scan", "getprefix"),
            Map.entry("search", "getprefix"),
            Map.entry("count", "keys"),
            Map.entry("decr", "incr"),
            Map.entry("log", "history"),
            Map.entry("rollback", "revert"),
            Map.entry("subscribe", "watch"),
            Map.entry("tail", "watch"),
            Map.entry("multi", "txn"),
            Map.entry("expire", "ttl"),
            Map.entry("compact", "horizon"),
            Map.entry("info", "stat"),
            Map.entry("dump", "backup"),
            Map.entry("export", "backup"),
            Map.entry("snapshot", "backup"),
            Map.entry("import", "restore"),
            Map.entry("check", "verify"));

    private Suggestions() {}

    /// Explains an argument that a command does not accept.
    static Phrase unmatched(String word, CommandSpec spec) {
        if (word.length() > 1 && word.startsWith("-")) {
            String name = word.split("=", 2)[0];
            Set<String> known = name.startsWith("--") ? spec.optionsMap().keySet() : Set.of(); // letters are too short
            return nearest(name, known)
                    .map(near -> Phrase.of("unknown option %s; did you mean %s?", name, near))
                    .orElseGet(() -> Phrase.of("unknown option %s", name));
        }
        if (spec.subcommands().isEmpty()) {
            return Phrase.of("one argument too many: '%s'", word);
        }
        return Optional.ofNullable(MEANT.get(word))
                .map(Phrase::exactly)
                .or(() -> nearest(word, spec.subcommands().keySet()))
                .map(near -> Phrase.of("unknown verb '%s'; did you mean %s?", word, near))
                .orElseGet(() -> Phrase.of("unknown verb '%s'", word));
    }

    /// Returns the known words that are most similar to `word`, or empty if none is similar enough.
    private static Optional<Phrase> nearest(String word, Collection<String> known) {
        String lowerCase = word.toLowerCase(Locale.ROOT);
        for (int distance = 0; distance <= DISTANCE_MAX; distance++) {
            int exactly = distance;
            List<String> near = known.stream()
                    .filter(candidate ->
                            !candidate.equals(word) && EditDistance.between(lowerCase, candidate) == exactly)
                    .sorted()
                    .toList();
            if (!near.isEmpty()) {
                return near.stream().map(Phrase::exactly).reduce((one, other) -> Phrase.of("%s or %s", one, other));
            }
        }
        return Optional.empty();
    }
}

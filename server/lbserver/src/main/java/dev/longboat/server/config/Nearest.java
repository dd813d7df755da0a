package dev.longboat.server.config;

import dev.longboat.text.EditDistance;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/// Finds the known word that a misspelled one was probably meant to be. Immutable.
final class Nearest {
    private Nearest() {}

    /// Returns the known word that needs the fewest edits, if it is similar enough.
    static Optional<String> to(String written, Collection<String> known) {
        int near = Math.max(2, written.length() / 3);
        return known.stream()
                .filter(word -> EditDistance.between(written, word) <= near)
                .min(Comparator.comparingInt(word -> EditDistance.between(written, word)));
    }

    /// Returns `; did you mean …?`, or an empty text when no known word is similar.
    static String hint(String written, Collection<String> known) {
        return to(written, known).map(word -> "; did you mean " + word + "?").orElse("");
    }
}

package dev.longboat.cli.verbs.keys;

import dev.longboat.cli.run.Verb;
import java.util.Optional;

/// Consecutive plain lines of a script with one verb, whose calls share round trips. Each line
/// still runs in its turn: it then takes the answer that is ready, or else makes its usual call.
/// Confined to the main thread.
public sealed interface Series permits SetChain, GetBatch {
    /// Returns a series for lines with this verb, if it has one.
    static Optional<Series> of(Verb verb) {
        return verb instanceof SetVerb
                ? Optional.of(new SetChain())
                : verb instanceof GetVerb ? Optional.of(new GetBatch()) : Optional.empty();
    }

    /// Takes the next line. Returns false if an earlier one must run first, or if it does not fit.
    boolean offer(Verb verb);

    /// Notes that the oldest line has run.
    void finished(boolean hasSucceeded);

    /// Returns how many writes have been sent whose lines have not run.
    int writesAhead();
}

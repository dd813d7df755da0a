package dev.longboat.cli.run;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.client.LongboatException;

/// A batch of a command failed after earlier ones had changed keys.
public final class SweepStoppedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final long keysChanged;
    private final LongboatException failure;

    private SweepStoppedException(long keysChanged, LongboatException failure) {
        super(failure);
        this.keysChanged = keysChanged;
        this.failure = failure;
    }

    /// Returns what to throw when a batch has failed.
    ///
    /// @param keysChanged the number of keys that the earlier batches changed
    public static RuntimeException after(long keysChanged, LongboatException failure) {
        return keysChanged == 0 ? failure : new SweepStoppedException(keysChanged, failure);
    }

    public long keysChanged() {
        return keysChanged;
    }

    LongboatException failure() {
        return failure;
    }

    /// Returns a message that says how many keys were changed, and how to continue.
    Phrase phrase() {
        return switch (ExitCode.of(failure)) {
            case UNKNOWN_OUTCOME ->
                Phrase.of(
                        "stopped midway: keys changed: %d, the outcome of the next batch is unknown; run it again to resume",
                        keysChanged);
            case DAMAGED -> Phrase.of("stopped midway by damage: keys changed: %d, the others were not", keysChanged);
            default ->
                Phrase.of("stopped midway: keys changed: %d, the others were not; run it again to resume", keysChanged);
        };
    }
}

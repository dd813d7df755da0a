package dev.longboat.cli.run;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.process.ExitCode;

/// A verb cannot begin, or cannot go on. The phrase says why, and what to do. Immutable.
public class VerbException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode code;
    private final transient Phrase phrase;

    public VerbException(ExitCode code, Phrase phrase) {
        super(phrase.toString());
        this.code = code;
        this.phrase = phrase;
    }

    public ExitCode code() {
        return code;
    }

    public Phrase phrase() {
        return phrase;
    }

    /// Tells the user, and returns the exit code.
    public ExitCode report(Call call) {
        call.say(phrase);
        return code;
    }
}

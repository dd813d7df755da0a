package dev.longboat.cli.output;

import dev.longboat.cli.language.Phrase;
import java.io.IOException;

/// The chosen form of output cannot hold a key or a value exactly. What was written before it is
/// whole. Immutable.
public final class UnfitOutputException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Phrase phrase;

    public UnfitOutputException(Phrase phrase) {
        super(phrase.toString());
        this.phrase = phrase;
    }

    public Phrase phrase() {
        return phrase;
    }
}

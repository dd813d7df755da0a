package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Locale;

/// Says what is wrong with a file, and in which line. Immutable.
public final class FormatException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int SHOWN_BYTES_MAX = 200;

    private final long line;
    private final Problem problem;
    private final transient List<Object> arguments;

    FormatException(long line, Problem problem, Object... arguments) {
        super((line > 0 ? "line " + line + ": " : "") + String.format(Locale.ROOT, problem.sentence(), arguments));
        this.line = line;
        this.problem = problem;
        this.arguments = List.of(arguments);
    }

    static FormatException valueTooLong(long line) {
        return new FormatException(line, Problem.VALUE_TOO_LONG, Pair.VALUE_BYTES_MAX >> 20);
    }

    /// Returns the beginning of a key, for a message.
    static String shown(byte[] key) {
        return new String(key, 0, Math.min(key.length, SHOWN_BYTES_MAX), UTF_8);
    }

    static String shown(String key) {
        return shown(key.getBytes(UTF_8));
    }

    /// Returns the line, counted from 1; 0 if the problem is one of the whole file.
    public long line() {
        return line;
    }

    public Problem problem() {
        return problem;
    }

    /// Returns the values for the placeholders of the problem's sentence.
    public List<Object> arguments() {
        return arguments;
    }
}

package dev.longboat.cli.shell;

import dev.longboat.cli.process.UsageException;
import dev.longboat.text.MalformedTextException;
import dev.longboat.text.TextReader;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jline.reader.EOFError;
import org.jspecify.annotations.Nullable;

/// Reads lines from a file or a pipe. Its errors name their line. Confined to the main thread.
public final class PipedLines implements Closeable {
    private final TextReader in;
    private String place;

    /// The place of the first bytes of the current line that are not UTF-8, if there are any.
    private @Nullable String malformed;

    private boolean isStopped;

    /// @param in is closed together with this object
    public PipedLines(TextReader in) {
        this.in = in;
        this.place = in.place();
    }

    /// A line that is not UTF-8 is refused, because its keys and values would become other ones. It
    /// is read to its end first, so that nothing between its quotes is taken for the next line.
    ///
    /// @return the words of the next line; null at the end of the input
    /// @throws UsageException if the line cannot be split into words
    public @Nullable List<String> next() throws IOException {
        place = in.place();
        malformed = null;
        String first = isStopped ? "" : readLine();
        if (first.isEmpty()) {
            return null;
        }
        List<String> words;
        try {
            words = wordsOf(first);
        } catch (EOFError _) {
            words = continued(first);
        } catch (UsageException e) {
            throw e.at(place);
        }
        if (malformed != null && (!words.isEmpty() || in.isUtf16())) {
            throw new UsageException(
                    "%s is not UTF-8; save it as UTF-8, or write such bytes as \\xNN and give --escapes", malformed);
        }
        return words;
    }

    /// Reads on until the open quote of a line is closed. If it is closed in the wrong place,
    /// nobody knows where the next command begins, so the input ends there.
    private List<String> continued(String first) throws IOException {
        StringBuilder whole = new StringBuilder(first);
        while (true) {
            String last = in.place();
            String line = readLine();
            if (line.isEmpty()) {
                throw new UsageException("a quote is never closed").at(place);
            }
            whole.append(line);
            try {
                if (line.chars().anyMatch(ShellParser::isQuote)) {
                    return wordsOf(whole.toString());
                }
            } catch (EOFError _) {
                // The quote is still open.
            } catch (UsageException e) {
                isStopped = true;
                throw new UsageException(
                                "a quote is open up to %s, so nothing from here on was run: %s", last, e.phrase())
                        .at(place);
            }
        }
    }

    private static List<String> wordsOf(String line) {
        return ShellParser.lines(line).stream().findFirst().orElse(List.of());
    }

    /// Returns the next line with its end, which between quotes is a part of a word. Returns an
    /// empty text at the end of the input.
    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = read(); c != -1; c = read()) {
            line.append((char) c);
            if (c == '\n' || c == '\r') {
                break;
            }
        }
        return line.toString();
    }

    private int read() throws IOException {
        try {
            return in.read();
        } catch (MalformedTextException e) {
            malformed = malformed == null ? e.place() : malformed;
            return '?';
        }
    }

    /// Returns where the last line began, such as `stdin:3`.
    public String place() {
        return place;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}

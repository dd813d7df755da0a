package dev.longboat.formats;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads a .env file. The format has no specification, and its libraries expand variables or cannot
/// name a line. Confined to one thread.
final class EnvPairs {
    private static final Pattern NAME = Pattern.compile("\\s*+(?:export\\s++(?!=))?([^\\s=#'\"]++)\\s*+=");
    private static final Pattern COMMENT = Pattern.compile("\\s#");

    private final BufferedReader lines;
    private long line;

    private EnvPairs(Input input) {
        this.lines = new BufferedReader(input);
    }

    static void read(Input input) throws IOException {
        EnvPairs file = new EnvPairs(input);
        for (String read = file.next(); read != null; read = file.next()) {
            String text = Input.withoutMark(read);
            long first = file.line;
            if (!isBlankOrComment(text)) {
                input.beginPair(first);
                Matcher name = NAME.matcher(text);
                if (!name.lookingAt()) {
                    throw new FormatException(first, Problem.ASSIGNMENT);
                }
                input.add(name.group(1), file.value(text.substring(name.end())), first);
            }
            input.beginPair(file.line + 1);
        }
    }

    private @Nullable String next() throws IOException {
        line++;
        return lines.readLine();
    }

    private static boolean isBlankOrComment(String text) {
        return text.isBlank() || text.stripLeading().startsWith("#");
    }

    private String value(String written) throws IOException {
        String text = written.stripLeading();
        if (text.startsWith("\"") || text.startsWith("'")) {
            return quoted(text.charAt(0), text.substring(1));
        }
        Matcher comment = COMMENT.matcher(written);
        return (comment.find() ? written.substring(0, comment.start()) : written).strip();
    }

    /// Returns the text up to the closing quote, which may be in a later line.
    private String quoted(char quote, String rest) throws IOException {
        long first = line;
        StringBuilder value = new StringBuilder();
        for (String text = rest; text != null; text = next()) {
            int at = 0;
            while (at < text.length() && text.charAt(at) != quote) {
                boolean mayEscape = quote == '"' && text.charAt(at) == '\\' && at + 1 < text.length();
                int escape = mayEscape ? "nrt\"\\$".indexOf(text.charAt(at + 1)) : -1;
                value.append(escape < 0 ? text.charAt(at) : "\n\r\t\"\\$".charAt(escape));
                at += escape < 0 ? 1 : 2;
            }
            if (at < text.length()) {
                if (isBlankOrComment(text.substring(at + 1))) {
                    return value.toString();
                }
                break;
            }
            value.append('\n');
        }
        throw new FormatException(first, Problem.QUOTE);
    }
}

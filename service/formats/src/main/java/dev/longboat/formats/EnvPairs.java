package dev.longboat.formats;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads a .env file. The format has no specification, and its libraries expand variables or cannot
/// name a line. Confined to one thread.
final class EnvPairs {
    private static final Pattern NAME = Pattern.compile("\\s*+(?:export\\s++(?!=))?([^\\s=#'\"]++)\\s*+=");
    private static final Pattern COMMENT = Pattern.compile("\\s#");
    private static final Pattern BARE_NAME = Pattern.compile("\\s*+(?:export\\s++)?\\w++\\s*+(?:#.*)?");
    private static final Pattern VARIABLE = Pattern.compile("(?:export\\s++)?[A-Za-z_][\\w.-]*+\\s*+=");
    private static final Pattern WINDOWS_PATH = Pattern.compile("\\s*+(?:[A-Za-z]:|\\.{1,2}|%\\w++%|\\\\)\\\\");

    /// Matches a path in double quotes of which a backslash begins an escape. It begins like a path
    /// of Windows, or has a backslash that is text before that.
    private static final Pattern ESCAPED_PATH = Pattern.compile("\\s*+\"(?=" + WINDOWS_PATH.pattern()
            + "|[^\"\\\\]*+\\\\[^nrt\"\\\\$`])(?:[^\"\\\\]++|\\\\[^nrt$])*+\\\\[nrt$]");

    private static final Pattern PROPERTIES_ESCAPE = Pattern.compile("\\\\(?:[:=]|u\\p{XDigit}{4})");
    private static final Pattern LINE_END = Pattern.compile("\\s*+$|\\s++#");

    /// How shells write an apostrophe within apostrophes.
    private static final Pattern APOSTROPHE = Pattern.compile("'\\\\''|'\"'\"'");

    private final BufferedReader lines;
    private final boolean isGuessed;
    private long line;

    /// A line that was looked at, and is read again.
    private @Nullable String ahead;

    private EnvPairs(Input input, boolean isGuessed) {
        this.lines = new BufferedReader(input);
        this.isGuessed = isGuessed;
    }

    static void read(Input input, boolean isGuessed) throws IOException {
        EnvPairs file = new EnvPairs(input, isGuessed);
        for (String read = file.next(); read != null; read = file.next()) {
            String text = Input.withoutMark(read);
            long first = file.line;
            Matcher name = NAME.matcher(text);
            if (name.lookingAt()) {
                input.beginPair(first);
                if (ESCAPED_PATH.matcher(text).region(name.end(), text.length()).lookingAt()) {
                    input.note(Warning.Kind.WINDOWS_PATH, first);
                }
                input.add(name.group(1), file.value(name.group(1), text.substring(name.end())), first);
            } else if (!isGuessed && BARE_NAME.matcher(text).matches()) {
                input.note(Warning.Kind.BARE_NAMES, first);
            } else if (!isBlankOrComment(text)) {
                throw new FormatException(first, Problem.ASSIGNMENT);
            }
            input.beginPair(file.line + 1);
        }
    }

    private @Nullable String next() throws IOException {
        line++;
        String text = ahead == null ? lines.readLine() : ahead;
        ahead = null;
        return text;
    }

    private static boolean isBlankOrComment(String text) {
        return text.isBlank() || text.stripLeading().startsWith("#");
    }

    private String value(String name, String written) throws IOException {
        String text = written.stripLeading();
        boolean isInBackticks = text.startsWith("`") && !text.matches("`[^`#]*+`\\s*+[^#\\s].*");
        if (text.startsWith("\"") || text.startsWith("'") || isInBackticks) {
            return quoted(text.charAt(0), text.substring(1));
        } else if (isGuessed
                && (PROPERTIES_ESCAPE.matcher(text).find() || (name.contains(".") && text.contains("\\")))) {
            throw new FormatException(line, Problem.GUESS_UNFIT, ".env");
        }
        StringBuilder value = new StringBuilder();
        String part = written;
        while (continues(part)) {
            value.append(part, 0, part.length() - 1);
            part = Objects.requireNonNull(next());
        }
        Matcher comment = COMMENT.matcher(part);
        return value.append(part, 0, comment.find() ? comment.start() : part.length())
                .toString()
                .strip();
    }

    /// Whether a final backslash joins the next line, as in a shell. For most libraries it is text.
    private boolean continues(String part) throws IOException {
        if (!part.endsWith("\\")
                || part.endsWith("\\\\")
                || COMMENT.matcher(part).find()) {
            return false;
        }
        String following = lines.readLine();
        ahead = following;
        if (following == null
                || isBlankOrComment(following)
                || (WINDOWS_PATH.matcher(part).lookingAt() && !part.endsWith(" \\"))) {
            return false;
        } else if (VARIABLE.matcher(following).lookingAt()) {
            throw new FormatException(line, Problem.CONTINUATION);
        }
        return true;
    }

    /// Returns the text up to the closing quote, which may be in a later line.
    private String quoted(char quote, String rest) throws IOException {
        long first = line;
        StringBuilder value = new StringBuilder();
        for (String text = rest; text != null; text = next()) {
            int end = appendUpToQuote(quote, text, value);
            if (end < text.length()) {
                if (isBlankOrComment(text.substring(end + 1))) {
                    return value.toString();
                }
                break;
            }
            value.append('\n');
        }
        throw new FormatException(first, Problem.QUOTE);
    }

    /// Returns where the closing quote is, or the length of the line.
    private static int appendUpToQuote(char quote, String text, StringBuilder value) {
        Matcher apostrophe = APOSTROPHE.matcher(text);
        int at = 0;
        while (at < text.length()) {
            if (text.charAt(at) != quote) {
                int escaped = text.charAt(at) == '\\' && at + 1 < text.length() ? escaped(quote, text, at + 1) : -1;
                value.append(escaped < 0 ? text.charAt(at) : (char) escaped);
                at += escaped < 0 ? 1 : 2;
            } else if (apostrophe.region(at, text.length()).lookingAt()) {
                value.append(quote);
                at = apostrophe.end();
            } else {
                break;
            }
        }
        return at;
    }

    /// Returns what the character after a backslash stands for; -1 if the backslash is text, as in
    /// `'C:\'`.
    private static int escaped(char quote, String text, int at) {
        if (quote == '"') {
            int escape = "nrt\"\\$`".indexOf(text.charAt(at));
            return escape < 0 ? -1 : "\n\r\t\"\\$`".charAt(escape);
        }
        return text.charAt(at) == quote
                        && !LINE_END.matcher(text).region(at + 1, text.length()).lookingAt()
                ? quote
                : -1;
    }
}

package dev.longboat.formats;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import java.util.regex.Pattern;

/// Reads a .properties file. The JDK gets one entry at a time, because it knows no line numbers and
/// would keep the last of two equal keys. Confined to one thread.
final class PropertiesPairs {
    private static final Pattern COMMENT = Pattern.compile("[ \\t\\f]*+[#!]");

    /// Matches the comment with which Spring separates documents.
    private static final Pattern SEPARATOR = Pattern.compile("[#!]---\\s*+");

    /// The JDK takes any line. A guess takes only assignments, without quotes or open brackets.
    private static final Pattern PLAIN = Pattern.compile(
            "(?s)\\s*+(?:(?![\\[;]|//)(?:[^\\s=:\\\\{}\"]++|\\\\.)++\\s*+(?:=|:(?!\\s*+$))\\s*+(?![\"']|[\\[{]\\s*+$).*)?");

    /// Matches an entry whose value begins like a path of Windows with single backslashes.
    private static final Pattern ESCAPED_PATH =
            Pattern.compile("[^=:]*+[=:]\\s*+(?:[A-Za-z]\\\\?:|\\.{1,2}|%\\w++%)\\\\\\w");

    private final Input input;
    private final boolean isGuessed;
    private long separatorLine;
    private boolean hasProfiles;

    PropertiesPairs(Input input, boolean isGuessed) {
        this.input = input;
        this.isGuessed = isGuessed;
    }

    void read() throws IOException {
        BufferedReader lines = new BufferedReader(input);
        StringBuilder entry = new StringBuilder();
        long line = 0;
        long first = 1;
        for (String read = lines.readLine(); read != null; read = lines.readLine()) {
            String text = entry.isEmpty() ? Input.withoutMark(read) : read;
            line++;
            if (!entry.isEmpty() || !COMMENT.matcher(text).lookingAt()) {
                entry.append(text).append('\n');
                if (continues(text)) {
                    continue;
                }
                add(entry.toString(), first);
                entry.setLength(0);
            } else if (SEPARATOR.matcher(text).matches()) {
                separatorLine = line;
                input.documents().next();
            }
            first = line + 1;
            input.beginPair(first);
        }
        add(entry.toString(), first);
    }

    /// Returns whether a line ends with a backslash that is not escaped itself.
    private static boolean continues(String text) {
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == '\\') {
            end--;
        }
        return (text.length() - end) % 2 == 1;
    }

    private void add(String entry, long line) throws IOException {
        if (isGuessed && !PLAIN.matcher(entry).matches()) {
            throw new FormatException(line, Problem.GUESS_UNFIT, ".properties");
        }
        if (ESCAPED_PATH.matcher(entry).lookingAt()) {
            input.note(Warning.Kind.WINDOWS_PATH, line);
        }
        Properties parsed = new Properties();
        try {
            parsed.load(new StringReader(entry));
        } catch (IllegalArgumentException e) {
            throw new FormatException(line, Problem.SYNTAX, ".properties", String.valueOf(e.getMessage()));
        }
        for (String name : parsed.stringPropertyNames()) {
            hasProfiles |= SpringProfiles.isActivation(name);
            if (hasProfiles && separatorLine > 0) {
                input.documents().requireChoice(separatorLine);
            }
            input.add(name, parsed.getProperty(name), line);
        }
    }
}

package dev.longboat.formats;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import java.util.regex.Pattern;

/// Reads a .properties file. The JDK gets one entry at a time, because it knows no line numbers and
/// would keep the last of two equal keys. Immutable; holds nothing.
final class PropertiesPairs {
    private static final Pattern COMMENT = Pattern.compile("[ \\t\\f]*+[#!]");

    private PropertiesPairs() {}

    static void read(Input input) throws IOException {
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
                add(input, entry.toString(), first);
                entry.setLength(0);
            }
            first = line + 1;
            input.beginPair(first);
        }
        add(input, entry.toString(), first);
    }

    /// Returns whether a line ends with a backslash that is not escaped itself.
    private static boolean continues(String text) {
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == '\\') {
            end--;
        }
        return (text.length() - end) % 2 == 1;
    }

    private static void add(Input input, String entry, long line) throws IOException {
        Properties parsed = new Properties();
        try {
            parsed.load(new StringReader(entry));
        } catch (IllegalArgumentException e) {
            throw new FormatException(line, Problem.SYNTAX, ".properties", String.valueOf(e.getMessage()));
        }
        for (String name : parsed.stringPropertyNames()) {
            input.add(name, parsed.getProperty(name), line);
        }
    }
}

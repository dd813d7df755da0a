package dev.longboat.formats;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tomlj.Toml;
import org.tomlj.TomlArray;
import org.tomlj.TomlElement;
import org.tomlj.TomlEntry;
import org.tomlj.TomlKeyValue;
import org.tomlj.TomlParseError;
import org.tomlj.TomlParseOptions;
import org.tomlj.TomlParseResult;
import org.tomlj.TomlPosition;
import org.tomlj.TomlTable;
import org.tomlj.TomlValue;

/// Reads TOML, which is parsed as a whole. Numbers, dates and truth values are cut from the text at
/// the parser's positions, so they stay as written (FM2). Confined to one thread.
final class TomlPairs {
    /// About the heap that the parser takes for a character of a dense text.
    private static final int HEAP_SHARE = 256;

    private static final TomlParseOptions OPTIONS = TomlParseOptions.sourceless();

    private final Input input;
    private final List<int[]> lines;
    private final List<String> path = new ArrayList<>();

    private TomlPairs(Input input, String text) {
        this.input = input;
        this.lines = text.lines().map(line -> line.codePoints().toArray()).toList();
    }

    /// Whether the text is TOML.
    ///
    /// @throws FormatException if it is too long to tell
    static boolean fits(Input input) throws FormatException {
        if (!input.isShort() || input.head().length() > charsMax(input)) {
            throw new FormatException(0, Problem.FORMAT_UNKNOWN);
        }
        return !parse(input.head()).hasErrors();
    }

    private static int charsMax(Input input) {
        return Math.toIntExact(input.options().memoryBytesMax() / HEAP_SHARE);
    }

    private static TomlParseResult parse(String text) {
        return Toml.parse(text.replace("\r\n", "\n").replace('\r', '\n'), OPTIONS);
    }

    static void read(Input input) throws IOException {
        char[] chars = new char[charsMax(input) + 1];
        String text = new String(chars, 0, Math.max(0, input.read(chars)));
        if (text.length() == chars.length) {
            throw new FormatException(0, Problem.TOML_TOO_LONG, charsMax(input));
        }
        TomlParseResult root = parse(text);
        if (root.hasErrors()) {
            TomlParseError error = root.errors().getFirst();
            throw new FormatException(
                    error.position().line(), Problem.SYNTAX, "TOML", String.valueOf(error.getMessage()));
        }
        new TomlPairs(input, text).children(root.elements());
    }

    private void children(List<TomlElement> elements) throws IOException {
        int index = 0;
        for (TomlElement element : elements) {
            if (element instanceof TomlEntry entry) {
                path.add(entry instanceof TomlKeyValue named ? named.key() : Integer.toString(index++));
                input.documents().enter(path);
                value(entry.value(), Objects.requireNonNull(entry.position()).line());
                path.removeLast();
            }
        }
    }

    private void value(TomlValue value, long line) throws IOException {
        Pair.requireDepth(path, line);
        switch (value.get()) {
            case TomlTable table when !table.isEmpty() -> children(table.elements());
            case TomlArray array when !array.isEmpty() -> children(array.elements());
            case TomlTable _ -> add("{}", line);
            case TomlArray _ -> add("[]", line);
            case String text -> add(text, line);
            default -> add(literal(Objects.requireNonNull(value.position())), line);
        }
    }

    private void add(String value, long line) throws IOException {
        input.add(String.join("/", path), value, line);
    }

    private String literal(TomlPosition position) {
        int[] line = lines.get(position.line() - 1);
        int start = position.column() - 1;
        int end = start;
        while (end < line.length && ",]}#".indexOf(line[end]) < 0) {
            end++;
        }
        return new String(line, start, end - start).strip();
    }
}

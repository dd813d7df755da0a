package dev.longboat.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/// Compares a text that a test produced with the committed one.
///
///     GoldenText.at("journal/first_segment.hex").matches(HexDump.of(bytes));
///
/// With `-Dlongboat.golden=rewrite`, the new text is written instead, and a developer reads the
/// diff. Immutable.
public final class GoldenText {
    private final Path file;

    private GoldenText(Path file) {
        this.file = file;
    }

    /// Returns the golden text in the file `name` below the room's `src/test/resources`.
    public static GoldenText at(String name) {
        return new GoldenText(resource(name));
    }

    /// Returns the golden text in any file.
    public static GoldenText at(Path file) {
        return new GoldenText(file);
    }

    /// Returns the path of the directory or file `name` below `src/test/resources`.
    static Path resource(String name) {
        return Path.of(System.getProperty("basedir", ""), "src", "test", "resources", name);
    }

    /// Whether this run writes the actual output to the files instead of comparing it.
    static boolean rewriting() {
        return "rewrite".equals(System.getProperty("longboat.golden"));
    }

    /// Fails unless `text` equals the committed one. The message names the first line that differs.
    public void matches(String text) throws IOException {
        matches(text, rewriting());
    }

    /// Compares or writes the text.
    ///
    /// @param rewrite whether to write the text into the file instead of comparing it
    void matches(String text, boolean rewrite) throws IOException {
        if (rewrite) {
            Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
            Files.writeString(file, text);
            return;
        }
        if (!Files.exists(file)) {
            throw new AssertionError("there is no " + file + " yet; -Dlongboat.golden=rewrite writes it:\n" + text);
        }
        String golden = Files.readString(file);
        if (!golden.equals(text)) {
            throw new AssertionError(file + " differs" + difference(golden, text)
                    + "\n-Dlongboat.golden=rewrite accepts what was found:\n" + text);
        }
    }

    private static String difference(String golden, String text) {
        String[] expected = golden.split("\n", -1);
        String[] found = text.split("\n", -1);
        int line = Arrays.mismatch(expected, found);
        return " from line " + (line + 1) + "\n  expected: " + at(expected, line) + "\n  found:    " + at(found, line);
    }

    private static String at(String[] lines, int line) {
        return line < lines.length ? lines[line] : "(the end)";
    }
}

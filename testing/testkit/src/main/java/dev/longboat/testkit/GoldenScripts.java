package dev.longboat.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/// Runs golden scripts. They contain commands, each followed by its expected output.
///
///     # A power cut tears the last frame.
///     append index=7 value=apple sync
///     append index=8 value=banana
///     ----
///     written 8192
///
///     replay
///     ----
///     frame index=7 value=apple
///
/// Commands are above a line `----`. Their output is below it and ends at an empty line. Output
/// that contains empty lines is enclosed between two pairs of `----` lines. Lines that begin with
/// `#` are comments. Each file is a test with an interpreter of its own:
///
///     @TestFactory
///     Stream<DynamicTest> scripts() throws IOException {
///         return GoldenScripts.in("journal", JournalScript::new);
///     }
///
/// With `-Dlongboat.golden=rewrite`, the actual output is written into the files, and a developer
/// reads the diff. Immutable; holds nothing.
public final class GoldenScripts {
    private GoldenScripts() {}

    /// Returns a test for each `.txt` file in a directory below the room's `src/test/resources`, in
    /// the order of their names.
    ///
    /// @param interpreters creates a new interpreter for each script
    public static Stream<DynamicTest> in(String directory, Supplier<? extends ScriptInterpreter> interpreters)
            throws IOException {
        Path path = GoldenText.resource(directory);
        List<Path> scripts;
        try (Stream<Path> files = Files.list(path)) {
            scripts = files.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .toList();
        }
        if (scripts.isEmpty()) {
            throw new IOException("no golden scripts in " + path);
        }
        return scripts.stream()
                .map(script -> DynamicTest.dynamicTest(
                        script.getFileName().toString(),
                        script.toUri(),
                        () -> run(script, interpreters.get(), GoldenText.rewriting())));
    }

    /// Runs one script.
    ///
    /// @param rewrite whether to write the output into the file instead of comparing it
    static void run(Path script, ScriptInterpreter interpreter, boolean rewrite) throws Exception {
        try (AutoCloseable _ = interpreter instanceof AutoCloseable closeable ? closeable : () -> {}) {
            GoldenScript golden = GoldenScript.parse(Files.readString(script));
            List<String> outputs = new ArrayList<>();
            for (GoldenScript.Part part : golden.parts()) {
                if (part instanceof GoldenScript.Step step) {
                    String output = GoldenScript.outputOf(step, interpreter);
                    outputs.add(output);
                    if (!rewrite && !output.equals(step.expected())) {
                        throw new AssertionError(difference(script, step, output));
                    }
                }
            }
            if (rewrite) {
                Files.writeString(script, golden.with(outputs));
            }
        }
    }

    private static String difference(Path script, GoldenScript.Step step, String output) {
        return script + ":" + step.lineNumber() + "\n" + String.join("\n", step.lines()) + "\n---- expected\n"
                + step.expected() + "---- found\n" + output
                + "(-Dlongboat.golden=rewrite accepts what was found)";
    }
}

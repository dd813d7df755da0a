package dev.longboat.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.engine.Store;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The Java examples of the guides print what their pages show, embedded and through the client.
@Tag("ci")
final class GuidesTest {
    /// Each example of these pages stands alone.
    private static final List<String> PAGES = List.of("java.md", "locks.md", "queues.md");

    /// A block of statements, and perhaps the block with what they print.
    private static final Pattern EXAMPLE = Pattern.compile("```java\n(?!import)([^`]*)```(?:\n\n```text\n([^`]*)```)?");

    @TempDir
    private Path directory;

    @Test
    void guides_runEmbedded() throws Exception {
        try (Store store = Store.inMemory()) {
            follow(Store.class, store);
        }
    }

    @Test
    void guides_runThroughTheClient() throws Exception {
        try (ServedStore server = ServedStore.start(directory.resolve("served"));
                LongboatClient client = LongboatClient.connect(server.endpoint(), ClientContract.PATIENT)) {
            follow(TypedStore.class, client);
        }
    }

    /// Compiles and runs the examples of the pages.
    ///
    /// @param type the type of the variable `store` in the examples
    private <T> void follow(Class<T> type, T store) throws Exception {
        StringBuilder code = new StringBuilder();
        StringBuilder shown = new StringBuilder();
        for (String page : PAGES) {
            Matcher example = EXAMPLE.matcher(Files.readString(Path.of("../docs", page)));
            while (example.find()) {
                if (type == Store.class || !example.group(1).contains("needs an embedded store")) {
                    code.append("{" + example.group(1).replace("System.out", "out") + "}");
                    shown.append(Objects.requireNonNullElse(example.group(2), ""));
                }
            }
        }
        Path classes = Files.createTempDirectory(directory, "classes");
        Path source = Files.writeString(classes.resolve("Guide.java"), """
                import dev.longboat.api.*;
                import dev.longboat.concurrent.*;
                import java.io.*;
                import java.time.*;
                import java.util.*;
                import java.util.concurrent.*;
                import java.util.function.*;
                import java.util.stream.*;
                import tools.jackson.databind.json.JsonMapper;

                public final class Guide {
                    public static void run(%s store, PrintStream out) throws Exception {
                        %s
                    }
                }
                """.formatted(type.getName(), code));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        String classPath = System.getProperty("java.class.path");
        int result = ToolProvider.getSystemJavaCompiler()
                .run(null, out, out, "-proc:none", "-cp", classPath, source.toString());
        assertThat(result).as(out.toString(UTF_8)).isZero();
        out.reset();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            loader.loadClass("Guide")
                    .getMethod("run", type, PrintStream.class)
                    .invoke(null, store, new PrintStream(out, true, UTF_8));
        }
        assertThat(out.toString(UTF_8)).isNotEmpty().isEqualTo(shown.toString());
    }
}

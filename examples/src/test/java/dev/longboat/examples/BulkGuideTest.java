package dev.longboat.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.engine.Store;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The code of docs/bulk.md prints what that page shows.
@Tag("ci")
final class BulkGuideTest {
    @TempDir
    private Path directory;

    @Test
    void guide_runsEmbedded() throws Exception {
        try (Store store = Store.inMemory()) {
            follow(store, "import dev.longboat.api.*; import dev.longboat.engine.*;");
        }
    }

    @Test
    void guide_runsThroughTheClient() throws Exception {
        try (ServedStore server = ServedStore.start(directory.resolve("served"));
                LongboatClient client = LongboatClient.connect(
                        server.endpoint(), ClientOptions.DEFAULTS.deadline(JobQueueContract.HANG))) {
            follow(client, "import dev.longboat.client.*;");
        }
    }

    private void follow(Object store, String imports) throws Exception {
        Path source = Files.writeString(
                directory.resolve("Bulk.java"),
                imports + "import dev.longboat.concurrent.*; import java.util.*; import java.util.stream.*;"
                        + "public class Bulk { public static void run("
                        + store.getClass().getName()
                        + " store, java.io.PrintStream out) {\n"
                        + blocks("java").replace("System.out", "out") + "}}");
        String classPath = System.getProperty("java.class.path");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", classPath, source.toString()))
                .isZero();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            loader.loadClass("Bulk")
                    .getMethod("run", store.getClass(), PrintStream.class)
                    .invoke(null, store, new PrintStream(out, true, UTF_8));
        }
        assertThat(out.toString(UTF_8)).isNotEmpty().isEqualTo(blocks("text"));
    }

    private static String blocks(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Path.of("../docs/bulk.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }
}

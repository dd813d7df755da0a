package dev.longboat.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The commands of the first pages of the manual print what these show. Each page gets a new server
/// in a process of its own.
@Tag("ci")
final class ShownCommandsTest {
    private static final String PROMPT = "$ bin/lbclient ";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "docs/tutorial.md", "docs/concepts.md", "docs/cli.md", "docs/undo.md"})
    void commands_printWhatThePageShows(String page) throws IOException {
        List<String> session = session(Files.readString(root().resolve(page)));
        List<String> commands = session.stream()
                .filter(line -> line.startsWith(PROMPT))
                .map(line -> line.substring(PROMPT.length()))
                .toList();
        List<String> shown =
                session.stream().filter(line -> !line.startsWith(PROMPT)).toList();
        assertThat(commands).isNotEmpty();

        try (ServedStore server = ServedStore.start(directory.resolve("data"))) {
            assertThat(withoutTimes(run(commands, server))).isEqualTo(withoutTimes(shown));
        }
    }

    private static List<String> withoutTimes(List<String> lines) {
        return lines.stream()
                .map(line -> line.replaceAll("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d(\\.\\d{3})?", "TIME"))
                .toList();
    }

    /// Returns the lines of all `console` blocks, with continued lines joined.
    private static List<String> session(String page) {
        return Pattern.compile("(?s)```console\n(.*?)```")
                .matcher(page.replace("\\\n", ""))
                .results()
                .flatMap(block -> block.group(1).lines())
                .toList();
    }

    /// Runs the commands in one `lbclient shell`, which saves a start of Java for each, and returns
    /// both outputs as a terminal shows them: without the line numbers of a script.
    private List<String> run(List<String> commands, ServedStore server) throws IOException {
        ProcessBuilder shell = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "dev.longboat.cli.LbClient",
                        "--endpoint=" + server.endpoint(),
                        "--timeout=2m",
                        "shell",
                        "--keep-going")
                .redirectInput(
                        Files.write(directory.resolve("commands"), commands).toFile())
                .redirectErrorStream(true);
        shell.environment().clear();
        shell.environment().put("HOME", directory.toString());
        return new String(shell.start().getInputStream().readAllBytes(), UTF_8)
                .replaceAll("stdin:\\d+: ", "")
                .lines()
                .toList();
    }

    private static Path root() {
        Path path = Path.of("").toAbsolutePath();
        while (!Files.exists(path.resolve("mvnw"))) {
            path = Objects.requireNonNull(path.getParent(), "no mvnw above the working directory");
        }
        return path;
    }
}

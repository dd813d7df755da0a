package dev.longboat.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.Installed;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Terminals are found with `/proc` and without it, as on macOS.
@Tag("ci")
final class TerminalsTest {
    /// Prints what both ways say of the three standard streams.
    static final class Probe {
        private Probe() {}

        static void main() {
            System.out.println("proc "
                    + IntStream.range(0, 3).mapToObj(Terminals::isTerminal).toList());
            System.out.println("isatty "
                    + IntStream.range(0, 3).mapToObj(Terminals::isatty).toList());
        }
    }

    @Test
    void eachStream_isJudgedByItself() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                Installed.program("script", "bsdutils").toString(),
                "-qec",
                "\"$JAVA\" --enable-native-access=ALL-UNNAMED -XX:TieredStopAtLevel=1 \"$PROBE\" | cat",
                "/dev/null");
        builder.environment().put("SHELL", "/bin/sh");
        builder.environment()
                .put(
                        "JAVA",
                        Path.of(System.getProperty("java.home"), "bin/java").toString());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("PROBE", Probe.class.getName());
        Process terminal = builder.redirectErrorStream(true).start();

        assertThat(new String(terminal.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("proc [true, false, true]", "isatty [true, false, true]");
    }
}

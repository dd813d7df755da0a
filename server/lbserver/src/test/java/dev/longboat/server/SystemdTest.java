package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.disk.FileErrors;
import dev.longboat.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// What a process says if it has the variables of a systemd unit. A file stands for the journal.
@Tag("ci")
final class SystemdTest {
    private final Path journal;
    private final Map<String, String> unit;

    SystemdTest(@TempDir Path directory) throws IOException {
        journal = Files.createFile(directory.resolve("journal"));
        String stream = Files.getAttribute(journal, "unix:dev") + ":" + Files.getAttribute(journal, "unix:ino");
        unit = Map.of("JOURNAL_STREAM", stream, "INVOCATION_ID", "0".repeat(32));
    }

    /// Reports trouble in each way that the server has.
    static void main() {
        var log = LoggerFactory.getLogger("test");
        Logging.begin();
        Logging.choose(ServerConfig.LogFormat.TEXT, "info");
        log.info("begun");
        log.warn("first\nsecond", new IOException("cause"));
        System.err.println("lbserver: warning: odd");
        System.err.println(
                "lbserver: " + FileErrors.describe(new FileSystemException("/srv", null, "Read-only file system")));
        Logging.choose(ServerConfig.LogFormat.JSON, "info");
        log.error("failed");
    }

    @Test
    void everyLine_beginsWithItsPriority_andAReadOnlyPlaceLeadsToTheUnit() throws IOException {
        assertThat(run(unit))
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("<6>INFO  test [main] begun"),
                        line -> assertThat(line).isEqualTo("<4>WARN  test [main] first"),
                        line -> assertThat(line).isEqualTo("<4>second"),
                        line -> assertThat(line).isEqualTo("<4>java.io.IOException: cause"),
                        line -> assertThat(line).startsWith("<4>\tat "),
                        line -> assertThat(line).isEqualTo("<4>lbserver: warning: odd"),
                        line -> assertThat(line).startsWith("<3>lbserver: /srv").contains("ReadWritePaths="),
                        line -> assertThat(line).startsWith("<3>{").endsWith("}"));
    }

    @Test
    void variable_thatNamesAnotherStream_changesNothing() throws IOException {
        assertThat(run(Map.of("JOURNAL_STREAM", "1:1")))
                .noneMatch(line -> line.startsWith("<") || line.contains("systemd"))
                .anyMatch(line -> line.matches("\\d{4}-\\S+ INFO .* begun"));
    }

    private List<String> run(Map<String, String> variables) throws IOException {
        ProcessBuilder program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        SystemdTest.class.getName())
                .redirectError(journal.toFile());
        program.environment().clear();
        program.environment().putAll(variables);
        assertThat(program.start().onExit().join().exitValue()).isZero();
        return Files.readAllLines(journal);
    }
}

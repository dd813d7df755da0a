package dev.longboat.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a process which we started is ended by us (R1), and that a bad end is reported.
final class ChildTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    @TempDir
    private Path directory = Path.of("none");

    private Child child(String script) throws IOException {
        return new Child(List.of("sh", "-c", script), Map.of("WORD", "luck"), directory.resolve("log"));
    }

    @Test
    void closedChild_isGone() throws IOException {
        Child child = child("exec sleep 1000");
        assertThat(child.isAlive()).isTrue();
        child.close();
        assertThat(child.isAlive()).isFalse();
    }

    @Test
    void interruptedProgram_leavesNoChildAndNoData() throws Exception {
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-Dlongboat.bench.directory=" + directory,
                        Restarter.class.getName())
                .start();
        ProcessHandle child;
        try {
            child = ProcessHandle.of(Long.parseLong(program.inputReader().readLine()))
                    .orElseThrow();
            assertThat(directory).isNotEmptyDirectory();
        } finally {
            program.destroy();
            program.waitFor();
        }
        assertThat(child.isAlive()).isFalse();
        assertThat(directory).isEmptyDirectory();
    }

    /// Starts another child when one ends, as a plan goes on after a part has failed.
    static final class Restarter {
        private Restarter() {}

        public static void main(String[] arguments) throws Exception {
            for (int part = 0; part < 2; part++) {
                Child child = new Child(
                        List.of("sleep", "600"),
                        Map.of(),
                        new Scratch().directory().resolve("log"));
                System.out.println(child.pid());
                child.awaitEnd(Duration.ofMinutes(10));
            }
        }
    }

    @Test
    void childThatIsStopped_hasTheCodeThatWasAgreedOn() throws IOException {
        child("exec sleep 1000").stop(128 + 15);
    }

    @Test
    void childThatEndsBadly_isToldWithItsLastWords() throws Exception {
        Child child = child("echo hard $WORD; exit 3");
        assertThat(child.awaitEnd(LONG)).hasValue(3);
        assertThatThrownBy(() -> child.stop(0))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("with exit code 3")
                .hasMessageEndingWith("hard luck");
    }
}

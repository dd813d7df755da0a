package dev.longboat.cli.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A command may end whenever it likes, also before it has read what is written to it.
final class ChildProcessTest {
    @Test
    void input_ofAProgramThatHasEnded_isDropped() throws IOException {
        ChildProcess program = ChildProcess.start(
                ProcessEnvironment.ofProcess(), List.of("sh", "-c", "exit 9"), Map.of(), Redirect.PIPE);
        assertThat(program.await().number()).isEqualTo(9);
        program.feed(in -> in.write(new byte[1 << 20]));
    }

    /// Runs a script that starts a process of its own, prints the id of that, and ignores SIGTERM.
    static final class Holder {
        private Holder() {}

        static void main() throws IOException {
            List<String> script = List.of("sh", "-c", "read go; trap '' TERM; sleep 600 & echo $!; wait");
            ChildProcess program = ChildProcess.start(ProcessEnvironment.ofProcess(), script, Map.of(), Redirect.PIPE);
            try (Watchdog _ = program.endWithThisProcess()) {
                program.feed(in -> in.write('\n'));
                var _ = program.await();
            }
        }
    }

    @Test
    @Tag("ci")
    void program_ofAProcessThatIsKilled_endsWithAllThatItHasStarted() throws IOException {
        String java = ProcessHandle.current().info().command().orElseThrow();
        Process holder =
                new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), Holder.class.getName()).start();
        ProcessHandle step = ProcessHandle.of(
                        Long.parseLong(holder.inputReader().readLine()))
                .orElseThrow();
        try {
            holder.destroyForcibly();

            // A process that has ended has no command, even if nobody has waited for it.
            await().until(() -> step.info().command().isEmpty());
        } finally {
            step.destroyForcibly();
        }
    }
}

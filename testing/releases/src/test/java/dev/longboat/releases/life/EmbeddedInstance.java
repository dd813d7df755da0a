package dev.longboat.releases.life;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.releases.Build;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A process of the [EmbeddedProgram], whose log lies beside its data. Confined to one thread at a
/// time. Lifetime: kills the process when closed.
final class EmbeddedInstance implements Closeable {
    private final Process process;

    EmbeddedInstance(Build build, Path data, Path backups, long quotaBytes) throws IOException {
        Path tests = Path.of("target", "test-classes").toAbsolutePath();
        process = new Build(
                        Stream.concat(build.classPath().stream(), Stream.of(tests))
                                .toList(),
                        build.javaOptions())
                .program(
                        data.resolveSibling(""),
                        EmbeddedProgram.class.getName(),
                        List.of(data.toString(), backups.toString(), Long.toString(quotaBytes)))
                .redirectError(
                        ProcessBuilder.Redirect.appendTo(Path.of(data + ".log").toFile()))
                .start();
    }

    String ask(String line) throws Exception {
        String answer = Waits.bounded(() -> {
            process.outputWriter(UTF_8).append(line).append('\n').flush();
            return process.inputReader(UTF_8).readLine();
        });
        assertThat(answer).as("the answer to %.80s", line).isNotNull();
        return answer;
    }

    /// Sends SIGTERM, and waits for the shutdown hook.
    void stop() throws Exception {
        process.toHandle().destroy();
        int exitCode = Waits.bounded(process::waitFor);
        assertThat(exitCode).as("the exit code after SIGTERM").isEqualTo(143);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}

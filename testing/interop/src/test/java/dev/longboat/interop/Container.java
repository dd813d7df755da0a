package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.rig.Child;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.core.ThrowingRunnable;

/// One run of a container on a [ContainerHost]. Safe for concurrent use.
///
/// @param process the parent of the container's process 1
/// @param environment the command that sets its variables
record Container(Child process, String address, List<String> environment, Path logFile) {
    static final Duration WAIT = Duration.ofMinutes(4);

    /// Runs a command inside, like `docker exec`, and returns its output.
    String exec(List<String> command) throws IOException {
        return ContainerHost.command("nsenter")
                .with("--target", Long.toString(init().pid()))
                .with("--user", "--mount", "--net", "--uts", "--pid", "--root", "--wd", "--preserve-credentials")
                .with(environment.toArray(String[]::new))
                .run(command.toArray(String[]::new));
    }

    String shell(String line) throws IOException {
        return exec(List.of("sh", "-ec", line));
    }

    /// Repeats a check until it passes, while the container runs.
    void eventually(ThrowingRunnable check) {
        await().atMost(WAIT)
                .pollInterval(Duration.ofSeconds(2))
                .failFast(() -> assertThat(process.isAlive()).as(log()).isTrue())
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(check);
    }

    /// Logs in as `root`, and waits until the cluster has this verdict.
    void awaitVerdict(String verdict) {
        eventually(() -> shell("lbclient login --password-file /secrets/root-password"));
        eventually(() -> assertThat(shell("lbclient cluster status")).endsWith(verdict));
    }

    /// Sends SIGTERM to process 1, and returns the exit code.
    int stop() throws IOException, InterruptedException {
        init().destroy();
        return awaitEnd();
    }

    int awaitEnd() throws InterruptedException {
        return process.awaitEnd(WAIT).orElseThrow();
    }

    /// Kills all processes of the container, and returns when they are gone.
    void kill() {
        findInit().ifPresent(init -> {
            init.destroyForcibly();
            init.onExit().join();
        });
        process.close();
    }

    String log() throws IOException {
        return Files.readString(logFile);
    }

    private ProcessHandle init() throws IOException {
        return findInit().orElseThrow(() -> new IOException("the container does not run; see " + logFile));
    }

    /// Until `unshare` takes over, the children belong to the script that prepares the container.
    private Optional<ProcessHandle> findInit() {
        return ProcessHandle.of(process.pid())
                .filter(parent -> parent.info().command().orElse("").endsWith("/unshare"))
                .flatMap(parent -> parent.children().findFirst());
    }
}

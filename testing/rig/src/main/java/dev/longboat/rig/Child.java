package dev.longboat.rig;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A process that this program started and will end, at the latest when the program itself ends.
/// Safe for concurrent use.
public final class Child implements Closeable {
    private static final Duration STOP_MAX = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final int LOG_LINES = 20;
    private static final int FREEZE_MILLIS = 5;

    private final String name;
    private final List<String> command;
    private final Map<String, String> environment;
    private final Path log;
    private final long startedNanos = System.nanoTime();
    private final Process process;

    /// Starts a program.
    ///
    /// @param environment variables that it gets besides those of this program
    /// @param log         the file to which all of its output is appended
    public Child(List<String> command, Map<String, String> environment, Path log) throws IOException {
        this(Path.of(command.getFirst()).getFileName().toString(), command, environment, log);
    }

    /// Starts a program that messages call by another name than its own.
    Child(String name, List<String> command, Map<String, String> environment, Path log) throws IOException {
        this.name = name;
        this.command = List.copyOf(command);
        this.environment = Map.copyOf(environment);
        this.log = log;
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        this.process = ExitCleanup.open(builder::start, started -> () -> kill(started));
        process.getOutputStream().close();
    }

    /// Kills the process if it still runs, and starts the same program again.
    public Child again() throws IOException {
        close();
        return new Child(name, command, environment, log);
    }

    /// Something that becomes true while a process runs.
    public interface Goal {
        boolean isReached() throws IOException;
    }

    /// Waits for a goal, for as long as a server may take to start.
    ///
    /// @param otherwise what is wrong with the process if the goal is not reached
    /// @throws IOException when the process ends first, or the time is up
    public void await(String otherwise, Goal goal) throws IOException {
        await(otherwise, ServerProcess.START_MAX, POLL, goal);
    }

    void await(String otherwise, Duration most, Duration poll, Goal goal) throws IOException {
        long end = System.nanoTime() + most.toNanos();
        while (!goal.isReached()) {
            if (!isAlive()
                    || System.nanoTime() - end > 0
                    || Thread.currentThread().isInterrupted()) {
                throw failure(otherwise + (isAlive() ? " within " + most.toSeconds() + " s" : ", and ended"));
            }
            LockSupport.parkNanos(poll.toNanos());
        }
    }

    /// Waits until the log has a match of a regular expression, and returns that match.
    public MatchResult awaitLog(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        await(
                "did not say '" + regex + "'",
                () -> pattern.matcher(Files.readString(log)).find());
        return pattern.matcher(Files.readString(log)).results().findFirst().orElseThrow();
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public Duration sinceStart() {
        return Duration.ofNanos(System.nanoTime() - startedNanos);
    }

    /// Waits for the process to end.
    ///
    /// @return its exit code; empty when it still runs after `most`
    public OptionalInt awaitEnd(Duration most) throws InterruptedException {
        return process.waitFor(most.toMillis(), TimeUnit.MILLISECONDS)
                ? OptionalInt.of(process.exitValue())
                : OptionalInt.empty();
    }

    /// Stops the process with SIGSTOP. When this returns, none of its threads runs any more, but
    /// what the kernel was doing for them still completes.
    public void freeze() throws IOException, InterruptedException {
        freeze(List.of(this));
    }

    /// Freezes several processes at the same moment.
    static void freeze(List<Child> children) throws IOException, InterruptedException {
        String pids = children.stream().map(child -> " " + child.pid()).collect(Collectors.joining());
        Tool.of("sh", "-c", "kill -STOP" + pids).run();
        TimeUnit.MILLISECONDS.sleep(FREEZE_MILLIS);
    }

    /// Lets a frozen process go on.
    public void thaw() throws IOException {
        Tool.of("sh", "-c", "kill -CONT " + pid()).run();
    }

    /// Kills the process with SIGKILL, whatever it is doing. Returns when it is gone.
    public void kill() {
        kill(process);
    }

    private static void kill(Process process) {
        process.destroyForcibly();
        process.onExit().join();
    }

    /// Asks the process to end with SIGTERM, as an operator does.
    ///
    /// @param status the exit code that means an orderly end
    /// @throws IOException when it does not end in time, or ends with another exit code
    public void stop(int status) throws IOException {
        process.destroy();
        try {
            if (awaitEnd(STOP_MAX).isEmpty()) {
                kill();
                throw failure("did not end within " + STOP_MAX.toSeconds() + " s of SIGTERM, and was killed");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            kill();
        }
        if (process.exitValue() != status) {
            throw failure("ended");
        }
    }

    /// Returns an exception to throw when the process did something wrong. Its message says what,
    /// the exit code if the process has ended, and the end of the log.
    public IOException failure(String what) throws IOException {
        List<String> lines = Files.readAllLines(log);
        return new IOException(name + " " + what + (isAlive() ? "" : " with exit code " + process.exitValue())
                + "; its log ends:\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size())));
    }

    /// Kills the process if it still runs.
    @Override
    public void close() {
        if (isAlive()) {
            kill();
        }
        ExitCleanup.forget(process);
    }
}

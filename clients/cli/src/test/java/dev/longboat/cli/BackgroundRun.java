package dev.longboat.cli;

import static org.awaitility.Awaitility.await;

import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.testkit.HangTimeout;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/// A run of the program in a thread of its own. Confined to its test's thread.
final class BackgroundRun implements AutoCloseable {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final FutureTask<Integer> exit;
    private final Thread thread;

    BackgroundRun(ServedStore served, String... arguments) {
        ProcessEnvironment here = new ProcessEnvironment(
                InputStream.nullInputStream(),
                output,
                new PrintStream(output, true, StandardCharsets.UTF_8),
                Map.of("LB_ENDPOINT", "127.0.0.1:" + served.port(), "LB_TIMEOUT", HangTimeout.TEXT),
                false,
                false,
                false,
                ZoneOffset.UTC,
                Words.ENGLISH);
        this.exit = new FutureTask<>(() -> LbClient.run(List.of(arguments), here));
        this.thread = Thread.ofPlatform().start(exit);
    }

    /// Returns what it has written so far to standard output and standard error.
    String output() {
        return output.toString(StandardCharsets.UTF_8);
    }

    /// Waits for a condition, and fails if the run ends first.
    void until(Callable<Boolean> condition) {
        await().atMost(HangTimeout.DURATION).pollInterval(Duration.ofMillis(10)).until(() -> {
            boolean hasEnded = exit.isDone();
            boolean holds = condition.call();
            if (hasEnded && !holds) {
                throw new IllegalStateException("The run has ended: " + output());
            }
            return holds;
        });
    }

    BackgroundRun untilItSays(String text) {
        until(() -> output().contains(text));
        return this;
    }

    /// Waits for the end, and returns the exit code.
    int exitCode() {
        until(exit::isDone);
        return exit.resultNow();
    }

    /// Ends the run as Ctrl-C does in the shell.
    @Override
    public void close() {
        thread.interrupt();
        exitCode();
    }
}

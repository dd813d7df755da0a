package dev.longboat.testkit;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/// The wall clock of child processes, which libfaketime shifts. Their monotonic clock stays true,
/// as on a machine that is suspended. Confined to one thread.
public final class FakedClock {
    private final Path file;

    /// @param file keeps the offset
    public FakedClock(Path file) throws IOException {
        this.file = file;
        shift(Duration.ZERO);
    }

    /// Sets how far the clock is ahead. A running process follows within two seconds.
    public void shift(Duration offset) throws IOException {
        Path next =
                Files.writeString(Path.of(file + ".new"), (offset.isNegative() ? "" : "+") + offset.toSeconds() + "\n");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /// Returns the variables for a child. The program `faketime` itself would not pass signals on.
    public Map<String, String> environment() throws IOException {
        Process query = new ProcessBuilder(
                        Installed.program("faketime", "faketime").toString(), "-m", "now", "printenv", "LD_PRELOAD")
                .start();
        try (BufferedReader output = query.inputReader()) {
            return Map.of(
                    "LD_PRELOAD", Objects.requireNonNull(output.readLine(), "faketime names no library"),
                    "FAKETIME_TIMESTAMP_FILE", file.toString(),
                    "FAKETIME_CACHE_DURATION", "0",
                    "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                    "FAKETIME_FORCE_MONOTONIC_FIX", "0");
        }
    }
}

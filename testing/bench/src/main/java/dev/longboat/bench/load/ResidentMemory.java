package dev.longboat.bench.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// How much of a process is in RAM, including heap, buffers and code, as Linux counts it.
/// Immutable.
///
/// @param nowBytes the present size
/// @param peakBytes the largest size since the process started, or since [#forgetPeak]
public record ResidentMemory(long nowBytes, long peakBytes) {
    private static final long KIB = 1024;

    /// Reads the present and the largest size of a process.
    public static ResidentMemory of(long pid) throws IOException {
        long now = 0;
        long peak = 0;
        for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
            if (line.startsWith("VmRSS:")) {
                now = bytes(line);
            } else if (line.startsWith("VmHWM:")) {
                peak = bytes(line);
            }
        }
        return new ResidentMemory(now, peak);
    }

    /// Resets the largest size to the present one.
    public static void forgetPeak(long pid) throws IOException {
        Files.writeString(Path.of("/proc/" + pid + "/clear_refs"), "5");
    }

    private static long bytes(String line) {
        return Long.parseLong(line.replaceAll("\\D", "")) * KIB;
    }
}

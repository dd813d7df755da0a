package dev.longboat.bench.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// How much of a process is in RAM, including heap, buffers and code, as Linux counts it.
/// Immutable.
///
/// @param nowBytes the present size
/// @param peakBytes the largest size since the process started, or since [#forgetPeak]
public record ResidentMemory(long nowBytes, long peakBytes) {
    private static final long KIB = 1024;

    /// Reads the present and the largest size of a process.
    public static ResidentMemory of(long pid) throws IOException {
        List<String> status = Files.readAllLines(Path.of("/proc/" + pid + "/status"));
        return new ResidentMemory(Usage.field(status, "VmRSS:") * KIB, Usage.field(status, "VmHWM:") * KIB);
    }

    /// Resets the largest size to the present one.
    public static void forgetPeak(long pid) throws IOException {
        Files.writeString(Path.of("/proc/" + pid + "/clear_refs"), "5");
    }
}

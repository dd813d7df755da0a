package dev.longboat.bench.load;

import dev.longboat.rig.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// What a process has used of the machine, as counted by Linux . Immutable.
///
/// @param cpuSeconds the processor time of all its threads, in user and system mode, in steps of a
///     hundredth of a second
/// @param residentBytes how much of it was in RAM at the end
/// @param readBytes how much it has read from block devices
/// @param writtenBytes how much it has written to block devices, at once or later
public record Usage(double cpuSeconds, long residentBytes, long readBytes, long writtenBytes) {
    public static final Usage NONE = new Usage(0, 0, 0, 0);

    private static final double TICKS_PER_SECOND = 100;
    private static final int USER_TICKS = 11;
    private static final int SYSTEM_TICKS = 12;

    /// Returns what a process has used since it began; [#NONE] when that cannot be read.
    public static Usage of(long pid) {
        Path process = Path.of("/proc/" + pid);
        try {
            String stat = Files.readString(process.resolve("stat"));
            // The name of the process is in parentheses and may hold anything. Fields are counted
            // after it.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            List<String> io = Files.readAllLines(process.resolve("io"));

            return new Usage(
                    (Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS])) / TICKS_PER_SECOND,
                    ResidentMemory.of(pid).nowBytes(),
                    field(io, "read_bytes:"),
                    field(io, "write_bytes:"));
        } catch (IOException _) {
            return NONE;
        }
    }

    /// Returns what all processes of a store have used together since they began.
    public static Usage of(Target target) {
        return target.pids().stream()
                .map(Usage::of)
                .reduce(NONE, (some, other) -> some.plus(other, some.residentBytes + other.residentBytes));
    }

    /// Returns what the process has used since `before`.
    public Usage since(Usage before) {
        return new Usage(
                cpuSeconds - before.cpuSeconds,
                residentBytes,
                readBytes - before.readBytes,
                writtenBytes - before.writtenBytes);
    }

    /// Returns the sum of both. The memory is that of the later one.
    Usage and(Usage later) {
        return plus(later, later.residentBytes);
    }

    private Usage plus(Usage other, long resident) {
        return new Usage(
                cpuSeconds + other.cpuSeconds,
                resident,
                readBytes + other.readBytes,
                writtenBytes + other.writtenBytes);
    }

    /// Returns the number in the line of a file of `/proc` that begins with a name; 0 without one.
    static long field(List<String> lines, String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElse(0);
    }
}

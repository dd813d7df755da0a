package dev.longboat.bench.hostile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/// The time that all processors of the machine have counted since its start, in ticks of Linux.
/// Immutable.
///
/// @param all the busy and the idle time
/// @param busy the time used by any process
/// @param ours the time used by this process, and by those of its children that have ended
record Processors(long all, long busy, long ours) {
    // The places of numbers in the line `cpu` of `/proc/stat`.
    private static final int FIRST = 1;
    private static final int IDLE = 4;
    private static final int WAITING = 5;
    private static final int GUEST = 9;

    // The places in `/proc/PID/stat`, counted from behind the name of the program.
    private static final int OWN_TICKS = 11;
    private static final int CHILDREN_TICKS = 15;

    static Processors now() throws IOException {
        String machine = Files.readAllLines(Path.of("/proc/stat")).getFirst();
        String process = Files.readString(Path.of("/proc/self/stat"));
        return of(machine, process);
    }

    /// @param machine the line `cpu` of `/proc/stat`
    /// @param process the line in `/proc/PID/stat`
    static Processors of(String machine, String process) {
        // The fields after these are already included in them.
        long[] ticks = Arrays.stream(machine.split(" +", -1), FIRST, GUEST)
                .mapToLong(Long::parseLong)
                .toArray();
        long all = Arrays.stream(ticks).sum();
        String[] fields = process.substring(process.lastIndexOf(')') + 2).split(" ", -1);
        long ours = Arrays.stream(fields, OWN_TICKS, CHILDREN_TICKS)
                .mapToLong(Long::parseLong)
                .sum();
        return new Processors(all, all - ticks[IDLE - FIRST] - ticks[WAITING - FIRST], ours);
    }

    /// Returns the share of the processors that other programs have used since `before`: 1 means
    /// all of them.
    double othersSince(Processors before) {
        double others = busy - before.busy - (ours - before.ours);
        return Math.clamp(others / Math.max(1, all - before.all), 0, 1);
    }
}

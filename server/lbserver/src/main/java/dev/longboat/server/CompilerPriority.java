package dev.longboat.server;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Orders the JIT compilers and the calls on a Linux machine with few cores. Cold calls wait for
/// C1, so that goes first. C2 goes last in the first seconds, when it would take most of a core.
/// The JVM's own option gives both compilers one priority. Confined to the thread `lb-priority`.
///
/// A saturated server whose C2 kept the low priority would stay at half its speed for minutes. So
/// this does nothing unless the process may raise a priority, as root or by `RLIMIT_NICE`.
final class CompilerPriority {
    /// A tenth of the usual weight. Less will not do, because a safepoint may have to wait for C2.
    private static final int NICER_BY = 10;

    /// C1 keeps this, because it has only some seconds of work in all.
    private static final int C1_NICER_BY = -15;

    private static final Duration LENGTH = Duration.ofSeconds(12);
    private static final String C1_THREAD = "C1 Compiler";
    private static final String C2_THREAD = "C2 Compiler";

    /// With more cores, C2 is seldom in the way, and has several threads that come and go.
    private static final int PROCESSORS_MAX = 3;

    private static final Path THREADS = Path.of("/proc/self/task");
    private static final int PRIO_PROCESS = 0;
    private static final int NICE_MAX = 19;

    /// The place of the nice value among the fields of `stat` that follow the name; see proc(5).
    private static final int NICE_FIELD = 16;

    private CompilerPriority() {}

    /// Sets the priorities in the background, because linking the system's function takes time.
    static void start() {
        if (Runtime.getRuntime().availableProcessors() <= PROCESSORS_MAX
                && CompilerPriority.class.getModule().isNativeAccessEnabled()) {
            Thread.ofPlatform().daemon().name("lb-priority").start(CompilerPriority::run);
        }
    }

    private static void run() {
        boolean mayRaise = renice(C1_THREAD, C1_NICER_BY);
        if (mayRaise && renice(C2_THREAD, NICER_BY)) {
            try {
                Thread.sleep(LENGTH);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            renice(C2_THREAD, -NICER_BY);
        }
    }

    /// Adds to the nice value of the first thread whose name begins so.
    ///
    /// @return whether there is one, and the system has allowed it
    static boolean renice(String name, int nicerBy) {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
            for (Path thread : threads) {
                String stat = stat(thread);
                if (stat.contains("(" + name)) {
                    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
                    int nice = Integer.parseInt(fields[NICE_FIELD]) + nicerBy;
                    return nice <= NICE_MAX
                            && setNice(Integer.parseInt(thread.getFileName().toString()), nice);
                }
            }
        } catch (IOException | DirectoryIteratorException _) {
            // This is no Linux.
        }
        return false;
    }

    private static String stat(Path thread) {
        try {
            return Files.readString(thread.resolve("stat"));
        } catch (IOException _) {
            return ""; // The thread has ended.
        }
    }

    @SuppressWarnings("restricted") // Checked by start().
    private static boolean setNice(int thread, int nice) {
        try {
            Linker linker = Linker.nativeLinker();
            ValueLayout word = ValueLayout.JAVA_INT;
            int result = (int) linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("setpriority"),
                            FunctionDescriptor.of(word, word, word, word))
                    .invokeExact(PRIO_PROCESS, thread, nice);
            return result == 0;
        } catch (Throwable _) {
            return false; // Without native calls, the thread keeps its priority.
        }
    }
}

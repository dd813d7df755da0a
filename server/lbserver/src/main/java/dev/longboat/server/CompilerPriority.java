package dev.longboat.server;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// Lets calls go before C2, the optimizing compiler, on a Linux machine with few cores. C2 works
/// for minutes after a start, and would take most of a core while cold code needs it most. The
/// JVM's own option would lower C1 too, for which calls do wait. Holds no state.
///
/// Only a privileged process could raise the priority again, so it stays. It is not the lowest one:
/// a saturated server needs C2 too, and a safepoint may have to wait until it has run.
final class CompilerPriority {
    /// Gives the thread about a tenth of the weight of any other.
    private static final int NICER_BY = Integer.getInteger("longboat.compiler.nice", 10);

    /// With more cores, C2 is seldom in the way, and has several threads that come and go.
    private static final int PROCESSORS_MAX = 3;

    private static final Path THREADS = Path.of("/proc/self/task");
    private static final int PRIO_PROCESS = 0;

    /// The place of the nice value among the fields of `stat` that follow the name; see proc(5).
    private static final int NICE_FIELD = 16;

    private CompilerPriority() {}

    /// Lowers the priority in the background, because linking the system's function takes time.
    static void start() {
        if (NICER_BY > 0
                && Runtime.getRuntime().availableProcessors() <= PROCESSORS_MAX
                && CompilerPriority.class.getModule().isNativeAccessEnabled()) {
            Thread.ofPlatform().daemon().name("lb-priority").start(() -> lower("C2 Compiler", NICER_BY));
        }
    }

    /// Adds to the nice value of the threads whose names begin so, where the system allows it.
    static void lower(String name, int nicerBy) {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
            for (Path thread : threads) {
                String stat = stat(thread);
                if (stat.contains("(" + name)) {
                    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
                    setNice(
                            Integer.parseInt(thread.getFileName().toString()),
                            Integer.parseInt(fields[NICE_FIELD]) + nicerBy);
                }
            }
        } catch (IOException | DirectoryIteratorException _) {
            // This is no Linux.
        }
    }

    private static String stat(Path thread) {
        try {
            return Files.readString(thread.resolve("stat"));
        } catch (IOException _) {
            return ""; // The thread has ended.
        }
    }

    @SuppressWarnings("restricted") // Checked by start().
    private static void setNice(int thread, int nice) {
        try {
            Linker linker = Linker.nativeLinker();
            ValueLayout word = ValueLayout.JAVA_INT;
            linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("setpriority"),
                            FunctionDescriptor.ofVoid(word, word, word))
                    .invokeExact(PRIO_PROCESS, thread, nice);
        } catch (Throwable _) {
            // Without native calls, the thread keeps its priority.
        }
    }
}

package dev.longboat.cli.process;

import java.io.Console;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Finds out which of the standard streams are terminals. The JDK only knows whether input and
/// output both are. Holds no state.
final class Terminals {
    private Terminals() {}

    /// Returns whether a file descriptor is a terminal. It asks `/proc` where there is one, because
    /// linking a native function would slow down every start.
    static boolean isTerminal(int descriptor) {
        try {
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException | UnsupportedOperationException _) {
            return isatty(descriptor);
        }
    }

    /// Calls `isatty` of the C library. Where that is not possible, the JDK's answer has to do.
    @SuppressWarnings("restricted") // The launcher enables native access.
    static boolean isatty(int descriptor) {
        try {
            Linker linker = Linker.nativeLinker();
            MethodHandle isatty = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("isatty"),
                    FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
            return (int) isatty.invokeExact(descriptor) == 1;
        } catch (Throwable _) { // A method handle declares nothing narrower.
            return Optional.ofNullable(System.console())
                    .filter(Console::isTerminal)
                    .isPresent();
        }
    }
}

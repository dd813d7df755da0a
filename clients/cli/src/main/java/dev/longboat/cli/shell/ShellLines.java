package dev.longboat.cli.shell;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The lines that are typed into a [Shell]. Confined to the main thread.
interface ShellLines extends Closeable {
    /// Returns the words of the next line. An empty line has no words.
    ///
    /// @return null at the end of the input
    /// @throws UsageException if the line cannot be split into words
    @Nullable
    List<String> next() throws IOException;

    /// Runs the command of a line. The user can cancel it.
    void running(Runnable line);
}

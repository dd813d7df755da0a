package dev.longboat.cli.shell;

import dev.longboat.cli.process.ProcessEnvironment;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;

/// Sees the lines of a script before their turn, so that they can share round trips. Confined to
/// the main thread.
public interface Lookahead {
    /// Takes the next line, and returns what runs it and tells its exit code. The lines must be run
    /// in their order. Returns empty if an earlier one must run first, or if it gains nothing.
    Optional<IntSupplier> offer(List<String> arguments, ProcessEnvironment here);

    /// Returns how many writes have been sent whose lines have not run.
    int writesAhead();
}

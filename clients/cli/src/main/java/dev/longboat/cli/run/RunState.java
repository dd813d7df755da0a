package dev.longboat.cli.run;

/// Options that remember something beside what was typed. A shell uses a verb and its options for
/// many lines, and the parser resets only the fields that it has set. Confined to the main thread.
public interface RunState {
    /// Forgets what an earlier line has left.
    void reset();
}

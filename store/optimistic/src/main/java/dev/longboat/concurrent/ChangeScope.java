package dev.longboat.concurrent;

/// A change that the calling thread is making, from [TypedStore#change(dev.longboat.api.Note)].
/// Confined to that thread.
public interface ChangeScope extends AutoCloseable {
    /// Returns the number of the change, which `undo` takes; 0 while nothing has changed. It can
    /// also be asked for after a failure, and after the end.
    long number();

    /// Ends the change. What it has written stays.
    @Override
    void close();
}

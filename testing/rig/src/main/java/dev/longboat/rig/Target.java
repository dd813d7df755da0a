package dev.longboat.rig;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// A running store that can be put under load: a server in a process of its own, a cluster of such
/// servers, or a library in this process. Safe for concurrent use.
public interface Target extends Closeable {
    /// Returns the id of the process that does the store's work, or of the first of them.
    long pid();

    /// Returns the ids of all processes that do the store's work.
    default List<Long> pids() {
        return List.of(pid());
    }

    /// Returns the time from the start of the store to its first served read.
    Duration startup();

    /// Connects one client.
    ///
    /// @param door   which interface of the store to use; empty for its usual one
    /// @param window how many operations the client will have under way, if the interface allows
    ///     several
    Connection connect(String door, int window) throws IOException;

    /// Stops the store in order.
    ///
    /// @throws IOException when it does not end in time, or ends with a failure
    void stop() throws IOException;

    /// Kills the store, whatever it is doing. Returns when it is gone.
    void kill();

    /// Ends the store if it still runs.
    @Override
    void close() throws IOException;
}

package dev.longboat.server.listen;

import java.time.Duration;

/// Serves one protocol on its ports. A stop refuses, drains and closes, in this order. Safe for
/// concurrent use.
public interface Listener extends AutoCloseable {
    /// Returns the addresses on which it serves.
    Listening listening();

    /// Tells clients and health checks that the server is stopping, and takes no new work.
    void refuseNew();

    /// Waits for the calls in flight.
    ///
    /// @return whether all of them had ended in time
    boolean drain(Duration timeout) throws InterruptedException;

    /// Ends every connection at once.
    @Override
    void close();
}

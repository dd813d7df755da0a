package dev.longboat.browser;

import dev.longboat.server.node.RunningServer;
import java.util.concurrent.Callable;

/// A condition that has been brought about. Immutable.
///
/// @param server where it shows
/// @param advice words that its message or its next step must have
/// @param remedy follows that advice, and returns the server at which all must then be well
record Trouble(RunningServer server, String advice, Callable<RunningServer> remedy) {
    /// What an operator does. Confined to one thread.
    interface Step {
        void take() throws Exception;
    }

    /// Returns a trouble that ends while its server keeps running.
    static Trouble endedBy(RunningServer server, String advice, Step step) {
        return new Trouble(server, advice, () -> {
            step.take();
            return server;
        });
    }
}

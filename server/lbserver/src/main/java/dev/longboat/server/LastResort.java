package dev.longboat.server;

import io.netty.util.internal.OutOfDirectMemoryError;

/// Logs an exception that ended a thread because nothing caught it. An [Error] also ends the
/// process: a server that has lost a thread must not continue, and a restart is quick. Immutable.
final class LastResort implements Thread.UncaughtExceptionHandler {
    private static final System.Logger LOGGER = System.getLogger(LastResort.class.getName());

    @Override
    public void uncaughtException(Thread thread, Throwable thrown) {
        LOGGER.log(System.Logger.Level.ERROR, "thread " + thread.getName() + " died", thrown);
        // This error only means that Netty's limit for network buffers was reached: one call
        // failed.
        if (thrown instanceof Error && !(thrown instanceof OutOfDirectMemoryError)) {
            Logging.end();
            Runtime.getRuntime().halt(ExitCode.INTERNAL.status());
        }
    }
}

package dev.longboat.backup.internal;

import java.text.MessageFormat;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/// A logger for warnings about unsaved data. While the JVM shuts down, it also writes warnings and
/// errors to standard error. Safe for concurrent use.
///
/// Logging libraries drop their handlers in shutdown hooks of their own, which run beside the hook
/// that closes a store. No logger tells whether it still delivers, so a line may appear twice.
public final class ShutdownLogger implements System.Logger {
    private final System.Logger logger;

    public ShutdownLogger(String name) {
        this.logger = System.getLogger(name);
    }

    /// Whether the JVM runs its shutdown hooks.
    public static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException _) {
            return true;
        }
    }

    private static boolean isPrinted(Level level) {
        return (level == Level.WARNING || level == Level.ERROR) && isShuttingDown();
    }

    @Override
    public String getName() {
        return logger.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
        return logger.isLoggable(level) || isPrinted(level);
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
        if (isPrinted(level)) {
            print(level, thrown == null ? message : message + ": " + thrown);
        }
        logger.log(level, bundle, message, thrown);
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... parameters) {
        if (isPrinted(level)) {
            print(
                    level,
                    parameters == null || parameters.length == 0 ? format : MessageFormat.format(format, parameters));
        }
        logger.log(level, bundle, format, parameters);
    }

    private static void print(Level level, String message) {
        System.err.println("Longboat " + level + ": " + message);
    }
}

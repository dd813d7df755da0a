package dev.longboat.engine.internal.base;

import dev.longboat.api.CorruptionException;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.ExhaustedException;
import java.io.IOException;

/// Stored data cannot be read, because it is damaged or the disk fails. Housekeeping skips such
/// data and goes on with the rest.
public final class UnreadableException extends IOException {
    private static final long serialVersionUID = 1L;

    public UnreadableException(Exception cause) {
        super(cause.getMessage(), cause);
    }

    /// Whether the bytes could be read but are not those that were written. If not, the disk does
    /// not return them, but might do so later.
    public boolean isRot() {
        Throwable cause = getCause() instanceof CorruptionException told ? told.getCause() : getCause();
        return cause instanceof DamagedFileException || cause instanceof IllegalArgumentException;
    }

    /// A function that reads stored data.
    @FunctionalInterface
    public interface Reading<T> {
        T read() throws IOException;
    }

    /// Returns the result of a reading.
    ///
    /// @throws UnreadableException when the data is damaged or the disk fails
    /// @throws ExhaustedException when no more files can be opened now
    public static <T> T unlessDamaged(Reading<T> reading) throws IOException {
        try {
            return reading.read();
        } catch (ExhaustedException | UnreadableException e) {
            throw e;
        } catch (IOException | CorruptionException e) {
            throw new UnreadableException(e);
        }
    }

    /// Like [#unlessDamaged], but damage gives another result instead of an exception.
    public static <T> T orIfDamaged(Reading<T> reading, T otherwise) throws IOException {
        try {
            return unlessDamaged(reading);
        } catch (UnreadableException _) {
            return otherwise;
        }
    }

    /// A [Reading] without a result.
    @FunctionalInterface
    public interface Action {
        void run() throws IOException;
    }

    /// Like [#unlessDamaged], for an action.
    public static void runUnlessDamaged(Action action) throws IOException {
        unlessDamaged(() -> {
            action.run();
            return true;
        });
    }

    /// Runs an action, and returns false if it has ended at damage.
    public static boolean succeeds(Action action) throws IOException {
        try {
            runUnlessDamaged(action);
            return true;
        } catch (UnreadableException _) {
            return false;
        }
    }
}

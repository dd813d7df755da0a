package dev.longboat.engine.internal.base;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.StoreFormatException;
import dev.longboat.api.StoreLockedException;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.LockedException;
import dev.longboat.disk.TooManyFilesException;
import java.io.IOException;
import java.util.concurrent.CompletionException;

/// Translates exceptions of the disk into those that the store's callers see. Immutable; holds no
/// state.
public final class Failures {
    private Failures() {}

    /// Returns the failure with which a future was completed.
    public static Throwable unwrapped(Throwable thrown) {
        return thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
    }

    /// Translates a failed read. The requested key cannot be read, and everything else goes on.
    public static StoreException ofRead(IOException e) {
        return e instanceof ExhaustedException exhausted
                ? exhausted(exhausted)
                : new CorruptionException("a read failed: " + e.getMessage(), e);
    }

    /// Translates an unexpected exception in the evaluation of a transaction. Only rows that make
    /// no sense can cause one.
    public static StoreException ofEvaluation(RuntimeException e) {
        return new CorruptionException("the transaction could not be worked out, nothing was done: " + e, e);
    }

    /// Translates a failure to open a directory.
    public static StoreException ofOpen(IOException e) {
        return switch (e) {
            case LockedException locked -> new StoreLockedException(String.valueOf(locked.getMessage()), locked);
            case ForeignFormatException foreign ->
                new StoreFormatException(String.valueOf(foreign.getMessage()), foreign);
            case DamagedFileException damaged -> new CorruptionException(String.valueOf(damaged.getMessage()), damaged);
            case ExhaustedException exhausted -> exhausted(exhausted);
            default -> new StoreFailedException(FileErrors.describe(e), e);
        };
    }

    /// Translates the failure of something that the housekeeping has proposed: a move or a seal.
    public static IOException ofHousekeeping(Throwable e) {
        return switch (e) {
            case ResourceExhaustedException refused ->
                refused.getCause() instanceof ExhaustedException want ? want : abandoned(refused);
            case StoreClosedException closed -> abandoned(closed);
            case NotLeadingException lost -> abandoned(lost);
            default -> new IOException("the housekeeping could not write to the journal: " + e.getMessage(), e);
        };
    }

    private static IOException abandoned(StoreException e) {
        return new Pace.AbandonedException(String.valueOf(e.getMessage()));
    }

    /// Translates a lack of disk space or of open files. Nothing was done, and the call may succeed
    /// later.
    private static StoreException exhausted(ExhaustedException e) {
        return switch (e) {
            case DiskFullException full ->
                new ResourceExhaustedException(
                        ResourceExhaustedException.Reason.DISK_FULL, "the disk is full: " + full.getMessage(), full);
            case TooManyFilesException files ->
                new ResourceExhaustedException(
                        ResourceExhaustedException.Reason.TOO_MANY_FILES,
                        "no more files can be opened: " + files.getMessage() + "; raise the limit (ulimit -n)",
                        files);
        };
    }

    /// Says that it is the leader of a cluster that has no room, because the caller may have asked
    /// another node, and a hand-over may help.
    public static StoreException ofLeader(ResourceExhaustedException e) {
        String outlook = e.reason() == ResourceExhaustedException.Reason.DISK_FULL
                ? "; the lead may soon pass to a node with more space"
                : "";
        return new ResourceExhaustedException(
                e.reason(), "at the leader: " + e.getMessage() + outlook, e.actual(), e.limit());
    }

    /// Translates a failed write. Unless disk space or open files ran out, it is unknown what is on
    /// the medium.
    public static StoreException ofWrite(Throwable e) {
        return e instanceof ExhaustedException exhausted
                ? exhausted(exhausted)
                : new StoreFailedException("a write failed, its outcome is unknown: " + e.getMessage(), e);
    }
}

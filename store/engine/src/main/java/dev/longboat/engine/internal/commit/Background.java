package dev.longboat.engine.internal.commit;

import dev.longboat.disk.DiskFullException;
import java.util.function.BooleanSupplier;

/// Flushes memtables and compacts tables. Safe for concurrent use.
public interface Background extends AutoCloseable {
    /// Tells the background that there may be work.
    void wake();

    /// Waits until flushes have made a condition true, or until the store has failed or is closing.
    ///
    /// @throws DiskFullException when memtables cannot be flushed because the disk is full
    void await(BooleanSupplier reached) throws DiskFullException;

    /// Stops compacting, and gives up a compaction that is under way. This must happen before the
    /// writer closes, because compactions need it.
    void stopCompacting();

    /// Leaves all merges to the next start, because the store is open only for a moment.
    default void postponeMerges() {
        stopCompacting();
    }

    /// Flushes the sealed memtables, and ends.
    @Override
    void close();
}

package dev.longboat.backup.internal;

import dev.longboat.api.BackupException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/// Ties a schedule of backups to an embedded store, which does not know that module. Guarded by its
/// monitor, which is held during the last backup, so that every call of `close` waits for that.
public final class ScheduleSlot {
    private final Disk disk;

    /// The schedule that was started last. It stays after its end, to learn of later writes.
    private Optional<Running> last = Optional.empty();

    private boolean isRunning;
    private boolean isClosed;

    /// A schedule that has been started.
    public interface Running {
        /// Takes the last backup. If the store goes on, this is called again at its close.
        ///
        /// @return what the backups lack because it has failed
        Optional<String> end(boolean isStoreClosing);

        /// Lets go of the store after an end, because another schedule begins.
        void release();
    }

    public ScheduleSlot(Disk disk) {
        this.disk = disk;
    }

    /// Returns the store's directory; empty if its files are not on a real disk.
    public Optional<Path> directory() {
        return disk instanceof LinuxDisk real ? Optional.of(real.location()) : Optional.empty();
    }

    /// Starts a schedule, unless the store has one or is closed.
    public synchronized <T extends Running> T start(Supplier<T> starting) {
        if (isClosed) {
            throw new StoreClosedException("the store is closed");
        } else if (isRunning) {
            throw new IllegalStateException("this store has scheduled backups already: close those first");
        }
        last.ifPresent(Running::release);
        T started = starting.get();
        last = Optional.of(started);
        isRunning = true;
        return started;
    }

    /// Ends a schedule while the store goes on. Does nothing if it has ended.
    ///
    /// @throws BackupException when the backups lack changes because the last one has failed
    public synchronized void end(Running schedule) {
        if (isRunning && last.equals(Optional.of(schedule))) {
            isRunning = false;
            schedule.end(false).ifPresent(debt -> {
                throw new BackupException(debt);
            });
        }
    }

    /// Ends the schedule of a store that closes, if it has one.
    ///
    /// @param endWrites is run first, so that the last backup has all that was acknowledged
    /// @return what the store must throw once it is closed
    public synchronized Optional<BackupException> close(Runnable endWrites) {
        Optional<Running> ending = last;
        isClosed = true;
        isRunning = false;
        last = Optional.empty();
        return ending.flatMap(schedule -> {
                    endWrites.run();
                    return schedule.end(true);
                })
                .map(BackupException::new);
    }
}

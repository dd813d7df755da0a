package dev.longboat.backup.internal;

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
    private Optional<Running> running = Optional.empty();
    private boolean isClosed;

    /// A schedule that has been started.
    public interface Running {
        /// Takes the last backup, and lets go of the store.
        void end(boolean isStoreClosing);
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
        } else if (running.isPresent()) {
            throw new IllegalStateException("this store has scheduled backups already: close those first");
        }
        T started = starting.get();
        running = Optional.of(started);
        return started;
    }

    /// Ends a schedule while the store goes on. Does nothing if it has ended.
    public synchronized void end(Running schedule) {
        if (running.equals(Optional.of(schedule))) {
            running = Optional.empty();
            schedule.end(false);
        }
    }

    /// Ends the schedule of a store that closes, if it has one.
    ///
    /// @param endWrites is run first, so that the last backup has all that was acknowledged
    public synchronized void close(Runnable endWrites) {
        Optional<Running> last = running;
        isClosed = true;
        running = Optional.empty();
        last.ifPresent(schedule -> {
            endWrites.run();
            schedule.end(true);
        });
    }
}

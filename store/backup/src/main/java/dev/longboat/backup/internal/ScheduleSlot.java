package dev.longboat.backup.internal;

import dev.longboat.api.BackupException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.MemoryDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Ties a schedule of backups to an embedded store, which does not know that module. Guarded by its
/// monitor, which is held during the last backup, so that every call of `close` waits for that.
public final class ScheduleSlot {
    private static final System.Logger LOGGER = new ShutdownLogger("dev.longboat.engine");

    private final Disk disk;
    private final BooleanSupplier hasWritten;

    /// The schedule that was started last. It stays after its end, to learn of later writes.
    private Optional<Running> last = Optional.empty();

    private boolean isRunning;
    private boolean isClosed;
    private boolean isOfServer;

    /// A schedule that has been started.
    public interface Running {
        /// Takes the last backup. If the store goes on, this is called again at its close.
        ///
        /// @return what the backups lack because it has failed
        Optional<String> end(boolean isStoreClosing);

        /// Lets go of the store after an end, because another schedule begins.
        void release();
    }

    /// @param hasWritten tells whether the store has taken a write since it was opened
    public ScheduleSlot(Disk disk, BooleanSupplier hasWritten) {
        this.disk = disk;
        this.hasWritten = hasWritten;
    }

    /// Says that a server runs the backups of this store, and reports it if there are none.
    public synchronized void leaveToServer() {
        isOfServer = true;
    }

    /// Lets the store forget that it has had scheduled backups.
    public synchronized void turnOff() throws IOException {
        checkIsFree();
        DestinationFile.write(disk, Optional.empty());
    }

    private void checkIsFree() {
        if (isClosed) {
            throw new StoreClosedException("the store is closed");
        } else if (isRunning) {
            throw new IllegalStateException("this store has scheduled backups already: close those first");
        }
    }

    /// Returns the store's directory; empty if its files are not on a real disk.
    public Optional<Path> directory() {
        // A store in memory must not even load that class.
        return !(disk instanceof MemoryDisk) && disk instanceof LinuxDisk real
                ? Optional.of(real.location())
                : Optional.empty();
    }

    /// Starts a schedule, unless the store has one or is closed.
    public synchronized <T extends Running> T start(String destination, Supplier<T> starting) {
        checkIsFree();
        last.ifPresent(Running::release);
        T started = starting.get();
        DestinationFile.tryWrite(disk, Optional.of(destination));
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
        boolean mayHaveLapsed =
                !isClosed && ending.isEmpty() && !isOfServer && directory().isPresent();
        isClosed = true;
        isRunning = false;
        last = Optional.empty();
        return ending.flatMap(schedule -> {
                    endWrites.run();
                    return schedule.end(true);
                })
                .or(() -> mayHaveLapsed ? lapse(endWrites) : Optional.empty())
                .map(BackupException::new);
    }

    /// Says that a store which has had scheduled backups has taken writes without them.
    private Optional<String> lapse(Runnable endWrites) {
        Optional<String> destination = DestinationFile.read(disk);
        destination.ifPresent(_ -> endWrites.run());
        Optional<String> lapse = destination
                .filter(_ -> hasWritten.getAsBoolean())
                .map(place ->
                        "the store was backed up to " + place + ", but no backup has its writes since it was opened."
                                + " Call ScheduledBackups.start after each opening, or ScheduledBackups.turnOff once");
        lapse.ifPresent(sentence -> LOGGER.log(System.Logger.Level.WARNING, sentence));
        return lapse;
    }
}

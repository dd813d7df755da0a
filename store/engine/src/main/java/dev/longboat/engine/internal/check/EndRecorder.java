package dev.longboat.engine.internal.check;

import dev.longboat.backup.internal.ShutdownLogger;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.FileErrors;
import dev.longboat.engine.internal.base.StoreHealth;
import dev.longboat.engine.internal.base.WorkerDriver;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.journal.Journal;
import java.io.IOException;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/// Keeps the [EndMarker] of an open single store up to date. No commit waits for it, and a failure
/// only leaves the marker behind. Confined to the store-marker thread while that runs, and
/// otherwise to the thread that opens or closes the store.
public final class EndRecorder {
    private static final System.Logger LOGGER = new ShutdownLogger("dev.longboat.engine");
    private static final long EVERY_MILLIS = 200;

    private final DataDirectory directory;
    private final Journal journal;
    private final AppliedState state;
    private final StoreHealth health;

    private @Nullable WorkerDriver driver;
    private @Nullable EndMarker written;
    private boolean hasWarned;

    public EndRecorder(DataDirectory directory, Journal journal, AppliedState state, StoreHealth health) {
        this.directory = directory;
        this.journal = journal;
        this.state = state;
        this.health = health;
    }

    /// Starts the thread that records the end at intervals.
    public void start(Clock clock) {
        WorkerDriver.Work work = _ -> {
            record();
            return false;
        };
        driver = new WorkerDriver("store-marker", work, clock, health, () -> {}, EVERY_MILLIS, Long.MAX_VALUE);
        driver.start();
    }

    /// Writes the marker if the store has moved on. What has been applied is durable (E1).
    public void record() {
        EndMarker now =
                new EndMarker(directory.identity().node(), journal.neededEnd(), state.index(), state.revision());
        if (now.equals(written) || health.hasFailed()) {
            return;
        }
        try {
            now.write(directory.disk());
            written = now;
        } catch (IOException e) {
            LOGGER.log(
                    hasWarned ? Level.DEBUG : Level.WARNING,
                    "while END cannot be written, a start may not notice a shortened journal: "
                            + FileErrors.describe(e));
            hasWarned = true;
        }
    }

    /// Ends the thread, and records the end a last time.
    public void close() {
        if (driver != null) {
            driver.close();
        }
        record();
    }
}

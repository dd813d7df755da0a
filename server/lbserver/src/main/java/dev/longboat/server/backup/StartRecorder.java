package dev.longboat.server.backup;

import dev.longboat.api.StoreException;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.StoreImages;
import dev.longboat.s3.schedule.BackupLog;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// Calls [StoreImages#noteStart] until that has succeeded. Guarded by its monitor, so that nothing
/// is written once it is closed.
final class StartRecorder implements AutoCloseable {
    private static final Duration STEP = Duration.ofMillis(200);

    private final StoreImages images;
    private final long startMillis = Clock.system().wallMillis();
    private boolean isDone;

    StartRecorder(Store store) {
        this.images = new StoreImages(store.core());
        if (!step()) {
            Thread.ofPlatform().daemon().name("lb-backup-0").start(() -> {
                while (!step()) {
                    LockSupport.parkNanos(STEP.toNanos());
                }
            });
        }
    }

    private synchronized boolean step() {
        try {
            isDone = isDone || images.noteStart(startMillis);
        } catch (StoreException e) {
            BackupLog.LOGGER.log(Level.WARNING, "this start cannot be recorded: " + e.getMessage());
            isDone = true;
        }
        return isDone;
    }

    @Override
    public synchronized void close() {
        isDone = true;
    }
}

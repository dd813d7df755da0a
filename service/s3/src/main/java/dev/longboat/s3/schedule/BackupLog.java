package dev.longboat.s3.schedule;

import dev.longboat.backup.internal.BackupStatus;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.ShutdownLogger;
import dev.longboat.disk.Clock;
import java.lang.System.Logger.Level;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Tells the log and the metrics how scheduled backups go. Every failure is counted, but the same
/// one is logged once a minute, and so is success. Safe for concurrent use.
public final class BackupLog {
    public static final System.Logger LOGGER = new ShutdownLogger("dev.longboat.server.BackupSchedule");

    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Clock clock;
    private final Consumer<BackupStatus> listener;
    private BackupStatus status = BackupStatus.UNKNOWN;
    private String lastTopic = "";
    private long lastNanos;
    private boolean isStopped;

    /// @param listener is told each new status, the first one at once; it must not block
    BackupLog(Clock clock, Consumer<BackupStatus> listener) {
        this.clock = clock;
        this.listener = listener;
        listener.accept(status);
    }

    /// Notes the last time at which a good backup had all changes.
    synchronized void protectedUntil(OptionalLong millis) {
        report(status.withTaken(millis));
    }

    synchronized void works() {
        report(status.after(false));
    }

    synchronized void published(IndexHeader backup, ObjectStore place) {
        log(Level.INFO, "published", "revision " + backup.revision() + " is backed up to " + place);
    }

    synchronized void failure(Level level, String message) {
        report(status.after(true));
        log(level, message, message);
    }

    /// What fails from now on does so because the server stops.
    synchronized void stop() {
        isStopped = true;
    }

    private void log(Level level, String topic, String message) {
        if (isStopped || (topic.equals(lastTopic) && clock.monotonicNanos() - lastNanos < REPEAT_NANOS)) {
            LOGGER.log(Level.DEBUG, message);
        } else {
            lastTopic = topic;
            lastNanos = clock.monotonicNanos();
            LOGGER.log(level, message);
        }
    }

    private void report(BackupStatus next) {
        status = next;
        listener.accept(next);
    }
}

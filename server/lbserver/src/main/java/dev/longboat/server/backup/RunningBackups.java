package dev.longboat.server.backup;

import dev.longboat.api.StoreException;
import dev.longboat.calls.CallStatistics;
import dev.longboat.disk.Clock;
import dev.longboat.s3.BackupLocation;
import dev.longboat.server.config.BackupConfig;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.listen.Backing;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// Runs a [BackupSchedule] on three threads: one sends, one prunes and checks, and one guards the
/// store's space and reports stalls while those wait for the bucket. Safe for concurrent use.
public final class RunningBackups implements AutoCloseable {
    private static final Duration SEND_STEP = Duration.ofMillis(50);
    private static final Duration OTHER_STEP = Duration.ofMillis(200);

    private final BackupSchedule schedule;
    private final Thread.Builder threads = Thread.ofPlatform().daemon().name("lb-backup-", 1);
    private volatile boolean isClosed;

    private RunningBackups(BackupSchedule schedule) {
        this.schedule = schedule;
        repeat(schedule::step, SEND_STEP, schedule::disconnect);
        repeat(schedule::guard, OTHER_STEP, () -> {});
        repeat(schedule.upkeep()::step, OTHER_STEP, schedule.upkeep()::disconnect);
    }

    private void repeat(Runnable step, Duration pause, Runnable end) {
        threads.start(() -> {
            while (!isClosed) {
                try {
                    step.run();
                } catch (StoreException e) {
                    BackupLog.LOGGER.log(Level.DEBUG, "the store has ended under a backup", e);
                }
                LockSupport.parkNanos(pause.toNanos());
            }
            end.run();
        });
    }

    /// Starts to take backups; empty if the server is to take none.
    public static Optional<RunningBackups> start(ServerConfig config, Backing backing, CallStatistics statistics) {
        BackupConfig backups = config.backups();
        if (backups.to().isEmpty()) {
            return Optional.empty();
        }
        backups.warning().ifPresent(warning -> BackupLog.LOGGER.log(Level.WARNING, warning));
        BackupLocation location = backups.to().get();
        BackupOrigin origin = backing.member().isPresent()
                ? new BackupOrigin.OfNode(
                        backing.store(),
                        backing.member().get(),
                        config.node().orElseThrow().entrance().name())
                : new BackupOrigin.OfServer(backing.store(), config.data());
        return Optional.of(new RunningBackups(new BackupSchedule(
                origin,
                () -> location.openToWrite(backups.s3()),
                backups.every(),
                backups.keep(),
                Clock.system(),
                statistics::noteBackups)));
    }

    /// Lets go of the store. A request to the bucket is not waited for.
    @Override
    public void close() {
        isClosed = true;
        schedule.stop();
    }
}

package dev.longboat.server.backup;

import dev.longboat.api.StoreException;
import dev.longboat.calls.CallStatistics;
import dev.longboat.disk.Clock;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.schedule.BackupLog;
import dev.longboat.s3.schedule.BackupOrigin;
import dev.longboat.s3.schedule.BackupSchedule;
import dev.longboat.server.config.BackupConfig;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.listen.Backing;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// Runs a [BackupSchedule] on three threads: one sends, one prunes and checks, and one guards the
/// store's space and reports stalls while those wait for the bucket. Safe for concurrent use.
public final class RunningBackups implements AutoCloseable {
    private static final Duration SEND_STEP = Duration.ofMillis(50);
    private static final Duration OTHER_STEP = Duration.ofMillis(200);

    private final StartRecorder recorder;
    private final Optional<BackupSchedule> running;
    private final Thread.Builder threads = Thread.ofPlatform().daemon().name("lb-backup-", 1);
    private volatile boolean isClosed;

    private RunningBackups(StartRecorder recorder, Optional<BackupSchedule> running) {
        this.recorder = recorder;
        this.running = running;
        running.ifPresent(this::run);
    }

    private void run(BackupSchedule schedule) {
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

    /// Records the start, which manual backups need too, and runs the schedule if there is one.
    public static RunningBackups start(ServerConfig config, Backing backing, CallStatistics statistics) {
        StartRecorder recorder = new StartRecorder(backing.store());
        BackupConfig backups = config.backups();
        if (backups.to().isEmpty()) {
            return new RunningBackups(recorder, Optional.empty());
        }
        backups.warning().ifPresent(warning -> BackupLog.LOGGER.log(Level.WARNING, warning));
        BackupLocation location = backups.to().get();
        // A hung mount must not hold up the start.
        Thread.startVirtualThread(() -> warnIfLocal(location, config.data()));
        BackupOrigin origin = backing.member().isPresent()
                ? new NodeOrigin(
                        backing.store(),
                        backing.member().get(),
                        config.node().orElseThrow().entrance().name(),
                        config.data())
                : new BackupOrigin.OfServer(backing.store(), config.data());
        return new RunningBackups(
                recorder,
                Optional.of(new BackupSchedule(
                        origin,
                        () -> location.openToWrite(backups.s3()),
                        backups.policy(),
                        Clock.system(),
                        statistics::noteBackups)));
    }

    /// Nothing else shows that a volume is missing if it is mounted by hand.
    private static void warnIfLocal(BackupLocation location, Path data) {
        location.path().ifPresent(path -> LinuxDisk.at(path).warnIfInMemory());
        boolean isWithData = location.sharesVolumeWith(data);
        if (isWithData || location.sharesVolumeWith(Path.of("/"))) {
            BackupLog.LOGGER.log(
                    Level.WARNING,
                    "the backups in " + location + " are on the file system of " + (isWithData ? "the data" : "/")
                            + ", and would be lost with it. If a volume belongs there, mount it and list it in /etc/fstab");
        }
    }

    /// Lets go of the store. A request to the bucket is not waited for.
    @Override
    public void close() {
        isClosed = true;
        recorder.close();
        running.ifPresent(BackupSchedule::stop);
    }
}

package dev.longboat.server.backup;

import dev.longboat.calls.CallStatistics;
import dev.longboat.s3.schedule.BackupDriver;
import dev.longboat.s3.schedule.BackupLog;
import dev.longboat.s3.schedule.BackupOrigin;
import dev.longboat.s3.schedule.BackupRepair;
import dev.longboat.server.config.BackupConfig;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.health.BackupCheck;
import dev.longboat.server.listen.Backing;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Optional;

/// The scheduled backups of a server, if it takes any. Safe for concurrent use.
public final class RunningBackups implements AutoCloseable {
    private final StartRecorder recorder;
    private final BackupConfig config;
    private final Optional<BackupDriver> running;

    private RunningBackups(StartRecorder recorder, BackupConfig config, Optional<BackupDriver> running) {
        this.recorder = recorder;
        this.config = config;
        this.running = running;
    }

    /// Records the start, which manual backups need too, and runs the schedule if there is one.
    public static RunningBackups start(ServerConfig config, Backing backing, CallStatistics statistics) {
        StartRecorder recorder = new StartRecorder(backing.store());
        BackupConfig backups = config.backups();
        if (backups.to().isEmpty()) {
            return new RunningBackups(recorder, backups, Optional.empty());
        }
        backups.warning().ifPresent(warning -> BackupLog.LOGGER.log(Level.WARNING, warning));
        BackupOrigin origin = backing.member().isPresent()
                ? new NodeOrigin(
                        backing.store(),
                        backing.member().get(),
                        config.node().orElseThrow().entrance().name(),
                        config.data())
                : new BackupOrigin.OfServer(backing.store(), config.data());
        BackupDriver driver = new BackupDriver(
                origin, config.data(), backups.to().get(), backups.s3(), backups.policy(), statistics::noteBackups);
        return new RunningBackups(recorder, backups, Optional.of(driver));
    }

    /// Returns the check of the schedule, if there is one.
    public Optional<BackupCheck> healthCheck(CallStatistics statistics) {
        return running.map(driver -> new BackupCheck(
                driver.schedule(),
                statistics,
                config.policy().every(),
                config.to().orElseThrow().toString()));
    }

    /// Returns the next step for a single server with damage.
    public String afterDamage(Path data) {
        return switch (running.map(BackupDriver::outlook).orElse(BackupRepair.Outlook.NO_COPY)) {
            case PENDING -> "Check the disk, and wait: the server is repairing the damage from its backups.";
            case HINDERED ->
                "Check the disk. The repair from the backups fails for now, and the log says why. Remove that cause, and wait: the server tries again within a minute.";
            case NO_COPY ->
                "Check the disk. Write or delete the keys that `lbclient scrub` lists, trim them, and run `lbclient vacuum`."
                        + " For a damaged table, restore a backup, or stop the server and serve the store that this makes: "
                        + new RecoveryCommands(config).recover(data);
        };
    }

    /// Takes a last backup within the time of `--backup-on-stop`, and logs what the backups lack.
    /// To be called when no write can be acknowledged any more.
    public void finish() {
        running.ifPresent(driver ->
                driver.finish(new BackupDriver.Stop("the server stops", config.onStop(), "--backup-on-stop", true)));
    }

    /// Lets go of the store. A request to the bucket is not waited for.
    @Override
    public void close() {
        recorder.close();
        running.ifPresent(BackupDriver::close);
    }
}

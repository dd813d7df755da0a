package dev.longboat.server.backup;

import dev.longboat.backup.internal.DestinationFile;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConditionType;
import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.Store;
import dev.longboat.s3.schedule.BackupDriver;
import dev.longboat.s3.schedule.BackupLog;
import dev.longboat.s3.schedule.BackupOrigin;
import dev.longboat.s3.schedule.BackupRepair;
import dev.longboat.server.config.BackupConfig;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.health.BackupCheck;
import dev.longboat.server.health.HealthCheck;
import dev.longboat.server.health.HealthFinding;
import dev.longboat.server.listen.Backing;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Optional;

/// The scheduled backups of a server, if it takes any. Safe for concurrent use.
public final class RunningBackups implements AutoCloseable {
    private static final String REMEDY = "Start it with --backup-to again, or once with --backup-to off.";

    private final StartRecorder recorder;
    private final BackupConfig config;
    private final BackupOrigin origin;
    private final Optional<BackupDriver> running;

    /// Says that the store has had backups, and that this start has left the option out.
    private final Optional<String> lapse;

    private volatile Optional<String> debt = Optional.empty();
    private volatile boolean isClosed;

    /// Records the start, which manual backups need too, and runs the schedule if there is one.
    public RunningBackups(ServerConfig server, Backing backing, CallStatistics statistics) {
        this.recorder = new StartRecorder(backing.store());
        this.config = server.backups();
        this.origin = backing.member().isPresent()
                ? new NodeOrigin(
                        backing.store(), backing.member().get(), server.node().orElseThrow(), server.data())
                : new BackupOrigin.OfServer(backing.store(), server.data());
        this.lapse = formerDestination(server, backing.store())
                .map(place -> "The store was backed up to " + place + ", but this server has no --backup-to.");
        lapse.ifPresent(sentence -> BackupLog.LOGGER.log(Level.ERROR, sentence + " " + REMEDY));
        config.to().flatMap(_ -> config.warning()).ifPresent(warning -> BackupLog.LOGGER.log(Level.WARNING, warning));
        this.running = config.to()
                .map(place -> new BackupDriver(
                        origin, server.data(), place, config.s3(), config.policy(), statistics::noteBackups));
    }

    /// Brings the [DestinationFile] in line with the options. That of a node lies beside its store,
    /// but a seed brings one inside.
    ///
    /// @return the former destination if the options say nothing about backups
    private static Optional<String> formerDestination(ServerConfig server, Store store) {
        Disk data = LinuxDisk.at(server.data());
        Disk inner = store.core().ports().disk();
        if (store.core().isReplica() && DestinationFile.read(inner).isPresent()) {
            DestinationFile.tryWrite(data, DestinationFile.read(inner));
            DestinationFile.tryWrite(inner, Optional.empty());
        }
        if (!server.given().containsKey(Setting.BACKUP_TO)) {
            return DestinationFile.read(data);
        }
        DestinationFile.tryWrite(data, server.backups().to().map(Object::toString));
        return Optional.empty();
    }

    /// Returns the check of the schedule, or of its absence.
    public HealthCheck healthCheck(CallStatistics statistics) {
        if (running.isEmpty()) {
            return () -> lapse.stream()
                    .map(sentence -> new HealthFinding(ConditionType.BACKUP_FAILING, sentence, REMEDY))
                    .toList();
        }
        String place = config.to().orElseThrow().toString();
        return new BackupCheck(
                running.get().schedule(), statistics, config.policy().every(), place);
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
        if (!isClosed) {
            BackupDriver.Stop stop =
                    new BackupDriver.Stop("the server stops", config.onStop(), "--backup-on-stop", true);
            debt = running.isPresent()
                    ? running.get().finish(stop).debt()
                    : lapse.filter(_ -> origin.others() != BackupOrigin.Others.MAJORITY)
                            .map(sentence -> sentence + " " + REMEDY);
        }
    }

    /// Says what this server should have backed up at its stop, and has not.
    public Optional<String> debt() {
        return debt;
    }

    /// Lets go of the store.
    @Override
    public void close() {
        isClosed = true;
        recorder.close();
        running.ifPresent(BackupDriver::close);
    }
}

package dev.longboat.server.backup;

import dev.longboat.api.StoreException;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.calls.CallStatistics;
import dev.longboat.disk.Clock;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.engine.Store;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.schedule.BackupCoverage;
import dev.longboat.s3.schedule.BackupLog;
import dev.longboat.s3.schedule.BackupOrigin;
import dev.longboat.s3.schedule.BackupRepair;
import dev.longboat.s3.schedule.BackupSchedule;
import dev.longboat.server.config.BackupConfig;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.health.BackupCheck;
import dev.longboat.server.listen.Backing;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Runs a [BackupSchedule] on three threads: one sends, one prunes and checks, and one guards the
/// store's space and reports stalls while those wait for the bucket. A single server has a fourth
/// for its [BackupRepair]. Safe for concurrent use.
public final class RunningBackups implements AutoCloseable {
    private static final Duration SEND_STEP = Duration.ofMillis(50);
    private static final Duration OTHER_STEP = Duration.ofMillis(200);

    private final StartRecorder recorder;
    private final Optional<BackupSchedule> running;
    private final Thread.Builder threads = Thread.ofPlatform().daemon().name("lb-backup-", 1);
    private final Optional<BackupRepair> repair;
    private final Store store;
    private final BackupConfig config;

    /// Completes after the last backup, with the reason if it has failed.
    private final CompletableFuture<Optional<String>> finished = new CompletableFuture<>();

    private volatile boolean isFinishing;
    private volatile boolean isClosed;

    private RunningBackups(StartRecorder recorder, Store store, ServerConfig server, Optional<BackupSchedule> running) {
        this.recorder = recorder;
        this.store = store;
        this.config = server.backups();
        this.repair = config.to()
                .filter(_ -> !store.isReplica())
                .map(_ -> BackupRepair.of(store, server.data().toString(), StartRepair.opener(server), Clock.system()));
        this.running = running;
        running.ifPresent(this::run);
    }

    private void run(BackupSchedule schedule) {
        repeat(() -> send(schedule), SEND_STEP, schedule::disconnect);
        repair.ifPresent(it -> repeat(it::step, OTHER_STEP, () -> {}));
        repeat(schedule::guard, OTHER_STEP, () -> {});
        repeat(schedule.upkeep()::step, OTHER_STEP, schedule.upkeep()::disconnect);
    }

    private void send(BackupSchedule schedule) {
        if (!isFinishing) {
            schedule.step();
        } else if (!finished.isDone()) {
            finished.complete(schedule.finish());
        }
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
            return new RunningBackups(recorder, backing.store(), config, Optional.empty());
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
                backing.store(),
                config,
                Optional.of(new BackupSchedule(
                        origin,
                        () -> location.openToWrite(backups.s3()),
                        backups.policy(),
                        Clock.system(),
                        statistics::noteBackups)));
    }

    /// Returns the check of the schedule, if there is one.
    public Optional<BackupCheck> healthCheck(CallStatistics statistics) {
        return running.map(schedule -> new BackupCheck(
                schedule,
                statistics,
                config.policy().every(),
                config.to().orElseThrow().toString()));
    }

    /// Returns the next step for a single server with damage.
    public String afterDamage(Path data) {
        return switch (repair.map(BackupRepair::outlook).orElse(BackupRepair.Outlook.NO_COPY)) {
            case PENDING -> "Check the disk, and wait: the server is repairing the damage from its backups.";
            case HINDERED ->
                "Check the disk. The repair from the backups fails for now, and the log says why. Remove that cause, and wait: the server tries again within a minute.";
            case NO_COPY ->
                "Check the disk. Write or delete the keys that `lbclient scrub` lists, trim them, and run `lbclient vacuum`."
                        + " For a damaged table, restore a backup, or stop the server and serve the store that this makes: "
                        + new RecoveryCommands(config).recover(data);
        };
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

    /// Takes a last backup within the time of `--backup-on-stop`, and logs what the backups lack.
    /// To be called when no write can be acknowledged any more.
    public void finish() {
        if (running.isEmpty() || isClosed || store.failure().isDone()) {
            return;
        }
        BackupSchedule schedule = running.get();
        long revision = store.revision();
        Optional<String> failure = Optional.empty();
        if (schedule.coverage().isSender()) {
            failure = config.onStop().isZero() ? Optional.of("--backup-on-stop is off") : takeLast(schedule, revision);
        }
        report(schedule.coverage(), revision, failure);
    }

    private void report(BackupCoverage coverage, long revision, Optional<String> failure) {
        BackupLocation place = config.to().orElseThrow();
        Optional<String> gap = coverage.gap(revision);
        if (gap.isEmpty()) {
            BackupLog.LOGGER.log(
                    Level.INFO,
                    "all changes up to revision " + revision + " have been backed up to " + place
                            + failure.map(", as far as this server has last seen: "::concat)
                                    .orElse(""));
        } else if (coverage.isSender()) {
            BackupLog.LOGGER.log(
                    Level.WARNING,
                    "the server stops, and in " + place + " " + gap.get()
                            + failure.map(": "::concat).orElse("") + ". Keep the data directory");
        } else {
            BackupLog.LOGGER.log(
                    Level.INFO,
                    coverage.newest()
                                    .map(IndexHeader::writer)
                                    .filter(name -> !name.isEmpty())
                                    .orElse("the leader") + " sends the backups; as far as this node knows, "
                            + gap.get() + " yet");
        }
    }

    private Optional<String> takeLast(BackupSchedule schedule, long revision) {
        String limit = config.onStop().toSeconds() + " s";
        // This comes first, because whoever stops the server may not wait that long.
        schedule.coverage()
                .gap(revision)
                .ifPresent(gap -> BackupLog.LOGGER.log(
                        Level.INFO, "taking a last backup, for at most " + limit + ": so far " + gap));
        schedule.beginStop();
        isFinishing = true;
        return finished.completeOnTimeout(
                        Optional.of("the last backup took more than " + limit + " (--backup-on-stop)"),
                        config.onStop().toMillis(),
                        TimeUnit.MILLISECONDS)
                .join();
    }

    /// Lets go of the store. A request to the bucket is not waited for.
    @Override
    public void close() {
        isClosed = true;
        recorder.close();
        repair.ifPresent(BackupRepair::close);
        running.ifPresent(BackupSchedule::stop);
    }
}

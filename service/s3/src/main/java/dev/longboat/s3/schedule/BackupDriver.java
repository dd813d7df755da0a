package dev.longboat.s3.schedule;

import dev.longboat.api.StoreException;
import dev.longboat.backup.internal.BackupStatus;
import dev.longboat.backup.internal.ShutdownLogger;
import dev.longboat.disk.Clock;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.internal.Platform;
import dev.longboat.engine.Store;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.S3Options;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs a [BackupSchedule] on four threads: one sends, one prunes and checks, one renews the
/// [OwnerLease], and one guards the store's space and reports stalls while those wait for the
/// bucket. A store that is no replica has a fifth for its [BackupRepair]. Safe for concurrent use.
public final class BackupDriver implements AutoCloseable {
    private static final Duration SEND_STEP = Duration.ofMillis(50);
    private static final Duration OTHER_STEP = Duration.ofMillis(200);

    /// This is half of the time after which `docker stop` kills a process.
    private static final Duration SLOW_SHUTDOWN = Duration.ofSeconds(5);

    /// A lease that cannot be released within this time is left to expire.
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(3);

    private final Thread.Builder threads = Thread.ofPlatform().daemon().name("lb-backup-", 1);
    private final BackupOrigin origin;
    private final Store store;
    private final BackupLocation place;
    private final BackupSchedule schedule;
    private final Optional<BackupRepair> repair;

    private volatile @Nullable LastBackup finishing;
    private volatile boolean isClosed;

    /// Whether a successor would find all that it can expect, and no other node holds the lease.
    private volatile boolean mayRelease;

    /// How the schedule ends. Immutable.
    ///
    /// @param event what the log calls that
    /// @param timeout how long the last backup may take; zero if none is taken
    /// @param setting what the user calls that time
    /// @param isStoreClosing whether no write can be acknowledged any more
    public record Stop(String event, Duration timeout, String setting, boolean isStoreClosing) {}

    /// What has become of the last backup. Immutable.
    ///
    /// @param failure why none was taken; empty if one was, or if that is left to another node
    /// @param debt what this store should have backed up and has not, in a sentence
    public record End(Optional<String> failure, Optional<String> debt) {}

    /// @param outcome completes after the backup, with the reason if it has failed
    private record LastBackup(boolean isStoreClosing, boolean owes, CompletableFuture<Optional<String>> outcome) {}

    /// @param data the directory of the store
    /// @param listener is told each new status, the first one at once
    public BackupDriver(
            BackupOrigin origin,
            Path data,
            BackupLocation place,
            S3Options s3,
            BackupPolicy policy,
            Consumer<BackupStatus> listener) {
        this.origin = origin;
        this.store = origin.store();
        this.place = place;
        this.schedule = new BackupSchedule(origin, () -> place.openForSchedule(s3), policy, Clock.system(), listener);
        this.repair = store.core().isReplica()
                ? Optional.empty()
                : Optional.of(BackupRepair.of(store, data.toString(), () -> place.openMounted(s3), Clock.system()));
        // A hung mount must not hold up the start.
        Thread.startVirtualThread(() -> warnIfLocal(place, data));
        repeat(this::send, SEND_STEP, schedule::disconnect);
        repair.ifPresent(it -> repeat(it::step, OTHER_STEP, () -> {}));
        repeat(schedule.lease()::renew, OTHER_STEP, schedule.lease()::disconnect);
        repeat(schedule::guard, OTHER_STEP, () -> {});
        repeat(schedule.upkeep()::step, OTHER_STEP, schedule.upkeep()::disconnect);
    }

    private void send() {
        LastBackup last = finishing;
        if (last == null) {
            schedule.step();
        } else if (!last.outcome().isDone()) {
            last.outcome().complete(schedule.finish(last.isStoreClosing(), last.owes()));
        }
    }

    private void repeat(Runnable step, Duration pause, Runnable end) {
        threads.start(() -> {
            while (!isClosed) {
                try {
                    step.run();
                } catch (StoreException e) {
                    BackupLog.LOGGER.log(Level.DEBUG, "the store has ended under a backup", e);
                } catch (RuntimeException | OutOfMemoryError | LinkageError e) { // The thread must go on.
                    schedule.noteFailure(e);
                    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
                }
                LockSupport.parkNanos(pause.toNanos());
            }
            end.run();
        });
    }

    public BackupSchedule schedule() {
        return schedule;
    }

    /// Says whether to wait for a repair.
    public BackupRepair.Outlook outlook() {
        return repair.map(BackupRepair::outlook).orElse(BackupRepair.Outlook.NO_COPY);
    }

    private static void warnIfLocal(BackupLocation location, Path data) {
        location.path().ifPresent(path -> LinuxDisk.at(path).warnIfInMemory());
        boolean isWithData = location.sharesVolumeWith(data);
        boolean hasMounts = !Platform.here().isWindows();
        if (isWithData || (hasMounts && location.sharesVolumeWith(Path.of("/")))) {
            BackupLog.LOGGER.log(
                    Level.WARNING,
                    "the backups in " + location + " are on the file system of " + (isWithData ? "the data" : "/")
                            + ", and would be lost with it");
        }
    }

    /// Takes a last backup, and logs what the backups lack. No backup follows by the clock, but
    /// this may be called again. After [#close], it only logs.
    public End finish(Stop stop) {
        long revision = store.revision();
        BackupOrigin.Others others = origin.others();
        boolean owes = others != BackupOrigin.Others.MAJORITY;
        Optional<String> failure = Optional.empty();
        if (store.failure().isDone()) {
            failure = Optional.of("the store has ended before the last backup");
        } else if (isClosed) {
            failure = Optional.of("the schedule was closed before the store, which then took more writes");
        } else if (owes || schedule.coverage().isSender()) {
            failure =
                    stop.timeout().isZero() ? Optional.of(stop.setting() + " is off") : takeLast(stop, owes, revision);
        }
        Optional<String> gap = schedule.coverage().gap(revision);
        String reason = failure.map(": "::concat).orElse("");
        Optional<String> warning = gap.filter(_ -> owes)
                .map(it -> stop.event() + ", and in " + place + " " + it + reason + ". Keep the data directory");
        if (warning.isPresent()) {
            BackupLog.LOGGER.log(Level.WARNING, warning.get());
        } else if (gap.isPresent()) {
            BackupLog.LOGGER.log(
                    Level.INFO,
                    "the other nodes go on with the backups; as far as this node knows, " + gap.get() + " yet");
        } else {
            BackupLog.LOGGER.log(
                    Level.INFO,
                    "all changes up to revision " + revision + " have been backed up to " + place
                            + failure.map(", as far as this server has last seen: "::concat)
                                    .orElse(""));
        }
        boolean isWaived = isClosed || stop.timeout().isZero();
        Optional<String> debt = failure.isEmpty() || isWaived ? Optional.empty() : warning;
        mayRelease = others == BackupOrigin.Others.NONE && debt.isEmpty() && !isClosed;
        return new End(failure, debt);
    }

    private Optional<String> takeLast(Stop stop, boolean owes, long revision) {
        String limit = stop.timeout().toSeconds() + " s";
        // This comes first, because whoever stops the server may not wait that long.
        schedule.coverage()
                .gap(revision)
                .ifPresent(gap -> BackupLog.LOGGER.log(
                        Level.INFO, "taking a last backup, for at most " + limit + ": so far " + gap));
        schedule.beginStop();
        CompletableFuture<Optional<String>> finished = new CompletableFuture<Optional<String>>()
                .completeOnTimeout(
                        Optional.of("the last backup took more than " + limit + " (" + stop.setting() + ")"),
                        stop.timeout().toMillis(),
                        TimeUnit.MILLISECONDS);
        finishing = new LastBackup(stop.isStoreClosing(), owes, finished);
        if (ShutdownLogger.isShuttingDown()) {
            warnIfSlow(finished, revision);
        }
        return finished.join();
    }

    /// A shutdown may have ended the log, and a kill may come before the timeout.
    private void warnIfSlow(CompletableFuture<?> finished, long revision) {
        if (!finished.thenApply(_ -> true)
                .completeOnTimeout(false, SLOW_SHUTDOWN.toMillis(), TimeUnit.MILLISECONDS)
                .join()) {
            schedule.coverage()
                    .gap(revision)
                    .ifPresent(gap -> BackupLog.LOGGER.log(
                            Level.WARNING,
                            "the last backup to " + place + " is still under way. If this process is killed now, "
                                    + gap));
        }
    }

    /// Lets go of the store. After a [#finish] without a debt, this releases the destination, and
    /// waits briefly for that. No other request to the bucket is waited for.
    @Override
    public void close() {
        isClosed = true;
        repair.ifPresent(BackupRepair::close);
        schedule.stop();
        if (mayRelease) {
            mayRelease = false;
            CompletableFuture.runAsync(schedule.lease()::end, threads::start)
                    .completeOnTimeout(null, RELEASE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }
}

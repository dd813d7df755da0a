package dev.longboat.schedule;

import dev.longboat.api.BackupException;
import dev.longboat.backup.Restored;
import dev.longboat.backup.internal.BackupStatus;
import dev.longboat.backup.internal.ScheduleSlot;
import dev.longboat.backup.internal.ShutdownLogger;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.FileErrors;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.StoreImages;
import dev.longboat.s3.BackupKey;
import dev.longboat.s3.schedule.BackupDriver;
import dev.longboat.s3.schedule.BackupLog;
import dev.longboat.s3.schedule.BackupOrigin;
import dev.longboat.s3.schedule.BackupSchedule;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/// Backs up an embedded store in the background, as a server does. Safe for concurrent use.
///
/// ```java
/// BackupPlan plan = BackupPlan.to("s3://backups/shop").every(Duration.ofMinutes(1));
/// ScheduledBackups.restoreIfEmpty(plan, data);
/// try (Store store = Store.open(data, StoreOptions.defaults())) {
///     ScheduledBackups backups = ScheduledBackups.start(store, plan);
///     serve(store);
/// } // This takes the last backup.
/// ```
///
/// A new destination needs [#init] once. Each backup sends only what is new. Old ones are pruned,
/// stored ones are read back, and damaged files of the open store are repaired from them. A failure
/// is logged, and tried again.
public final class ScheduledBackups implements AutoCloseable {
    private final ScheduleSlot slot;
    private final Run run;

    private ScheduledBackups(ScheduleSlot slot, Run run) {
        this.slot = slot;
        this.run = run;
    }

    /// Makes a new destination ready for backups. Do this once, as a step of the installation. A
    /// program that did it at every start would take a wrong name or a missing volume for a new
    /// destination, and begin empty.
    ///
    /// @return false if it was initialised already, or has backups
    /// @throws BackupException when it cannot be written, or holds something else
    public static boolean init(BackupPlan plan) {
        try {
            return plan.location().initialise(plan.s3);
        } catch (IOException e) {
            throw new BackupException(plan.location() + " cannot be initialised: " + FileErrors.describe(e), e);
        }
    }

    /// Starts the backups of a store. They end when it is closed, with a last one that has all its
    /// writes. This does not wait for the destination: [#failure()] says if that cannot be used.
    /// The store remembers that it is backed up, until [#turnOff].
    ///
    /// @throws IllegalArgumentException for a store in memory or of a cluster, and when the
    ///     destination or the key file lies within the store's directory
    /// @throws IllegalStateException when the store has scheduled backups already
    /// @throws BackupException when the key file cannot be used
    public static ScheduledBackups start(Store store, BackupPlan plan) {
        if (store.core().isReplica()) {
            throw new IllegalArgumentException(
                    "a node of an embedded cluster has no scheduled backups: call Store.backup");
        }
        ScheduleSlot slot = new StoreImages(store.core()).unwrap(ScheduleSlot.class);
        Path data = slot.directory()
                .orElseThrow(() -> new IllegalArgumentException(
                        "a store in memory has no scheduled backups: open one in a directory"));
        checkOutside(plan, data);
        if (plan.location().number().isPresent()) {
            throw new IllegalArgumentException(plan.location()
                    + " names one backup, which only a restore can use; to take backups, leave out its last two parts");
        }
        plan.key.ifPresent(BackupKey::read);
        plan.policy.warning("keep").ifPresent(warning -> BackupLog.LOGGER.log(Level.WARNING, warning));
        return new ScheduledBackups(slot, slot.start(plan.location().toString(), () -> new Run(store, data, plan)));
    }

    /// Lets a store forget that it has had scheduled backups, or was restored from them. Until
    /// then, its `close` throws if it has taken writes without a call of [#start].
    ///
    /// @throws IllegalStateException when its backups run
    /// @throws BackupException when its directory cannot be written
    public static void turnOff(Store store) {
        try {
            new StoreImages(store.core()).unwrap(ScheduleSlot.class).turnOff();
        } catch (IOException e) {
            throw new BackupException("the backups are not turned off: " + FileErrors.describe(e), e);
        }
    }

    private static void checkOutside(BackupPlan plan, Path data) {
        Stream.concat(plan.location().path().stream(), plan.key.stream()).forEach(path -> {
            if (resolved(path).startsWith(resolved(data))) {
                throw new IllegalArgumentException(
                        path + " lies within the store's directory, and would be lost with it");
            }
        });
    }

    /// Follows the links in the part of a path that exists.
    private static Path resolved(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException _) {
            Path parent = path.toAbsolutePath().getParent();
            return parent == null
                    ? path
                    : resolved(parent).resolve(path.getFileName()).normalize();
        }
    }

    /// Returns how long ago a sound backup last had all changes; empty while none is known. A loss
    /// of the disk would cost the writes of this time. It stays low while the store is idle.
    public Optional<Duration> age() {
        return run.status.get().takenMillis().stream()
                .mapToObj(taken -> Duration.ofMillis(Math.max(0, Clock.system().wallMillis() - taken)))
                .findFirst();
    }

    /// Says why backups cannot be taken, pruned or checked now, that one is damaged, or that
    /// [#restoreIfEmpty] could not choose one. After the close, it says why the last one was not
    /// taken or lacks writes. Empty if all is well.
    public Optional<String> failure() {
        BackupSchedule schedule = run.driver.schedule();
        return (run.hasEnded ? run.outcome : schedule.failure())
                .or(schedule.upkeep()::damage)
                .or(schedule::overlap)
                .or(() -> schedule.coverage()
                        .newest()
                        .filter(newest -> !newest.isSound())
                        .map(_ -> "the newest backup has the damage of the store"));
    }

    /// Takes a last backup of what has been acknowledged, and ends the schedule. The store stays
    /// open. A program that closes the store need not call this.
    ///
    /// If the store takes more writes, its close warns that no backup has them. But if this is
    /// called while the JVM shuts down, as Spring does, the store's close takes one more backup.
    ///
    /// @throws BackupException when the backups lack changes because the last one has failed
    @Override
    public void close() {
        slot.end(run);
    }

    /// Restores the newest backup if a directory has no store and the destination has backups. Call
    /// it before each opening, so that a program which has lost its disk does not begin empty.
    ///
    /// While another store owns the destination, this waits for it to close, and logs who that is.
    /// An owner that has died is replaced after 30 seconds. The store in `data` is the next owner,
    /// so go on with [#start]. To look at a backup, use [#restore], which never waits.
    ///
    /// @return empty if there is a store already, or no backup yet
    /// @throws dev.longboat.api.StoreException as for [#restore], and when there is no store and
    ///     the destination cannot be reached or is not [initialised][#init]
    /// @throws java.util.concurrent.CancellationException when the wait is interrupted
    public static Optional<Restored> restoreIfEmpty(BackupPlan plan, Path data) {
        checkOutside(plan, data);
        return Files.notExists(data.resolve(DataDirectory.IDENTITY))
                ? PlanRestore.succeed(plan, data)
                : Optional.empty();
    }

    /// Restores the newest backup into a new or empty directory. For another one, give the plan its
    /// name, such as `s3://backups/shop/backups/0000000012`.
    ///
    /// @throws dev.longboat.api.StoreException when there is none, it is damaged or cannot be read,
    ///     or the directory is not empty; nothing was made
    public static Restored restore(BackupPlan plan, Path data) {
        return PlanRestore.restore(plan, data, Optional.empty());
    }

    /// Like [#restore], with the keys that the store had when the second of `time` began.
    public static Restored restoreAsOf(BackupPlan plan, Path data, Instant time) {
        return PlanRestore.restore(plan, data, Optional.of(time));
    }

    /// Makes a file for [BackupPlan#keyFile] that only its owner can read. Keep a copy elsewhere.
    ///
    /// @throws BackupException when the file exists or cannot be written
    public static void createKeyFile(Path file) {
        try {
            var _ = BackupKey.create(file);
        } catch (IOException e) {
            throw new BackupException("no key file is made: " + FileErrors.describe(e), e);
        }
    }

    /// The schedule as the store holds it. Safe for concurrent use.
    private static final class Run implements ScheduleSlot.Running {
        private final AtomicReference<BackupStatus> status = new AtomicReference<>(BackupStatus.UNKNOWN);

        private final StoreImages images;
        private final BackupDriver driver;
        private final Duration timeout;

        /// Why the last backup has failed, once the schedule has ended.
        private volatile Optional<String> outcome = Optional.empty();

        private volatile boolean hasEnded;

        /// The last write of which the end has taken account. Guarded by the slot.
        private long endedWrite;

        Run(Store store, Path data, BackupPlan plan) {
            this.images = new StoreImages(store.core());
            this.timeout = plan.onClose;
            this.driver = new BackupDriver(
                    new BackupOrigin.OfServer(store, data), data, plan.location(), plan.s3, plan.policy, status::set);
        }

        @Override
        public Optional<String> end(boolean isStoreClosing) {
            String event = isStoreClosing ? "the store closes" : "the schedule ends";
            try {
                long write = images.lastWrite();
                if (hasEnded && !(write > endedWrite && isUnsaved(write))) {
                    return Optional.empty();
                }
                endedWrite = write;
                BackupDriver.End end =
                        driver.finish(new BackupDriver.Stop(event, timeout, "closeTimeout", isStoreClosing));
                outcome = end.failure();
                hasEnded = true;
                return end.debt();
            } finally {
                // A shutdown closes the parts of a program in an order that nobody has chosen.
                if (isStoreClosing || !ShutdownLogger.isShuttingDown()) {
                    release();
                }
            }
        }

        private boolean isUnsaved(long write) {
            return driver.schedule().coverage().gap(write).isPresent();
        }

        @Override
        public void release() {
            driver.close();
        }
    }
}

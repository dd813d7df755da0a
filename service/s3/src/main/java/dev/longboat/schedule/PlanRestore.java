package dev.longboat.schedule;

import dev.longboat.api.BackupException;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.Restored;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.disk.Disk;
import dev.longboat.disk.FileErrors;
import dev.longboat.engine.StoreRestore;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.BackupMoment;
import dev.longboat.s3.BackupReader;
import dev.longboat.s3.schedule.BackupLog;
import dev.longboat.s3.schedule.SuccessorDriver;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Reads the backups at the destination of a [BackupPlan]. Immutable; holds no state.
final class PlanRestore {
    private PlanRestore() {}

    /// Makes the store in an empty directory the next owner of the destination.
    static Optional<Restored> succeed(BackupPlan plan, Path data) {
        BackupLocation place = plan.location();
        if (place.number().isPresent()) {
            return Optional.of(restore(plan, data, Optional.empty()));
        }
        SuccessorDriver successor = new SuccessorDriver(place, plan.s3, data, Optional.empty());
        try {
            var _ = hasBackups(plan); // A wrong key is refused before the wait.
            successor.await();
            successor.startRenewing();
            Optional<Restored> restored =
                    hasBackups(plan) ? Optional.of(restore(plan, data, Optional.empty())) : Optional.empty();
            successor.passToStore();
            return restored;
        } catch (IOException e) {
            throw new BackupException("no store is made from " + place + ": " + FileErrors.describe(e), e);
        } finally {
            successor.release();
        }
    }

    private static boolean hasBackups(BackupPlan plan) throws IOException {
        try (ObjectStore objects = plan.location().openForSchedule(plan.s3)) {
            BackupListing listing = BackupListing.of(objects);
            if (listing.hasLostIndexes(objects)) {
                throw new BackupException(
                        plan.location()
                                + " has the pieces of several backups, but no index. Bring its folder backups back, or name another destination");
            }
            return !listing.isEmpty();
        }
    }

    static Restored restore(BackupPlan plan, Path data, Optional<Instant> time) {
        BackupLocation place = plan.location();
        if (place.path()
                .filter(path -> Files.exists(path.resolve(BackupCatalogue.NAME)))
                .isPresent()) {
            throw new BackupException(place + " has a backup that no schedule has taken: use StoreRestore.restore");
        }
        try (BackupReader reader = new BackupReader(
                place,
                place.openMounted(plan.s3),
                Optional.empty(),
                (_, name) -> "ScheduledBackups.restore(BackupPlan.to(\"" + name + "\"), data)")) {
            return reader.restore(
                    BackupMoment.of(time),
                    (backup, moment) -> restore(backup, data, moment),
                    note -> BackupLog.LOGGER.log(Level.WARNING, note));
        } catch (IOException e) {
            throw FinishedBackup.failure(e);
        }
    }

    private static Restored restore(Disk source, Path data, Optional<Instant> time) {
        Consumer<String> progress = line -> BackupLog.LOGGER.log(Level.INFO, line);
        progress.accept("restoring " + source + " into " + data);
        FinishedBackup backup = FinishedBackup.on(source);
        return time.isEmpty()
                ? StoreRestore.restore(backup, data, OptionalLong.empty(), progress)
                : StoreRestore.restoreAsOf(backup, data, time.get(), OptionalLong.empty(), progress)
                        .restored();
    }
}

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

    /// Whether there is something to restore. It says no only if backups can go there.
    static boolean hasBackups(BackupPlan plan) {
        BackupLocation place = plan.location();
        if (place.number().isPresent()) {
            return true;
        }
        try (ObjectStore objects = place.openToWrite(plan.s3)) {
            BackupListing listing = new BackupListing();
            listing.refresh(objects);
            if (listing.hasLostIndexes(objects)) {
                throw new BackupException(
                        place
                                + " has the pieces of several backups, but no index. Bring its folder backups back, or name another destination");
            } else if (listing.isEmpty()) {
                String name = place.path()
                        .map(path -> path.toAbsolutePath().toString())
                        .orElseGet(place::toString);
                BackupLog.LOGGER.log(
                        Level.WARNING,
                        name + " has no backup, so the store begins empty."
                                + " Unless this is its first start, stop the program, check that name and its mount,"
                                + " and move the new store away");
            }
            return !listing.isEmpty();
        } catch (IOException e) {
            throw new BackupException("it is unknown whether " + place + " has backups: " + FileErrors.describe(e), e);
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

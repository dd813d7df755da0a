package dev.longboat.backup.internal;

import dev.longboat.api.StoreException;
import dev.longboat.disk.FileErrors;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/// Points the user of one backup to others of its repository. Confined to one thread at a time.
///
/// @param listing is refreshed only when a sound backup is looked for
/// @param selector returns, from a backup and its name, what this user types to select it
public record BackupOffers(
        ObjectStore objects, BackupListing listing, BiFunction<IndexHeader, String, String> selector) {
    /// Returns the offers for a program that uses a `BackupRepository`.
    public static BackupOffers forPrograms(ObjectStore objects) {
        return new BackupOffers(
                objects, new BackupListing(), (backup, _) -> "BackupRepository.open(" + backup.number() + ")");
    }

    /// Describes a backup, and ends with the words that select it.
    public String of(IndexHeader backup) {
        return backup.describe()
                + (backup.isSound() ? ": " : ", which has known damage: ")
                + selector.apply(backup, objects + "/" + BackupIndex.placeOf(backup.number()));
    }

    /// Returns a sentence about the newest backup without known damage. If histories overlap, the
    /// line of the damaged one comes first.
    String lastSound(IndexHeader damaged) {
        try {
            listing.refresh(objects);
        } catch (IOException | StoreException e) {
            return "The other backups cannot be listed: " + FileErrors.describe(e);
        }
        Lines lines = listing.lines();
        return lastSoundOf(lines.current().size() > 1 ? lines.of(damaged.series()) : List.of())
                .or(() -> lastSoundOf(lines.headers()))
                .map(sound -> "The last intact backup is " + of(sound))
                .orElse("There is no intact backup in " + objects);
    }

    private static Optional<IndexHeader> lastSoundOf(List<IndexHeader> backups) {
        return backups.reversed().stream().filter(IndexHeader::isSound).findFirst();
    }
}

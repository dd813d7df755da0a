package dev.longboat.s3;

import dev.longboat.backup.internal.IndexHeader;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// The state of a store that a user wants from its backups: that of a time, that of a revision, or
/// with neither the newest. Immutable.
///
/// @param revision 0 if none is named
public record BackupMoment(Optional<Instant> time, long revision) {
    public static BackupMoment of(Optional<Instant> time) {
        return new BackupMoment(time, 0);
    }

    boolean isPast() {
        return time.isPresent() || revision != 0;
    }

    /// Whether a backup was taken at this moment or later. Without a time or a revision, any was.
    public boolean isReachedBy(IndexHeader backup) {
        return time.map(at -> !backup.taken().isBefore(at.truncatedTo(ChronoUnit.SECONDS)))
                .orElse(backup.revision() >= revision);
    }
}

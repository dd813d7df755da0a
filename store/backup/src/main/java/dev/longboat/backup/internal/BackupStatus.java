package dev.longboat.backup.internal;

import java.util.OptionalLong;

/// How the backups go that a server or its cluster takes by itself. Immutable.
///
/// @param takenMillis when a good one last had all changes, in milliseconds since 1970; empty
///     while none is known
/// @param failures how many attempts to take one, or to list them, have failed or stalled at this
///     server, and how many damaged objects and rival writers it has found
/// @param isFailing whether the last attempt has failed
public record BackupStatus(OptionalLong takenMillis, long failures, boolean isFailing) {
    /// The status before the first attempt.
    public static final BackupStatus UNKNOWN = new BackupStatus(OptionalLong.empty(), 0, false);

    /// Returns the status after the newest good backup has been found, or that there is none.
    public BackupStatus withTaken(OptionalLong millis) {
        return new BackupStatus(millis, failures, isFailing);
    }

    /// Returns the status after an attempt.
    public BackupStatus after(boolean failure) {
        return new BackupStatus(takenMillis, failures + (failure ? 1 : 0), failure);
    }
}

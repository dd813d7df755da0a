package dev.longboat.s3.schedule;

import dev.longboat.backup.internal.KeepPolicy;
import java.time.Duration;
import java.util.Optional;

/// How often backups are taken, which ones stay, and how often they are read back. Immutable.
public record BackupPolicy(Duration every, KeepPolicy keep, Duration verifyEvery) {
    public static final Duration EVERY_MIN = Duration.ofSeconds(1);
    public static final Duration EVERY_MAX = Duration.ofDays(365);
    public static final Duration ON_STOP_MAX = Duration.ofDays(1);
    public static final int KEEP_COUNT_MAX = 1000;
    public static final Duration KEEP_AGE_MAX = Duration.ofDays(3650);

    /// Returns a warning if a count of backups covers less than an hour.
    ///
    /// @param setting what the user calls that count
    public Optional<String> warning(String setting) {
        Duration covered = every.multipliedBy(keep.count());
        return Optional.of(setting + " " + keep.count() + " covers only " + covered.toSeconds()
                        + " s, so a mistake is soon in all backups; give it an age such as 7d")
                .filter(_ -> keep.age().isZero() && covered.toHours() < 1);
    }
}

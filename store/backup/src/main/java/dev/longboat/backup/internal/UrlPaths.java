package dev.longboat.backup.internal;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds the paths that were meant as a URL: `Path.of("s3://bucket")` names a local folder `s3:`.
/// Immutable; holds no state.
public final class UrlPaths {
    /// One letter would be a drive.
    private static final Pattern SCHEME = Pattern.compile("(?i)(^|/)[a-z][a-z0-9+]+:/");

    private UrlPaths() {}

    /// Says what is wrong with a path; empty if it does not look like a URL.
    public static Optional<String> fault(Path path) {
        return SCHEME.matcher(path.toString()).find()
                ? Optional.of(
                        path + " looks like a bucket or a URL, but names the local directory "
                                + path.toAbsolutePath()
                                + ". For backups in a bucket, use ScheduledBackups of longboat-s3, with BackupPlan.to(\"s3://bucket/prefix\")")
                : Optional.empty();
    }

    /// Checks that a path is no URL.
    ///
    /// @throws IllegalArgumentException if the path was meant as a URL, such as that of a bucket
    public static void refuse(Path path) {
        fault(path).ifPresent(fault -> {
            throw new IllegalArgumentException(fault);
        });
    }
}

package dev.longboat.s3.schedule;

import dev.longboat.backup.internal.KeepPolicy;
import java.time.Duration;

/// How often backups are taken, which ones stay, and how often they are read back. Immutable.
public record BackupPolicy(Duration every, KeepPolicy keep, Duration verifyEvery) {}

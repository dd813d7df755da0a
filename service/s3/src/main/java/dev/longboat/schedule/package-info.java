/// Scheduled backups of an embedded store: a [BackupPlan] says where they go, and
/// [ScheduledBackups] takes and restores them. The work is done by the server's code, in
/// `dev.longboat.s3`.
@NullMarked
package dev.longboat.schedule;

import org.jspecify.annotations.NullMarked;

/// Backups that a server takes by itself: the [BackupSchedule], and [Founding] a store from one.
@NullMarked
package dev.longboat.server.backup;

import org.jspecify.annotations.NullMarked;

/// Where a verb reads keys from. A [KeySource] is the server, or a [Backup] that is read without
/// one. A [StoreBackup] is a copy of one of Longboat's backups on a [ScratchDisk].
@NullMarked
package dev.longboat.cli.source;

import org.jspecify.annotations.NullMarked;

/// The sources: where verbs read keys. A [KeySource] is the server, or a [Backup] that needs none.
/// A [StoreBackup] is a copy of one of Longboat's backups on a [ScratchDisk].
@NullMarked
package dev.longboat.cli.source;

import org.jspecify.annotations.NullMarked;

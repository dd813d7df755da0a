/// The backups that a store takes by itself: a [BackupDriver] runs them on its threads.
///
/// A [BackupSchedule] uploads what has changed in the store of a [BackupOrigin]. [Lineage] chooses
/// the line, and [SenderChoice] the node that uploads. [BackupUpkeep] prunes old backups, and
/// [BackupScrub] reads them back. All of them report to the [BackupLog]. [BackupRepair] brings
/// damaged files of the store back from them.
///
/// The [OwnerLease] gives a destination one owner, for whom a [SuccessorDriver] waits.
@NullMarked
package dev.longboat.s3.schedule;

import org.jspecify.annotations.NullMarked;

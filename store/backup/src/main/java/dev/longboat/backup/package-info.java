/// Copies of a store: backups, which go anywhere, and checkpoints, which share its files.
///
/// The module copies files without knowing what they mean. The engine says which files make a
/// store.
///
/// **Nouns.** An [Image] holds the files of a store at one revision. A [BackupSource] sends it in
/// [BackupPart]s to a [BackupDirectory], and leaves out every [HeldFile] that is there already. A
/// [FinishedBackup] reads the files that its [BackupCatalogue] lists. A [CheckpointWriter] makes a
/// [Checkpoint] of an image. Checkpoints and restored stores are made in a [StagedDirectory]. An
/// [ArchiveSource] makes an [Archive], which is a backup in one file.
///
/// A [BackupRepository] keeps several backups in an [ObjectStore]. They come in through a
/// [RepositoryUpload], or by the steps of the package `internal`, which has their format.
///
/// **Files.** Those of a backup, described in `docs/formats/backup.md`.
///
/// **Threads.** The module starts no threads. Its work is done by the thread that asks for it.
///
/// **Invariants.**
/// - BK1. A copy of a store gets its name only when all of it is durable.
/// - BK2. Every backup of a repository has all its pieces, whoever writes, prunes or is cut off.
@NullMarked
package dev.longboat.backup;

import org.jspecify.annotations.NullMarked;

/// The inside of backups: how files are copied, and the objects of a repository. Programs have no
/// use for it.
///
/// An [Image] holds the files of a store at one revision. A [BackupSource] sends it in
/// [BackupPart]s to a [BackupDirectory], and leaves out every file that is there already. A
/// [FinishedBackup] reads the files that its catalogue lists. A [CheckpointWriter] makes a
/// checkpoint of an image. Checkpoints and restored stores are made in a [StagedDirectory]. An
/// [ArchiveSource] makes an [Archive], which is a backup in one file.
///
/// A [BackupRepository] keeps several backups in an [ObjectStore]. They come in through a
/// [RepositoryUpload], or by the following steps.
///
/// A [BackupIndex] has an [IndexHeader] and lists [Piece]s; [IndexCodec] has its bytes. A
/// [BackupListing] knows the headers of a place, and [Lines] says which histories they form. An
/// [ImageUpload] sends what has changed, and a [PieceWriter] cuts each file. A [KeepPolicy] chooses
/// the backups that stay, and a [PieceSweep] frees the pieces of the others, unless a [ReaderPin]
/// protects them.
@NullMarked
package dev.longboat.backup.internal;

import org.jspecify.annotations.NullMarked;

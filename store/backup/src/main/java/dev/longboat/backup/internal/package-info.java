/// The inside of a repository: its objects, and the steps that the server and the client take on
/// them. Programs have no use for it.
///
/// A [BackupIndex] has an [IndexHeader] and lists [Piece]s; [IndexCodec] has its bytes. A
/// [BackupListing] knows the headers of a place, and [Lines] says which histories they form. An
/// [ImageUpload] sends what has changed, and a [PieceWriter] cuts each file. A [KeepPolicy] chooses
/// the backups that stay, and a [PieceSweep] frees the pieces of the others, unless a [ReaderPin]
/// protects them.
@NullMarked
package dev.longboat.backup.internal;

import org.jspecify.annotations.NullMarked;

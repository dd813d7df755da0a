/// Copies of a store: backups, which go anywhere, and checkpoints, which share its files.
///
/// The module copies files without knowing what they mean. The engine says which files make a
/// store.
///
/// **Nouns.** A [BackupCatalogue] lists each [HeldFile] of a backup. A [Checkpoint] describes a
/// checkpoint, and [Restored] a store that was made from a backup. The package `internal` does the
/// work.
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

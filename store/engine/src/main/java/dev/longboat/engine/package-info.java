/// The store itself: keys with all their versions, ready to be embedded in a program.
///
/// **Nouns.** A [Store] commits `Transaction`s and answers reads from a [Snapshot] or a `Watch`.
/// It keeps its `StoreSettings` itself; [StoreOptions] belong to whoever opens it. An [Upload]
/// takes a large value in pieces. [StoreRestore] makes a store from a backup, and [StoreRecovery]
/// from a node or a damaged store. [StoreSpace] frees space, and [StoreClock] corrects the time.
///
/// **Layers.** This package is the API, and [StoreOpening] wires the parts behind it. They lie in
/// the packages below `internal`, which may change at any time; `ARCHITECTURE.md` has their order.
/// What only servers call is in `core`. The packages `node` and `site` stand on the API.
///
/// **Files.** Those of a store belong to the modules `disk`, `journal`, `table` and `manifest`.
///
/// **Threads.** `store-journal` evaluates, appends and applies; `store-flush` flushes;
/// `store-compaction` merges and gives space back; `store-leases` ends leases; `store-scrub` looks
/// for damage; `store-reader-N` read ahead; `store-index` indexes deleted keys; `store-cache` frees
/// memory; `store-marker` writes `END`. Callers' code runs on `store-caller`. Any thread may read.
///
/// **Invariants.** The stories in `src/test/resources/engine/stories` show the deepest ones.
/// - E1. Nothing is visible before it is durable. Every later read sees an acknowledged change.
/// - E2. The same entries give the same state. Applying or replaying them uses no table, clock or
///   random number.
/// - E3. The changes of a revision become visible together. Revisions have no gap and never go
///   back.
/// - E4. Tables and the manifest refer only to synced bytes. A file is deleted only after the edit
///   that retires it is synced.
/// - E5. Ordinal and stamp always increase along a key, even across deletes, purges and restarts.
///   Only those of a key that the `Reach` drops begin anew.
/// - E6. After a failed sync no call succeeds until the store is opened again.
/// - E7. A directory that cannot be opened is left as it was found.
/// - E8. What a read sees does not depend on flushes and merges: all of them follow one `Reach`.
/// - E9. A segment is deleted only when nothing that can be read, now or after a crash, refers to
///   it.
/// - E11. A sweep reaches every key of a range, in batches of limited size. Neither memory nor an
///   entry grows with the range.
/// - E12. A watch fails, or reports every change not purged or erased once, in whole revisions and
///   in order, and none that a crash could undo. Memory does not grow with unreported changes.
/// - E13. A lease holds the keys whose newest version names it, and they end with it. It never ends
///   before its full time has passed since it was granted or renewed, unless a put has granted it
///   and its last key leaves. A renewal that was answered counts, also after a restart. The lease
///   of a put counts stops too, and no version whose lease has ended becomes current.
/// - E14. A value reads as it was put, however it was compressed. Stored bytes that do not give the
///   value are damage. A missing compression is not, and only reads of the value are refused.
/// - E15. The cost of one transaction to all writers is limited, and counted as it is evaluated.
/// - E16. A mistake of one caller does not affect the store or other callers.
/// - E17. The steps of a [Sequence] take effect in order, however large their values are.
/// - E18. A revision never changes its meaning. A read of the past gets the same answer as ever or
///   is refused, whatever policy, restore or merge came between.
/// - E19. A reader that makes no progress holds no memory that grows with new writes.
/// - E20. While a store is open, a clock that is wrong for less than a minute spoils no stamp.
/// - E21. Damaged data is refused and reported, and everything else continues to work.
/// - E22. Commits of a `Caller` keep their order, and delay other callers by one turn at most.
/// - E23. An undo or a revert checks all of its keys before it writes. It deletes none by mistake.
/// - E24. Sites that have merged the same updates have the same versions, in any order of arrival.
/// - E25. While the index of live keys holds a range, reading its present costs what is alive.
/// - E26. A site's last put of a key wins or is a conflict, until somebody who saw it settles it.
@NullMarked
package dev.longboat.engine;

import org.jspecify.annotations.NullMarked;

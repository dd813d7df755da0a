/// The tables: immutable sorted files, and the classes that write and read them.
///
/// **Nouns.** A [TableWriter] writes a [Table] once. The table has rows in blocks, an index of the
/// blocks whose lowest level consists of partitions with a [Filter] each, and a footer that proves
/// the rest. A [RowCursor] walks along all rows, or those of an [Interest]. A [MergingCursor]
/// combines many cursors into one. A [BlockCache] keeps blocks in native memory, and [TableFilters]
/// and [Fences] on the heap. The [SlabCache] below it is also used by other modules, and takes its
/// memory from [HugePages]. A [TableSearch] looks up single keys, and a [BatchSearch] many at once.
///
/// **Files.** `tables/NNNNNNNN.tbl`, format in `docs/formats/table.md`, version 1.
///
/// **Threads.** The module starts no threads. Any number of threads may use tables and caches at
/// once. A writer or a cursor belongs to one thread at a time. Lock order: slabs, then one stripe
/// (see [SlabCache]).
///
/// **Invariants.**
/// - T1. Rows are in order: key bytes unsigned ascending, then revision descending; (key, revision)
///   is unique in a table.
/// - T2. Along one key, neither the ordinal nor the stamp rises as the revision falls. So a bound
///   on any of the three needs only one seek. A writer may exempt single rows.
/// - T3. No byte is used before it has been verified against the checksum in its pointer. The chain
///   of pointers begins at the footer, which carries its own checksum.
/// - T4. A checksum covers store, table and offset, so a block in the wrong place never verifies.
/// - T5. When `finish` returns, every byte of the file is durable; its name is not (D2).
/// - T6. A filter never denies a key that its partition holds.
/// - T7. The first look-up of a key reads at most one block of rows, and none if the key is outside
///   the table's key range.
/// - T8. A table that is closed while it is read stays readable until the last reader has finished.
/// - T9. A cache never holds more native memory than it was given, and hands out copies only.
/// - T10. What open tables keep on the heap stays within the shares of their cache, however long
///   the keys are.
/// - T11. A cursor with an [Interest] returns every row of interest.
@NullMarked
package dev.longboat.table;

import org.jspecify.annotations.NullMarked;

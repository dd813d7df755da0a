/// Background work on the LSM tree: [Flush] writes memtables to tables, [Compactor] merges the
/// tables that [CompactionPicker] chooses, and [Relocation] and [SegmentCollector] collect the
/// garbage of the journal. [Reclaimer] has all of this done on demand.
@NullMarked
package dev.longboat.engine.internal.compaction;

import org.jspecify.annotations.NullMarked;

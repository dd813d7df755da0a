/// Reads: MVCC over the LSM tree, and the path of a scan.
///
/// A *row* is one change of a key at one revision. Rows are sorted by key, and the newest of a key
/// comes first. A read takes no lock: it fixes a revision, pins the memtables and tables of that
/// moment, and ignores newer rows. So flushes and merges never change what it sees (E8).
///
/// 1. **Begin.** [ReadPath] checks that the view can still be read, and returns a [ReadState]: the
///    revision, the pinned `TableSet`, and the `Reach`, which says what has been forgotten. A
///    `Snapshot` holds that state until it and its cursors are closed.
/// 2. **Choose the way.** [RangeReader] uses the `LiveIndex` if the read sees all keys at one
///    revision. Its [IndexedCursor] then goes through the range in stretches. Where the index has
///    the live keys, a [ListedCursor] reads only those, however many dead rows lie between them
///    (E25). Elsewhere a [ScanCursor] runs, and a [ScanReport] gives its findings to the index.
///    Every other read is one [ScanCursor].
/// 3. **Merge.** The table set merges its memtables and tables into one `RowCursor`. It skips the
///    blocks that cannot matter to the read's `Interest`, such as those whose keys are all deleted.
/// 4. **Step from key to key.** [ScanCursor] steps over a few older rows of a key, and seeks if
///    there are many. In a read of the past, [SkipAhead] jumps over keys that were written later.
/// 5. **Choose the version.** `VersionReader` picks the newest version that the view allows, unless
///    a delete is newer. If that version may have been forgotten, the read is refused (E18).
/// 6. **Fetch the value.** A short value lies in its row. A long one is read from the cache or the
///    journal when it is asked for, and [FetchingCursor] does that in advance for a whole range.
///
/// The factories of [ScanCursor] differ only in step 5:
///
/// | factory | shows | for |
/// |---|---|---|
/// | `live` | the live keys, and throws at a forgotten one | lists and counts |
/// | `liveUnlessForgotten` | the live keys, and leaves out forgotten ones | the store's own work |
/// | `allKeys` | the same, but stops at each key that has a row | the histories of sites |
/// | `liveOrDeleted` | the newest version of each key, also of a deleted one | sweeps |
///
/// A [SteppingCursor] can stop at keys that it does not show, so that its user can bound the work
/// of one call. A get is steps 1, 5 and 6 for one key.
///
/// **Other reads.** [HistoryCursor] reads the versions of keys, [WatchReader] the events of a
/// watch, and [SiteKeyHistory] what a site knows of a key.
@NullMarked
package dev.longboat.engine.internal.read;

import org.jspecify.annotations.NullMarked;

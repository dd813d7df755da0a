/// The batches: libraries load, read, overwrite and delete millions of small pairs. They write in
/// batches, so that the disk's sync does not hide their own work (`lbbench engine --batches`).
///
/// The [BatchExperiment] starts a JVM for each system. In that JVM, a [BatchRun] does each
/// [BatchJob] on a [BatchStore], and checks every answer against the [SortedPairs].
@NullMarked
package dev.longboat.bench.batches;

import org.jspecify.annotations.NullMarked;

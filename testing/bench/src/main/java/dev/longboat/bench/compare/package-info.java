/// The comparisons: one workload on any of the systems.
///
/// In an [Experiment], [StoresUnderTest] starts the systems, loads them with the same pairs, and
/// measures them in turn.
@NullMarked
package dev.longboat.bench.compare;

import org.jspecify.annotations.NullMarked;

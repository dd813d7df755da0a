/// The backups: what they cost, and what they lack after a disaster.
///
/// Both experiments run [PacedWriters] at a [BackedUpServer].
@NullMarked
package dev.longboat.bench.backup;

import org.jspecify.annotations.NullMarked;

/// Optimistic transactions: a function reads one revision, and its writes are committed if all that
/// it has read is unchanged. The engine and the Java client share this module, so it needs only
/// Java 21. It is no API for other programs.
///
/// **Nouns.** A [Transactor] runs a function until an [Attempt] commits. The attempt has a
/// [ReadSet] and buffers each [Write]; a [RangeScan] lays these over the stored keys of a [Span]. A
/// [Backend] is the store or the client, and [Pacing] the clock for the backoff. [TextValues] and
/// [KeyRenewal] hold the rules for counters and for renewals by key.
///
/// **Files.** None.
///
/// **Threads.** None. Everything runs on the caller's thread. It holds no lock, but may wait in
/// the [ClaimQueue] for transactions whose [Footprint] overlaps its own.
///
/// **Invariants.**
/// - OC1. An attempt sees one revision, overlaid with its own writes.
/// - OC2. It commits only if no key or part of a range that it has read has changed.
/// - OC3. A function runs again only if its last attempt has certainly written nothing.
@NullMarked
package dev.longboat.optimistic;

import org.jspecify.annotations.NullMarked;

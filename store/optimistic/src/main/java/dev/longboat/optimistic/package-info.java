/// Optimistic transactions: a function reads one revision, and its writes are committed if all that
/// it has read is unchanged. The engine and the Java client share this module, so it needs only
/// Java 21. Its API is `dev.longboat.concurrent`; this package is none.
///
/// **Nouns.** A [Transactor] runs a function until an [Attempt] commits. The attempt has a
/// [ReadSet] and buffers each [Write]; a [RangeScan] lays these over the stored keys of a [Span]. A
/// [Backend] reads the store, and [Pacing] is the clock for the backoff. Every store is an
/// [AbstractStore], whose calls join an attempt as [JoinedCalls], a [JoinedCursor] or a
/// [JoinedCommit].
///
/// [Structures] builds on these through a [StorePort]. A [PrefixMap] shows a [Selection] of keys by
/// a [MapLayout]. It changes one key by a [DirectWrite] or in a [MapSlot], and its [BulkChanges]
/// have [SharedCommits]. A [CacheDriver] follows it in an [EntryTree].
/// [Locks] takes locks, and [Waiters] wait for those and for the heads of queues.
/// A [PrefixQueue] stores jobs by a [QueueLayout], a [JobFeed] reads them as [ReadyJobs], and a
/// [JobSearch] makes one a [LeasedJob]. A [RetryPolicy] judges its [JobState], and sets its
/// [JobPause] after a failure. The [LeaseDriver] has the leases of locks and jobs, and a
/// [GroupCommitDriver] lets them share commits. [Overlaps] keeps their names apart.
///
/// **Files.** None.
///
/// **Threads.** A transaction runs on the caller's thread. It holds no lock, but may wait in the
/// [ClaimQueue] for transactions whose [Footprint] overlaps its own. `lock-rounds` gives a lock
/// that is held for long a `lock-guard`, which watches its key. `lock-lost` tells of its loss, and
/// `lock-release` frees it at the store's close. `group-commit` sends shared commits.
/// `lock-lease` renews a lease in a store of this process ([LeaseRenewalDriver]).
/// [WorkersDriver], [ClaimDriver] and [RunningJobsDriver] have the threads named `job-…`.
/// `map-cache` keeps a cache up to date, and `map-cache-probe` serves a wait for its revision.
///
/// **Invariants.**
/// - OC1. An attempt sees one revision, overlaid with its own writes.
/// - OC2. It commits only if no key or part of a range that it has read has changed.
/// - OC3. A function runs again only if its last attempt has certainly written nothing.
/// - OC4. A call of its thread joins it or is refused, unless it reads the past, renews, or
///   releases a lease.
/// - OC5. A waiter misses no change, and asks the store nothing while there is none.
/// - OC6. A lock has one holder at a time, and each has a higher token than the last.
/// - OC7. A job has one claim at a time, and only a commit under that claim finishes it.
/// - OC8. A try that a stop or an outage of the store cuts short is given back; in a loop around
///   `claim` or `runNext`, only three stops of a job are.
/// - OC9. Of the jobs that may have caused crashes, a process runs one at a time, for a while.
/// - OC10. A job that fails in a loop around `claim` or `runNext` keeps its place.
/// - OC11. Of the changes that share a commit, only those with a conflict run again.
/// - OC12. A thread sees its changes while they wait for a shared commit, and keeps their order.
/// - OC13. A cache shows a whole revision of one store, or throws why it cannot go on.
/// - OC14. A lock or a job that shares its commit has the outcome that it would have had alone.
@NullMarked
package dev.longboat.optimistic;

import org.jspecify.annotations.NullMarked;

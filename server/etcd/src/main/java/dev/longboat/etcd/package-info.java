/// The etcd v3 API: it translates etcd's requests into those of the store, and shares the
/// authorizer, the budgets and the change feed with all other APIs.
///
/// **Nouns.** [EtcdServices] assembles the gRPC services, each from an [EtcdContext]. [Headers]
/// begin every response. [KeyRanges] and [KeyValues] translate keys and versions. An [EtcdError] is
/// an error with etcd's text, and [EtcdFailures] finds the one for each failure of ours.
///
/// In the [KvService], a [RangeQuery] is read into a [RangeResult], whose memory a
/// [PendingResponse] counts. A Txn that keeps the [TxnRules] is committed as its [TxnTranslation],
/// or else by a [TxnPlan], and its [TxnOutcome] becomes the response. [LargeWrites] takes over
/// what is too large for a transaction. Results that find no memory are dropped, and a
/// [TxnRereading] finds them again in the [StepView] of each step.
///
/// A [WatchStream] has its [Watchers], and each [Watcher] turns one watch of the store into
/// responses. [KeepAlives] renews leases for the [LeaseService]. A lock or an election has
/// [Candidates]; a [Candidacy] waits to be the first, and an [Observation] follows who is.
/// [LeaderPresence] refuses those who ask for a leader while the node knows none.
///
/// **Files.** None.
///
/// **Threads.** None of its own. Handlers never block an event loop, and work that may touch the
/// disk runs on the reader pool. Long responses leave on the threads of a `PacedSender`.
///
/// **Invariants.**
/// - KV1. The response to a Range is complete and of one revision, or it is refused.
/// - KV2. A Txn takes effect at one revision, at which its compares come out as it reports.
@NullMarked
package dev.longboat.etcd;

import org.jspecify.annotations.NullMarked;

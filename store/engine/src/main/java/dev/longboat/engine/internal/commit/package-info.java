/// The write path: how a transaction becomes durable, then visible, and is then answered.
///
/// Two invariants shape it. Nothing is visible or acknowledged before it is durable (E1), not even
/// a refusal, whose reason may be an earlier transaction of the same batch. And an entry holds
/// *effects*, which depend on no table, clock or random number, so a replay or another node
/// reaches the same state from it (E2). One thread at a time does steps 3 to 6, without locks.
///
/// 1. **Intake**, on the caller's thread. [Intake] compresses the values, and takes memory from the
///    `WriteBudget` unless the caller waits. [LargeValues] first stages long values in the journal,
///    as *extents*. The transaction becomes a [Proposal], whose future the caller gets.
/// 2. **Hand-over.** The [Writer] takes the proposal. [WriterDriver] is that of a single store, and
///    `ReplicaWriter` that of a node, which forwards to the leader. If the store-journal thread is
///    idle, a caller who waits does the next steps itself. If it is busy, the [Prefetcher]
///    meanwhile loads the rows that the transaction will look up.
/// 3. **Queueing.** The [CommitQueue] has a [FairQueue] for each kind of work, in which callers
///    take turns (E22). A transaction that turns out costly moves to a slow queue (E15).
/// 4. **Evaluation.** One *step* of the [Committer] takes what waits (group commit). The `Proposer`
///    evaluates each transaction against the applied state and the effects of those before it: it
///    checks conditions, and assigns the revision. A transaction that fails leaves no effect.
/// 5. **Commit.** The effects of the step become one entry of the `EntryLog`. The [Replicator]
///    commits it, by one sync in a single store and by a majority in a cluster. It then applies the
///    entry to the memtable, which publishes the revision.
/// 6. **Answers.** Only now are the futures completed. [CallerDriver] runs what callers have
///    attached to them on other threads, so that none can hold up the next step.
///
/// **Other proposals.** A [Proposal.Staged] adds an extent, or a chunk of a draft, to the journal.
/// It shares the sync of a step, and counts only when a later entry refers to it. A
/// [Proposal.Admin] has a step of its own in [AdminStep]: new settings, the commit of a draft, the
/// seal of a memtable. The packages `lease`, `revert` and `compaction` propose like any caller.
///
/// **When a step fails.** If the disk is full, nothing of the step was done: it is tried again if
/// room can be made, and refused otherwise. If the lead is lost, its callers are told that the
/// outcome is unknown. Any other error of the disk fails the store (E6). [MemtableLimit] holds a
/// step back while flushes are behind.
///
/// **Why one thread.** Evaluation in order needs no locks on keys and no retries, and the longer a
/// sync takes, the more transactions share the next one. The price is that a costly transaction
/// delays all others, which is what the budgets and the slow queues are for.
@NullMarked
package dev.longboat.engine.internal.commit;

import org.jspecify.annotations.NullMarked;

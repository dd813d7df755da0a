/// Raft: several nodes hold the same store, and consensus puts its log entries in order.
///
/// **Nouns.** A [Node] has a store, and exchanges [Message]s with the other [Members] of its
/// [Cluster] over a [Network]. Its [RaftReplica] is in the [LeaderRole] or the [FollowerRole].
/// - *Elections and commits.* [Raft] wraps MicroRaft, with the [MicroRaftScheduler], the
///   [MicroRaftStorage] and the [MicroRaftAdapter]. No other type knows the library.
/// - *Log replication.* The [RaftLog] is the journal of the store. The [FollowerTracker] has each
///   follower's progress and [WriteCapacity]. The [StallDetector] notices an entry that too
///   few of them take. [CommitNotices] lets the news of a commit wait for the next entry.
/// - *Snapshots.* A node that lags too far runs a [SnapshotFetch] from the leader's
///   [SnapshotSources], paced by a [RetransmissionTimer], and on a full disk a [SnapshotBackoff].
/// - *ReadIndex.* Linearizable reads wait in the [ReadIndexQueue] for the [ReadQuorum].
/// - *Forwarding.* [Forwarding] brings writes to the leader, from a [ForwardClient] to the
///   [ForwardServer], and through the [LargeReplyGate] if the reply may be large. If the leader
///   dies, [ForwardOutcomes] finds in the [SlipCache] which of them were done.
/// - *Membership and leadership transfer.* A [Reform] must pass the [MembershipChecks], for which a
///   [WritePause] lets followers catch up. A [MembershipEntry] begins each term and records each
///   change. [GracefulShutdown] steps down before a planned stop. The [EarlyElection] replaces a
///   dead leader, the [StallElection] a stuck one, and the [SlowDiskCheck] a slow one.
/// - *Copied directories.* The [RollbackDetector] notices a member that has lost entries, the
///   [DivergenceCheck] such a leader, and the [DuplicateIdResolver] two processes with one id.
/// - *Damage.* [Repairs] gets good copies from other nodes, and a [SnapshotCheck] finds bad ones.
///
/// **Files.** `NODE`, and the data directory `store-N` that it names; see `docs/formats/node.md`.
///
/// **Threads.** A node runs the `store-journal` thread of its store, and does everything there.
///
/// **Invariants.**
/// - RA1. An acknowledged change is durable on a majority of the voters, and every later leader has
///   it. A change that was refused as not done never happens.
/// - RA2. A read at any node sees everything that was acknowledged or read before it.
/// - RA3. Nodes that have applied the same index hold the same store.
/// - RA4. A node votes once in a term, and its term never goes back, whatever crashes.
/// - RA5. A node is its id. An empty directory is a new node, which has no vote until it gets one.
/// - RA6. A snapshot replaces a store atomically, and loses no committed entry.
/// - RA7. A watch that resumes at another node misses nothing and repeats nothing.
/// - RA8. Whichever nodes have led, no lease ends early, and a new leader shows no overdue key.
/// - RA9. While a majority of the voters reach each other and have disk space, the store works.
///   Every call is answered, and a change within 15 seconds of its last progress.
/// - RA10. A change is made at most once, and after the earlier ones of its caller that were
///   acknowledged, at whichever node it was asked for. A leadership transfer fails none, and the
///   leader's death none of the transactions of another node, as far as their slips are known.
/// - RA11. A node answers a read without ReadIndex only if it is as fresh as the reader wants. Its
///   age counts by its monotonic clock, from when its last completed ReadIndex was asked for.
/// - RA12. A front never gets a vote, and never makes the leader keep more of its journal.
/// - RA13. A member that a leader has shown to lack an entry which it had confirmed takes no part
///   in elections until it has fetched a snapshot, whatever crashes.
/// - RA14. No process is accepted as a node while another one answers at that node's address.
/// - RA15. No repair and no snapshot discards the last good copy of anything.
/// - RA16. A node whose log is whole votes and confirms entries while it is repaired.
/// - RA17. A node that damage may have cost entries elects nobody who lacks them.
/// - RA18. A node reports the damage that it has found until it is gone, also after a restart.
/// - RA19. A write with a `WriteId` is applied only in its term, and never once it was called void.
/// - RA20. A node that has seen a leader lack its applied entries keeps them, and stands aside.
/// - RA21. A node does only what its [RepairState] allows.
/// - RA22. A node confirms only entries that it has received whole, also in a snapshot.
@NullMarked
package dev.longboat.raft;

import org.jspecify.annotations.NullMarked;

/// Quorum: a store replicated by Raft inside the processes of an application, without any server.
///
/// **Nouns.** A [Quorum] is the part of one process. It gives the store, distributed [Lock]s, which
/// also serve for leader election, and [Subscription]s. Both outlast a change of Raft's leader, and
/// the replacement of the store by a snapshot.
///
/// **Files.** Those of a member of the module `peers`, in the directory that it is given.
///
/// **Threads.** The [QuorumDriver] has a thread `quorum-lock` for each lock that is held, and a
/// thread `quorum-watch` for each subscription.
///
/// **Invariants.**
/// - QU1. A lock stops saying that it is held before anybody else can take it, unless the monotonic
///   clock of its process stands still. Its condition holds only while nobody else has taken it.
///   If its key is deleted, the condition fails at once, and the lock is lost at its next renewal.
/// - QU2. A subscription reports every change in order, or ends with the reason. It repeats only a
///   call of its listener that an outage has failed, and that has certainly written nothing.
@NullMarked
package dev.longboat.quorum;

import org.jspecify.annotations.NullMarked;

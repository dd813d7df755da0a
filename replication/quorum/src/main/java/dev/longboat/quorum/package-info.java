/// Quorum: a store replicated by Raft inside the processes of an application, without any server.
///
/// **Nouns.** A [Quorum] is the part of one process. It has all calls for data, locks, which also
/// serve for leader election, and [Subscription]s. These outlast a change of Raft's leader, and the
/// exchange of the store for a snapshot: [MemberStores] moves a call on to the next store, and so
/// do a [MemberCursor], a [MemberValue] and a [MemberWatch].
///
/// **Files.** Those of a member of the module `peers`, in the directory that it is given.
///
/// **Threads.** The [QuorumDriver] has a thread `quorum-watch` for each subscription.
///
/// **Invariants.**
/// - QU1. A lock stops saying that it is held before anybody else can take it, unless the monotonic
///   clock of its process stands still. Its condition holds only while nobody else has taken it.
///   If its key is deleted, the condition fails at once, and the lock is lost when its member
///   hears.
/// - QU2. A subscription reports every change in order, or ends with the reason. It repeats only a
///   call of its listener that an outage has failed, and that has certainly written nothing.
/// - QU3. The quorum and all its stores give a thread one transaction.
@NullMarked
package dev.longboat.quorum;

import org.jspecify.annotations.NullMarked;

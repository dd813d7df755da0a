/// The native API: `longboat.v1` over gRPC.
///
/// **Nouns.** [LongboatService] is the main service; [AdminService], [AccessService],
/// [ClusterService] and [SitesService] stand beside it. Each gets the `CallResources` of the module
/// `calls`, and is made of the methods of `dev.longboat.grpc.method`.
///
/// `Membership`, `Failure` and `RefusedException` have this package's name, but are in `calls`.
///
/// **Files.** None. The wire is described in `longboat.proto`, with examples in `docs/api.md`.
///
/// **Threads.** None of its own. Handlers run on Netty's event loops and never block. Reads from
/// memory are answered there, writes are queued with the store and answered on its threads, and
/// work that may touch the disk runs on the `ReaderPool`. All of them note what they do in the
/// `Pulse` and in `SlowCalls`, which have no thread either. At a node of a cluster, a read first
/// passes a barrier, for which no thread waits. So it sees every write that was answered before it.
///
/// **Invariants.**
/// - G1. A write is answered as done only after its commit is durable.
/// - G2. Two writes of one session commit in the order in which they were sent.
/// - G3. The memory that a caller can make the server hold is bounded. Every byte is counted in the
///   budget of its connection, which leaves room for others, and a stream does not read ahead for
///   a caller that does not read. A watch that waits holds nothing but itself.
/// - G4. Every failure carries a reason, and the failure of a write says whether the write may have
///   been applied.
/// - G5. A call gives back its snapshot, its upload and its bytes, however it ends.
/// - G6. A message that cannot be read ends only its own call, never the connection.
/// - G7. A committed write is reported as done, whatever is full and whatever fails afterwards.
/// - G8. A caller that leaves a request unfinished or an answer unread is eventually cut off. A
///   caller that has nothing to send or read is not, unless its answer keeps room that the store
///   needs.
/// - G9. Each call works with the store as its caller may use it. A call that lasts ends soon after
///   its caller has lost the rights with which it began, or its node has ceased to admit callers.
/// - G10. Only Get, GetStream and Range leave the barrier out, and only if the caller allows that
///   by the `FreshnessHeader` and the node is fresh enough.
/// - G11. A request of a multiplexed session is authorized, timed and given up like a unary call,
///   and gets exactly one answer.
@NullMarked
package dev.longboat.grpc.server;

import org.jspecify.annotations.NullMarked;

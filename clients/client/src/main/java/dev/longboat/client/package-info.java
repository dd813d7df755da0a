/// The Java client: blocking calls, the same calls with futures, streams and sessions.
///
/// **Nouns.** A [LongboatClient] is the `TypedStore` of one server or of the nodes of a cluster,
/// and an [AsyncLongboatClient] returns futures. A [Session] keeps many operations in flight.
/// [AccessCalls] manage users, roles and tokens, [SurveyCalls] look at many keys at once,
/// [MonitorCalls] report what the server does, [ClusterCalls] manage the nodes, and [SiteCalls]
/// distant sites. [TlsSettings] say which servers the client trusts, and [Spreading] whether reads
/// go to all nodes. A call that fails at the server throws a [LongboatException].
///
/// **Files.** A network thread reads the caller's certificates for each new connection.
///
/// **Threads.** A blocking call needs no threads except the caller's and those of the network.
/// Futures are completed on a network thread, so actions that depend on them must not block it.
/// A multiplexed call that misses its deadline is ended by the one thread of the [AlarmDriver].
/// A stream that is ended early gets a virtual thread for a moment, which discards its answers.
/// Each kept lease has a thread of its own, and so has a client of several nodes: the monitor,
/// which asks them how they are. Only classes named `…Driver` read a clock, pause between attempts
/// or draw random numbers.
///
/// **Invariants.**
/// - K1. A write is sent again only if it certainly changed nothing. Only the lease of a
///   `KeptLease` may be granted or revoked twice, which does no harm.
/// - K2. A write that may have been applied, but was not answered, fails as
///   [LongboatException.OutcomeUnknown].
/// - K3. A range that is resumed after a broken connection continues at the revision at which it
///   began, and returns each pair once.
/// - K4. A streamed value needs memory only for the flow-control window, however long the value is.
/// - K5. A session has no more in flight than its options allow. The exceptions are a single
///   operation that is larger than the limit, and operations that K9 lets in.
/// - K6. No public signature names a type of gRPC or protobuf.
/// - K7. A watch from now on has its revision when it is returned. After a broken connection it
///   continues after the last whole revision that it received.
/// - K8. A kept lease ends for its holder before it ends for the server, whatever happens to its
///   renewals.
/// - K9. The client never waits on the thread that delivers answers.
/// - K10. A token goes with every call, and appears in no text that the client makes.
/// - K11. With TLS, nothing is sent to a server whose certificate the trusted authorities have
///   not signed for its name. Such a failure says what to do, and no call is sent again after it.
/// - K12. With several endpoints, a call that needs a leader goes only to a node that has not said
///   that it is not ready. While there is none, it waits in the client and changes nothing.
/// - K13. A session sends no write again after a later one that may have taken effect.
/// - K14. A read allows a node to lag only as far as its caller has said. For the client's own
///   writes, that is up to the highest revision which an earlier answer has named.
/// - K15. A read that is spread to a node which fails it or is slow is sent once more, to the node
///   that gets all other calls. That uses none of its attempts.
/// - K16. An address that the client was not given gets only reads, and only after the server there
///   has shown the id that the cluster has named for it.
/// - K17. A call that the [Multiplexer] sends over a shared session ends as a unary call would. It
///   leaves the session for a call of its own only if it has certainly had no effect.
/// - K18. In a cluster, a put, delete or transaction whose answer is lost gets that answer from
///   another node, or is sent again once a node has said that it will never be applied.
/// - K19. A call waits for a connection that is being made, up to its deadline. After a failed one,
///   calls force a new attempt, but at most one in a short interval for each channel.
/// - K20. Inside a transaction, a call that writes keys or reads the newest ones is part of it, or
///   is refused before anything is sent.
@NullMarked
package dev.longboat.client;

import org.jspecify.annotations.NullMarked;

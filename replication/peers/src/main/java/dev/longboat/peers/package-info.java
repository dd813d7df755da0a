/// Peers: the transport between the nodes of a cluster, and how they find and admit each other.
///
/// **Nouns.** A [Member] is a Raft node with a name and an [Address].
/// - *Bootstrap and join.* Its [Entrance] is a [Plan] or a [Ticket], which [MemberStartup] checks
///   against the [MemberDirectory]. The [PeerListener] takes its address. [ClusterJoin] then gets
///   it a cluster, as [ClusterBootstrap] decides or as the [TicketIssuer] of another node allows. A
///   node with the [ClusterSecret] needs no ticket: it makes a [SecretHandshake]. A founder with
///   a [SeedSource] first copies that, by [Seeding].
/// - *Transport.* The [PeerTransport] makes [PeerConnection]s, which carry [Frame]s, with [PeerTls]
///   or without. A [PeerDialer] keeps one [OutboundConnection] to each node, and those that answer
///   are the [ConnectedPeers]. What an [InboundConnection] brings goes to the [Dispatcher]. Each of
///   the [PreAuthConnections] has a [PreAuthLimit].
/// - *Discovery.* Nodes say hello twice a second. From each [PeerHello], the [Handshaker] updates
///   the [KnownPeers] in the [AddressBook]: their [Contact]s, and the [CommittedMembers].
/// - *Membership.* Every member runs its [MemberTasks]. At the leader, [LeaderTasks] does what the
///   [AdmissionPolicy], the [DiskSpaceCheck] and the [ClockSkewCheck] find due, and
///   [MembershipAdmin] what operators ask for. The [DuplicateGuard] rejects a second process with
///   the id of a node, and [DuplicateShutdown] stops that process.
/// - *Health.* [NodeHealth] and [ClusterHealth] report the state, and the [StatusLog] logs changes.
/// - *Damage.* [DamageRules] say what a damaged node may do. A [ReplicaCheck] compares the stores:
///   each [ReplicaHasher] hashes one, the [HashTally] judges, and a [DifferenceFile] remembers.
///   [StartupRepair] makes up for a lost `NODE` or `PEERS`.
/// - *Rotation.* A [RotationRound] has the [CaKeeper] of each member replace its [ClusterCa].
///
/// **Files.** `PEERS`, `PEERS.lock`, `DUPLICATE`, `DIFFERS` and the certificate authority (CA) in
/// `tls`, in the node's directory. They are described in `docs/formats/node.md`, with the frames.
///
/// **Threads.** `peers-strangers` serves connections until their hello is accepted, and
/// `peers-loop` all others. Neither blocks. The threads `peers-N` may wait: one runs the member's
/// and the leader's tasks, one runs each dialer, and the others answer requests.
///
/// **Invariants.**
/// - PE1. A cluster is founded only by the first node of the plan. Unless it hands out tickets,
///   all others must have said that they have none. None of them may hear of a node that may
///   have a cluster.
/// - PE2. A node that was removed never becomes a member again, unless it is a front. No node
///   replaces a member that answers, and a front replaces only fronts.
/// - PE3. Messages are taken only from nodes whose hello was accepted, and only in their own name.
///   With TLS, that needs a node's certificate for that name from the cluster's CA, or the secret.
/// - PE4. A ticket admits one node, before it expires. Its secret is kept nowhere. With TLS, a
///   front needs one too, or the secret.
/// - PE5. The memory for unauthenticated clients and for nodes that do not read is bounded.
/// - PE6. No unauthenticated client is served by the thread that carries Raft's messages.
/// - PE7. A node has moved only if its former address is silent, whatever a third node reports.
///   A second process with its id is rejected, and its directory does not start again.
/// - PE8. The secret is never sent, and a proof of it is good for one side of one connection. A
///   node tells nothing to, and takes nothing from, a side that has not proved it.
/// - PE9. Replicas with the same entries are never said to differ. A difference outlives restarts.
/// - PE10. During a rotation the new key goes only to a side that has proved a new secret.
/// - PE11. Members are at most one stage of a rotation apart, wherever one is killed.
@NullMarked
package dev.longboat.peers;

import org.jspecify.annotations.NullMarked;

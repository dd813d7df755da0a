/// The rig: starts and ends servers, ours and others', and talks to each of them in one way.
///
/// **Nouns.** A [ServerProcess] is a server in a process of its own: an `lbserver` that runs with
/// [ServerSettings], or a [Peer]. It is a [Target], and so is a store that runs in our own process.
/// A [Connection] is one client's connection to any of them. It makes a [Change], gets an [Answer],
/// and reads what is [Held]. There is one class for each protocol: [LongboatConnection],
/// [EtcdConnection], [RedisConnection], those of the classic systems behind each [Door], and
/// [StoreConnection] for a store without a server. A [Child] is any process that we start, and a
/// [Tool] is a program that we wait for. A [Network] has machines of its own, which a program in
/// [Isolation] can join. A [Cluster] of three [Node]s is a target too, and so is an [EtcdCluster].
/// A [Fleet] is a [Mosquitto] with [SiteServer]s around it. A [Relay] is a line that can be cut.
///
/// **Files.** Everything that is measured or tried lies in a [Scratch] directory. It is created
/// below the directory that `-Dlongboat.bench.directory` names, or else below the system's
/// temporary one.
///
/// **Threads.** A relay has one, and two for each connection.
///
/// **Invariants.**
/// - R1. A process that we started ends with us at the latest.
@NullMarked
package dev.longboat.rig;

import org.jspecify.annotations.NullMarked;

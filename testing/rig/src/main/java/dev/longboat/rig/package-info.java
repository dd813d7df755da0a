/// The rig: starts and ends servers, ours and others', and talks to each of them in one way.
///
/// **Nouns.** A [Child] is any process that we start, and a [Tool] is a program that we wait for. A
/// [ServerProcess] is a single server: an `lbserver` that runs with [ServerSettings], or a [Peer].
/// A [Cluster] has three [Node]s, and a [Fleet] has sites around a [Mosquitto]. A server and a
/// cluster are each a [Target], and so is a store that runs in our own process.
///
/// A [Connection] is one client's connection to any target. It makes a [Change], gets an [Answer],
/// and reads what is [Held]. There is one class for each protocol, and a [Door] chooses among ours.
///
/// A store lies on a [Volume]: a directory, or a [LoopDisk] that can lose its power. A [FileDamage]
/// harms its files. A [Relay] is a line that can be cut, a [FaultyProxy] mishandles writes, and a
/// [Network] has machines of its own, which a program in [Isolation] can join.
///
/// **Files.** Everything that is measured or tried lies in a [Scratch] directory.
///
/// **Threads.** A relay has one, and two for each connection.
///
/// **Invariants.**
/// - R1. A process that we started ends with us at the latest.
@NullMarked
package dev.longboat.rig;

import org.jspecify.annotations.NullMarked;

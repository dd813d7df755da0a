/// The fault tests: they test on the real programs what we claim about survival.
///
/// **Nouns.** [Labs] has a command for each fault test, or *lab*. The packages have no cycle among
/// them:
///
/// - `demo`: the demonstrations, and `lbbench check`.
/// - `crash`: one server is killed, loses power, or runs out of disk space or memory.
/// - `cluster`: faults in a cluster, and a check of linearizability.
/// - `damage`: damaged files in a cluster, and a check that no version is lost.
/// - `sites`: faults between sites, and a check that they converge.
/// - `hostile`: honest and hostile clients share a server.
/// - `run`: the options, subjects and results of any lab.
/// - `volumes`: directories and small disks for the store under test.
/// - `checking`: the model against which clients compare replies.
///
/// **Files.** Scratch data, removed at the end. A store in which something is wrong is kept.
///
/// **Threads.** One for each client of a load, or for each call to a cluster. One for each
/// kind of fault between sites.
///
/// **Invariants.**
/// - F1. A write is in the ledger before it is sent, and is marked as acknowledged only after the
///   server has said so. A state that a reader finds and the ledger does not allow is the server's
///   fault.
/// - F2. A value proves by itself its key, the write that made it, and its bytes. A value too short
///   for that is still determined by its key and its write.
/// - F3. A fault test that could not do harm is reported as not run, never as passed.
/// - F4. The latencies include calls that were never answered.
/// - F5. A cluster passes only if the history of every key has been decided, and is linearizable.
/// - F6. Sites pass only if they are equal, each has every acknowledged put as a version or as a
///   rival in a conflict, and none shows a version whose delete was acknowledged.
@NullMarked
package dev.longboat.labs;

import org.jspecify.annotations.NullMarked;

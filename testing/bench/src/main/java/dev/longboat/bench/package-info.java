/// The bench: it shows, tests and measures on the real programs what we claim.
///
/// **Nouns.** [LbBench] is the program. A *lab* is a fault test, which the [LabCommand] runs; the
/// labs lie in `crash`, `cluster`, `sites` and `hostile`. They and the demonstrations in `demo`
/// compare every reply with the model in `checking`.
///
/// A [Plan] lists experiments that run together, and the [ReportCommand] shows the figures that
/// they kept. The experiments stand on the packages `load`, `systems` and `results`.
///
/// **Files.** Scratch data, removed at the end. A store in which something is wrong is kept.
/// Figures go below `target/bench` or to the directory that `--out` names; those worth keeping go
/// to `testing/bench/results`.
///
/// **Threads.** One for each client of a load, or for each call to a cluster. One for each kind of
/// fault between sites.
///
/// **Invariants.**
/// - B1. Every pair is a function of its number, so that every answer can be checked.
/// - B2. In an open loop, an operation's latency counts from when it was due, whatever held up the
///   operations before it.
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
package dev.longboat.bench;

import org.jspecify.annotations.NullMarked;

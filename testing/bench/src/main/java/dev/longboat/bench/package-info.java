/// The bench: it measures what we claim about speed, and compares it with the peers.
///
/// **Nouns.** [LbBench] is the program, which also has the commands of the laboratories. A [Plan]
/// lists experiments that run together, and the [ReportCommand] shows the figures that they kept.
///
/// The experiments stand on the packages `load`, `systems` and `results`. They lie in `compare`,
/// `batches`, `etcd`, `kubernetes`, `cluster` and `growth`; `micro` has those for JMH.
///
/// **Files.** Scratch data, removed at the end. Figures go below `target/bench` or to the directory
/// that `--out` names; those worth keeping go to `testing/bench/results`.
///
/// **Threads.** One for each client of a load.
///
/// **Invariants.**
/// - B1. Every pair is a function of its number, so that every answer can be checked.
/// - B2. In an open loop, an operation's latency counts from when it was due, whatever held up the
///   operations before it.
/// - B3. Systems are compared with the same number of operations under way.
@NullMarked
package dev.longboat.bench;

import org.jspecify.annotations.NullMarked;

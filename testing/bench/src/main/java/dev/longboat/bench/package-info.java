/// The bench: it measures what we claim about speed, and compares it with the peers.
///
/// **Nouns.** [LbBench] is the program, which also has the commands of the laboratories. An
/// [Experiment] runs a [Workload] on every system that takes part. Each [Contestant] is a
/// [Product], ours or a peer, used through one of its doors. [StoresUnderTest] starts them, loads
/// them with the pairs of one [Dataset], and lets [Clients] work on them in turn, slice by slice. A
/// slice is a [ClientRun]. Its results are [Measured], with the [Usage] of the processes. A
/// [Library] runs in our own process, and a [SecureServer] has TLS and users.
///
/// [Results] keeps the figures, with a [Sheet] of [Rows] for each kind. From these, the
/// [ReportCommand] can make everything again that is shown: [Tables] with the [Goals] among them,
/// [Charts], and the [Paper]. The experiments are [LatencyExperiment], [RestartExperiment],
/// [ScaleExperiment], [EngineExperiment], [OverwriteExperiment], [PrefixExperiment],
/// [SyncExperiment], [MemoryExperiment], [RejoinExperiment], [FrontsExperiment],
/// [CatchUpExperiment], [SiteCostExperiment], [ClusterExperiment], [AgedExperiment] and
/// [GrowthExperiment]. A [Plan] lists those that run together. [JournalBench] and [TableBench]
/// measure the most frequent calls with JMH.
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

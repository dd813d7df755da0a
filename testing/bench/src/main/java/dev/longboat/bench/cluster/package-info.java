/// The cluster: faults under load, and what clients notice of them.
///
/// In a [ClusterLab], a [ClusterNemesis] injects faults into three nodes on a [Rack] under a
/// [ClusterLoad]. A [HistoryChecker] compares the [CallHistory] with the [VersionLog] of the nodes.
/// In a [DamageLab], each [DamageRound] harms a file of a node under a [VersionLoad]. The
/// [FailoverExperiment] takes the leader away, beside a [WriteProbe].
@NullMarked
package dev.longboat.bench.cluster;

import org.jspecify.annotations.NullMarked;

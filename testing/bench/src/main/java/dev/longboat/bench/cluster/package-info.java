/// The cluster: what clients notice when the leader fails.
///
/// The [FailoverExperiment] takes the leader of a [FailoverCluster] away, beside a [WriteProbe].
@NullMarked
package dev.longboat.bench.cluster;

import org.jspecify.annotations.NullMarked;

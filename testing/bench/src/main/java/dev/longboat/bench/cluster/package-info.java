/// The cluster: what clients notice when nodes come and go.
///
/// The [FailoverExperiment] takes the leader away, the [RejoinExperiment] wipes a follower, and the
/// [FrontsExperiment] adds front servers.
@NullMarked
package dev.longboat.bench.cluster;

import org.jspecify.annotations.NullMarked;

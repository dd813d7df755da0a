/// The load of Kubernetes: writes that keep coming, a watch, and a list of all Pods.
///
/// The [KubernetesExperiment] fills a server with a [History] of objects of each [Kind]. In every
/// scene, its [Traffic] then consists of [SteadyWrites], a [CheckedWatch] and perhaps a [PodList].
@NullMarked
package dev.longboat.bench.kubernetes;

import org.jspecify.annotations.NullMarked;

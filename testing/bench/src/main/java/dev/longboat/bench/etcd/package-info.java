/// The etcd API: experiments with the calls of its clients, beside etcd.
///
/// Each is an [EtcdExperiment], and calls through an [EtcdClient]. The [AgedExperiment] writes the
/// history of an [AgedScene], and then repeats an [AgedJob]. The [KubernetesExperiment] fills a
/// server with a [History] of objects of each [Kind], and then has [SteadyWrites], a [CheckedWatch]
/// and a [PodList]. The [QuietExperiment] makes few calls.
@NullMarked
package dev.longboat.bench.etcd;

import org.jspecify.annotations.NullMarked;

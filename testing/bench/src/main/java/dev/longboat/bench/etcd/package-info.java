/// The etcd API: experiments with the calls of its clients.
///
/// An [EtcdKvClient] writes the history of an [AgedScene], and then repeats an [AgedJob] or a
/// [QuietJob]. The [EtcdApiExperiment] uses the benchmark of etcd instead.
@NullMarked
package dev.longboat.bench.etcd;

import org.jspecify.annotations.NullMarked;

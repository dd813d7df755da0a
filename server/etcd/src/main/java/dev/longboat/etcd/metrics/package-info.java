/// The metrics with etcd's names: [EtcdMetrics] gathers them into an [Exposition].
@NullMarked
package dev.longboat.etcd.metrics;

import org.jspecify.annotations.NullMarked;

/// The everyday calls: each feature for data through each interface that has it, beside a peer
/// (`lbbench calls`).
///
/// The [CallsExperiment] times every [Job] through every [Api] in a [Slice]. An interface has one
/// class that implements [Calls]. [Commands] times whole runs of `lbclient`.
@NullMarked
package dev.longboat.bench.calls;

import org.jspecify.annotations.NullMarked;

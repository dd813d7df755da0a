/// Crash tests: one server is killed, loses power, or runs out of disk space or memory.
///
/// In a [CrashLab], each round starts a server, lets a [WorkerPool] check everything that earlier
/// rounds left, loads the server, and injects a [Fault]: [PowerCut], [FailingDisk],
/// [MemoryPressure], or a kill. A [FullDisk] is filled, and emptied by a [Removal]. [Interrupts]
/// are made in a store in this process. A [BadDisk] fails on command.
@NullMarked
package dev.longboat.bench.crash;

import org.jspecify.annotations.NullMarked;

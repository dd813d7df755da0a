package dev.longboat.raft;

import dev.longboat.disk.Disk;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.core.ReplicaHost;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.shared.StorePorts;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/// What all parts of a node work with, and what outlasts an exchange of its store. Confined to the
/// store-journal thread, and before that to the thread that opens the node.
///
/// @param differs whether a comparison has shown that the data differs from the majority's
record NodeContext(
        MessageSender sender,
        NodeOptions options,
        NodeDirectory directory,
        NodeRunner runner,
        ReplicaHost host,
        SnapshotBackoff snapshotBackoff,
        RepairHistory history,
        AtomicBoolean differs) {
    /// Runs long reads of files on another thread.
    Executor apart() {
        return runner::runApart;
    }

    Replica open(Disk disk, StoreOptions storeOptions) {
        NodePorts ports = sender.ports();
        return Replica.open(
                new StorePorts(disk, ports.clock(), ports.randomness(), runner.hasThreads()), storeOptions, host);
    }

    /// Opens a store beside the node's own, which has the ballast.
    Replica openBeside(Disk disk) {
        return open(disk, options.store().toBuilder().ballastBytes(0).build());
    }
}

package dev.longboat.raft;

import dev.longboat.disk.Disk;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.core.ReplicaHost;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimRandomness;
import java.util.concurrent.CompletableFuture;

/// Runs a replica that is only opened to be looked at. Immutable.
final class IdleHost implements ReplicaHost {
    private IdleHost() {}

    static StorePorts ports(Disk disk) {
        return new StorePorts(disk, new SimClock(), new SimRandomness(1), false);
    }

    /// Opens the store in a directory of a disk that no node uses.
    static Replica open(Disk disk, String directory, StoreOptions options) {
        return Replica.open(ports(new Subtree(disk, directory)), options, new IdleHost());
    }

    @Override
    public void wake() {}

    @Override
    public CompletableFuture<?> barrier() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void heartbeat() {}

    @Override
    public boolean isRunningHere() {
        return false;
    }

    @Override
    public void runApart(Runnable work) {
        work.run();
    }

    @Override
    public void await(CompletableFuture<?> future) {}
}

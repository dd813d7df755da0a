package dev.longboat.raft;

import dev.longboat.api.StoreException;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.core.ReplicaHost;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.repair.StoppedStore;
import dev.longboat.engine.internal.shared.StorePorts;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// Opens the stores of a node: its own, a snapshot, or a stand-in. Confined to the store-journal
/// thread, and before that to the thread that opens the node.
final class ReplicaOpener {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    private final MessageSender sender;
    private final NodeOptions options;
    private final NodeDirectory directory;
    private final SnapshotBackoff snapshotBackoff;
    private final ReplicaHost host;
    private final NodeRunner runner;
    private final RepairContext repairContext;

    ReplicaOpener(
            MessageSender sender,
            NodeOptions options,
            NodeDirectory directory,
            SnapshotBackoff snapshotBackoff,
            ReplicaHost host,
            NodeRunner runner) {
        this.sender = sender;
        this.options = options;
        this.directory = directory;
        this.snapshotBackoff = snapshotBackoff;
        this.host = host;
        this.runner = runner;
        this.repairContext = new RepairContext(
                new RepairHistory(sender.ports().disk(), sender.ports().clock()),
                new AtomicBoolean(),
                runner::runApart,
                disk -> openReplica(disk, withoutBallast()));
    }

    RepairContext repairContext() {
        return repairContext;
    }

    /// @param mayStandIn whether a stand-in is opened if the store is too damaged
    RaftReplica openOwnStore(boolean mayStandIn) throws IOException {
        RaftReplica own;
        try {
            directory.checkStoreIsThere();
            own = openRaftReplica(directory.store());
        } catch (DamagedFileException | StoreException e) {
            if (!mayStandIn
                    || (e instanceof StoreException failure
                            && !new StoppedStore(directory.store()).hasFailedForDamage(failure))) {
                throw e;
            }
            return openStandIn(String.valueOf(e.getMessage()));
        }
        if (own.last().term() <= directory.file().term()) {
            return own;
        }
        own.close(); // Under a new id, the node has not heard of the terms in its log.
        directory.promise(own.last().term(), Optional.empty());
        return openOwnStore(mayStandIn);
    }

    private RaftReplica openStandIn(String failure) throws IOException {
        mark("the store cannot be opened: " + failure);
        Disk empty = directory.beginStandIn(sender.cluster(), sender.ports().clock());
        String cause = failure.split(";|: bring ", 2)[0]; // The advice is for a single server.
        return openRaftReplica(openReplica(empty, withoutBallast()), Optional.of(cause));
    }

    /// Records and logs that damage may have cost the node entries.
    void mark(String reason) throws IOException {
        directory.mark();
        LOGGER.log(
                System.Logger.Level.ERROR,
                reason + ". This node may lack entries that it has confirmed, and does not vote"
                        + " until it has fetched an intact store");
    }

    /// Returns the options for a store that is only open beside the node's own, which has the
    /// ballast.
    private StoreOptions withoutBallast() {
        return options.store().toBuilder().ballastBytes(0).build();
    }

    private Replica openReplica(Disk disk, StoreOptions storeOptions) {
        StorePorts ports =
                new StorePorts(disk, sender.ports().clock(), sender.ports().randomness(), runner.hasThreads());
        return Replica.open(ports, storeOptions, host);
    }

    RaftReplica openRaftReplica(Disk disk) {
        return openRaftReplica(openReplica(disk, options.store()), Optional.empty());
    }

    private RaftReplica openRaftReplica(Replica replica, Optional<String> openFailure) {
        try {
            return new RaftReplica(sender, replica, directory, snapshotBackoff, options, repairContext, openFailure);
        } catch (RuntimeException e) {
            replica.close();
            throw e;
        }
    }
}

package dev.longboat.raft;

import dev.longboat.api.StoreException;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.repair.StoppedStore;
import java.io.IOException;
import java.util.Optional;

/// Opens the stores of a node: its own, a snapshot, or a stand-in. Confined to the store-journal
/// thread, and before that to the thread that opens the node.
final class ReplicaOpener {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    private final NodeContext context;
    private final NodeDirectory directory;

    ReplicaOpener(NodeContext context) {
        this.context = context;
        this.directory = context.directory();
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
        MessageSender sender = context.sender();
        Disk empty = directory.beginStandIn(sender.cluster(), sender.ports().clock());
        String cause = failure.split(";|: bring ", 2)[0]; // The advice is for a single server.
        return openRaftReplica(context.openBeside(empty), Optional.of(cause));
    }

    /// Records and logs that damage may have cost the node entries.
    void mark(String reason) throws IOException {
        directory.mark();
        LOGGER.log(
                System.Logger.Level.ERROR,
                reason + ". This node may lack entries that it has confirmed, and does not vote"
                        + " until it has fetched an intact store");
    }

    RaftReplica openRaftReplica(Disk disk) {
        return openRaftReplica(context.open(disk, context.options().store()), Optional.empty());
    }

    private RaftReplica openRaftReplica(Replica replica, Optional<String> openFailure) {
        try {
            return new RaftReplica(context, replica, openFailure);
        } catch (RuntimeException e) {
            replica.close();
            throw e;
        }
    }
}

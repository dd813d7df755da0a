package dev.longboat.raft;

import dev.longboat.disk.Disk;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.engine.Recovered;
import dev.longboat.engine.StoreSeed;
import dev.longboat.engine.internal.shared.StorePorts;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/// Lets a new node found a cluster that has data from the start. Confined to the thread that opens
/// the node.
///
/// The *seed* waits in the node's directory, and becomes its store when the node is opened as the
/// only founder of a cluster. Other founders would be a majority that could elect a leader without
/// the data. So the other nodes are added afterwards, and fetch a snapshot.
@SuppressWarnings("exports") // Only the peers use it, and they know the inside of the engine.
public final class ClusterSeed {
    /// The term of the seed's last entry, in which no leader is elected.
    static final int TERM = 1;

    private ClusterSeed() {}

    /// Gives a node that has no cluster yet a seed, in place of any earlier one.
    ///
    /// @param source has a stopped store or a backup in its root, and is only read
    /// @param ports its disk is that of the node
    /// @throws IOException as for [StoreSeed#make]
    public static Recovered make(Disk source, StorePorts ports, Consumer<String> progress) throws IOException {
        try (NodeDirectory directory = NodeDirectory.open(ports.disk(), () -> NodeId.draw(ports.randomness()))) {
            if (directory.file().cluster().isPresent()) {
                throw new ForeignFormatException(ports.disk() + " belongs to a cluster already");
            }
            directory.discardSeed();
            Members alone = new Members(List.of(directory.file().node()), List.of());
            String note = new MembershipEntry(TERM, 0, alone).text();
            return StoreSeed.make(source, ports, NodeDirectory.SEED, note, progress);
        }
    }

    /// Deletes the seed that a node may have from an earlier start, at which it founded no cluster.
    ///
    /// @param ports its disk is that of the node
    public static void discard(StorePorts ports) throws IOException {
        try (NodeDirectory directory = NodeDirectory.open(ports.disk(), () -> NodeId.draw(ports.randomness()))) {
            directory.discardSeed();
        }
    }
}

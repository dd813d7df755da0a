package dev.longboat.peers;

import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.NodeLayout;
import dev.longboat.disk.Randomness;
import dev.longboat.raft.Cluster;
import dev.longboat.raft.Members;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeId;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Lets a member start although one of `NODE` and `PEERS` is damaged, unreadable or missing. Each
/// names the cluster, so the other can be made anew. Confined to the thread that opens the member.
final class StartupRepair {
    private static final System.Logger LOGGER = System.getLogger(StartupRepair.class.getName());

    private StartupRepair() {}

    /// Throws a failure to read a file again, unless it is the fault of its bytes or of the disk,
    /// and not of rights, limits or a later format.
    private static void requireDamage(IOException failure) throws IOException {
        if (failure instanceof ExhaustedException
                || failure instanceof AccessDeniedException
                || failure instanceof ForeignFormatException) {
            throw failure;
        }
    }

    /// Returns the known peers in a directory; empty if they are damaged or missing.
    static Optional<KnownPeers> soundPeers(Disk disk) throws IOException {
        try {
            return AddressBook.read(disk);
        } catch (IOException e) {
            requireDamage(e);
            return Optional.empty();
        }
    }

    /// Says what is wrong with `NODE` in a directory that must have it.
    static Optional<String> faultOfVote(Disk disk) throws IOException {
        if (!Node.isAt(disk)) {
            return disk.exists(PeersFile.NAME) ? Optional.of("it is missing") : Optional.empty();
        }
        try {
            var _ = Node.clusterAt(disk);
            return Optional.empty();
        } catch (IOException e) {
            requireDamage(e);
            return Optional.of(e instanceof DamagedFileException ? "its checksum is wrong" : FileErrors.describe(e));
        }
    }

    /// Gives a new id to a node that has lost its vote, so that it cannot vote twice. It then takes
    /// the place of the member of its name. `NODE` comes last, so after a crash all is done again.
    ///
    /// @throws DamagedFileException when no leader could admit the new id
    static void renewId(Disk disk, String fault, Randomness randomness) throws IOException {
        KnownPeers known = soundPeers(disk)
                .filter(peers -> peers.committed().isPresent() && !peers.isDismissed())
                .orElseThrow(() -> new DamagedFileException(
                        NodeLayout.NODE, 0, fault + ", and " + PeersFile.NAME + " names no cluster to rejoin"));
        Members members = known.members();
        Contact former = known.self();
        boolean wasVoter = members.voters().contains(former.id());
        if (wasVoter && members.voters().size() - 1 < members.majority()) {
            throw new DamagedFileException(
                    NodeLayout.NODE,
                    0,
                    fault + ", and without its vote there is no majority that could admit this node anew");
        }
        long drawn = randomness.nextLong() | 3;
        NodeId id = new NodeId(former.id().isFront() ? drawn - 1 : drawn);
        Contact self = new Contact(id, former.name(), former.address(), 1, former.staysLearner() && !wasVoter);
        KnownPeers renewed =
                known.with(self, known.plan()).counting(known.committed().orElseThrow(), List.of(former));
        AddressBook.open(disk, renewed).close();
        Node.renew(disk, known.cluster().orElseThrow(), id);
        LOGGER.log(
                System.Logger.Level.WARNING,
                NodeLayout.NODE + " cannot be used (" + fault + "), so " + self.name() + " rejoins under the new id "
                        + id);
    }

    /// Returns what a node knows whose `PEERS` is lost. Its store and the hellos tell it the rest.
    ///
    /// The edition of its contact must exceed the lost one, so it is taken from the clock. A node
    /// with a ticket may have been meant to stay a learner, and a voter loses nothing by saying so.
    static KnownPeers rebuiltPeers(KnownPeers fresh, Cluster cluster, Clock clock) {
        Contact self = fresh.self();
        int edition = Math.toIntExact(TimeUnit.MILLISECONDS.toMinutes(clock.wallMillis()));
        LOGGER.log(
                System.Logger.Level.WARNING,
                PeersFile.NAME + " is damaged or missing, and is rebuilt from what the other nodes say");
        Contact rebuilt = new Contact(
                self.id(), self.name(), self.address(), edition, fresh.plan().isEmpty());
        return fresh.with(rebuilt, fresh.plan()).counting(CommittedMembers.founding(cluster), List.of());
    }
}

package dev.longboat.raft;

import dev.longboat.disk.Ballast;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.Identity;
import dev.longboat.disk.NodeLayout;
import dev.longboat.disk.SealedText;
import dev.longboat.disk.Subtree;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// The directory of a node. Its [NodeFile] names the directory below it that holds the store. So
/// one rename exchanges the store for a snapshot, and the vote stays. Confined to the store-journal
/// thread, and before that to the thread that opens the node.
///
/// Lifetime: holds the lock of the directory until it is closed.
final class NodeDirectory implements Closeable {
    /// The directories within that of a store.
    static final List<String> FOLDERS = List.of("journal", "tables", "manifest");

    /// The directory with the store from which this node is about to found a cluster.
    static final String SEED = "seed";

    private static final String SEED_BEING_MADE = ".seed.making";

    /// Where a seed of an older format is upgraded.
    private static final String UPGRADING = ".upgrading";

    private static final Set<String> IN_AN_EMPTY_ONE =
            Set.of(DataDirectory.LOCK, SealedText.beingMade(NodeFile.NAME), DataDirectory.TLS);

    private static final long ELECTION_BYTES = 8L * Disk.BLOCK_BYTES;

    private final Disk disk;
    private final Closeable lock;
    private NodeFile file;

    private NodeDirectory(Disk disk, Closeable lock, NodeFile file) {
        this.disk = disk;
        this.lock = lock;
        this.file = file;
    }

    /// Opens the directory of a node, or makes a new node in an empty one. The file is written
    /// again, because the last run may have ended before its name was durable.
    static NodeDirectory open(Disk disk, Supplier<NodeId> newId) throws IOException {
        if (!disk.exists(NodeFile.NAME)
                && !disk.list("").stream()
                        .allMatch(name -> IN_AN_EMPTY_ONE.contains(name) || DataDirectory.isOfTheSystem(name))) {
            throw new ForeignFormatException(disk + " is neither empty nor the directory of a node");
        }
        Closeable lock = disk.lock(DataDirectory.LOCK);
        try {
            NodeFile file = disk.exists(NodeFile.NAME)
                    ? NodeFile.decode(SealedText.read(disk, NodeFile.NAME, NodeFile.BYTES_MAX))
                    : new NodeFile(newId.get(), Optional.empty(), 0, 0, Optional.empty());
            NodeDirectory directory = new NodeDirectory(disk, lock, file);
            directory.discardNext();
            directory.writeAgain();
            directory.remove(nameOf(file.store() - 1));
            return directory;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    NodeFile file() {
        return file;
    }

    /// Gives a new node its cluster and a store: its seed if it is the only founder and has one,
    /// and otherwise an empty store. An older node must still have both.
    void join(Cluster cluster, Clock clock) throws IOException {
        boolean isSeeded = disk.exists(SEED) && cluster.founders().equals(List.of(file.node()));
        if (isSeeded && file.cluster().orElse(cluster).equals(cluster)) {
            adoptSeed(cluster);
        } else if (file.cluster().isEmpty()) {
            discardSeed();
            beginNext(cluster, clock).syncDirectory("");
            write(new NodeFile(file.node(), Optional.of(cluster), 1, 0, Optional.empty()));
        } else if (!file.cluster().get().equals(cluster)) {
            throw new ForeignFormatException(
                    disk + " belongs to " + file.cluster().get() + ", not to " + cluster);
        } else if (!store().exists(DataDirectory.IDENTITY) || (file.term() > 0 && !store().exists("manifest"))) {
            throw new DamagedFileException(
                    nameOf(file.store()), 0, "the store is gone: empty the directory, and add it as a new node");
        }
    }

    /// The file comes first, because a start deletes a store that it does not name. After a crash
    /// in between, both steps are done again.
    private void adoptSeed(Cluster cluster) throws IOException {
        write(new NodeFile(file.node(), Optional.of(cluster), 1, ClusterSeed.TERM, Optional.empty()));
        disk.rename(SEED, nameOf(1));
        disk.syncDirectory("");
    }

    /// Deletes the seed, or what there is of it. This is durable on return.
    void discardSeed() throws IOException {
        if (disk.exists(SEED) || disk.exists(SEED_BEING_MADE)) {
            remove(SEED_BEING_MADE);
            remove(SEED);
            disk.syncDirectory("");
        }
    }

    /// The disk whose root is the directory of the store.
    Disk store() {
        return new Subtree(disk, nameOf(file.store()));
    }

    /// Whether there is room for a promise, and for the membership entry with which a leader begins
    /// its term.
    ///
    /// @param elections how many elections must fit
    boolean hasRoom(int elections) {
        try {
            return disk.usableBytes() >= elections * ELECTION_BYTES;
        } catch (IOException _) {
            return true; // The write will tell.
        }
    }

    /// Records a term and the vote in it. They are durable when this returns.
    void promise(int term, Optional<NodeId> vote) throws IOException {
        NodeFile next = new NodeFile(file.node(), file.cluster(), file.store(), term, vote, file.owed());
        if (!next.equals(file)) {
            write(next);
        }
    }

    /// Whether the node has lost entries that it had confirmed, and has not copied the store since.
    boolean isSetBack() {
        return file.owed().isPresent();
    }

    /// Records that the node is set back. It may also have forgotten its vote in this term, so the
    /// leader counts as having got it.
    ///
    /// @param owed the entry that a snapshot must reach
    void noteSetBack(EntryId owed, NodeId leader) throws IOException {
        Optional<NodeId> vote = file.vote().or(() -> Optional.of(leader));
        write(new NodeFile(file.node(), file.cluster(), file.store(), file.term(), vote, Optional.of(owed)));
    }

    /// Whether a log with this last entry has all that the node owes.
    boolean isRepaidBy(EntryId last) {
        return file.owed().filter(last::isBefore).isEmpty();
    }

    /// Makes the directory for the next store, with nothing in it but its identity.
    Disk beginNext(Cluster cluster, Clock clock) throws IOException {
        String name = nameOf(file.store() + 1);
        disk.createDirectory(name);
        disk.syncDirectory("");
        Disk next = new Subtree(disk, name);
        DataDirectory.settle(
                next, new Identity(cluster.id(), file.node().number(), Identity.FORMAT_VERSION, clock.wallMillis()));
        return next;
    }

    /// Deletes the next store, if there is one.
    void discardNext() throws IOException {
        remove(nameOf(file.store() + 1));
    }

    /// Goes on with the next store, which must be durable, and deletes the last one. A node that
    /// was set back may then vote again.
    void switchToNext() throws IOException {
        write(new NodeFile(file.node(), file.cluster(), file.store() + 1, file.term(), file.vote()));
        remove(nameOf(file.store() - 1));
    }

    private static String nameOf(int store) {
        return NodeLayout.storeName(store);
    }

    /// On a full disk this gives up the ballast, as the opening of the store would do next.
    private void writeAgain() throws IOException {
        try {
            write(file);
        } catch (DiskFullException full) {
            if (!new Ballast(store(), 0).release()) {
                throw full;
            }
            write(file);
        }
    }

    private void write(NodeFile next) throws IOException {
        SealedText.write(disk, NodeFile.NAME, next.encode());
        disk.syncDirectory("");
        file = next;
    }

    private void remove(String directory) throws IOException {
        if (!disk.exists(directory)) {
            return;
        }
        for (String name : disk.list(directory)) {
            if (FOLDERS.contains(name) || name.equals(UPGRADING)) {
                remove(directory + "/" + name);
            } else {
                disk.delete(directory + "/" + name);
            }
        }
        disk.delete(directory);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}

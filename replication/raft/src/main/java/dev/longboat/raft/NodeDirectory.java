package dev.longboat.raft;

import dev.longboat.disk.Ballast;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.Identity;
import dev.longboat.disk.NodeLayout;
import dev.longboat.disk.SealedText;
import dev.longboat.disk.Subtree;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

    /// The file whose presence says that the node has committed entries which a leader lacks.
    static final String DIVERGED = "DIVERGED";

    private static final String SEED_BEING_MADE = ".seed.making";

    /// The empty store on which a node runs while its own does not open.
    private static final String STAND_IN = "stand-in";

    /// Begins the names of the stores that snapshots have replaced.
    private static final String FORMER = "former-";

    private static final Pattern STORE = Pattern.compile("store-(\\d{1,9})");

    /// Where a seed of an older format is upgraded.
    private static final String UPGRADING = ".upgrading";

    private static final Set<String> IN_AN_EMPTY_ONE =
            Set.of(DataDirectory.LOCK, SealedText.beingMade(NodeFile.NAME), DataDirectory.TLS);

    private static final long ELECTION_BYTES = 8L * Disk.BLOCK_BYTES;

    private final Disk disk;
    private final Closeable lock;
    private final Set<String> formerStores = new TreeSet<>();

    /// Any thread may read it.
    private volatile NodeFile file;

    private volatile boolean hasDiverged;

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
                    ? NodeFile.read(disk)
                    : new NodeFile(newId.get(), Optional.empty(), 0, 0, Optional.empty());
            NodeDirectory directory = new NodeDirectory(disk, lock, file);
            directory.hasDiverged = disk.exists(DIVERGED);
            directory.discardNext();
            directory.writeAgain();
            disk.list("").stream().filter(name -> name.startsWith(FORMER)).forEach(directory.formerStores::add);
            directory.setAside(file.store() - 1);
            directory.discardStandIn();
            return directory;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /// Does what [Node#renew] says. Of two stores the older one is taken, because the other may be
    /// half a snapshot.
    static void renew(Disk disk, Cluster cluster, NodeId id) throws IOException {
        int store = disk.list("").stream()
                .map(STORE::matcher)
                .filter(Matcher::matches)
                .mapToInt(name -> Integer.parseInt(name.group(1)))
                .min()
                .orElse(1);
        NodeFile file = new NodeFile(id, Optional.of(cluster), store, 1, Optional.empty());
        try (NodeDirectory directory = new NodeDirectory(disk, disk.lock(DataDirectory.LOCK), file)) {
            directory.setAside(file.store() + 1);
            directory.writeAgain();
        }
    }

    NodeFile file() {
        return file;
    }

    /// Gives a new node its cluster and a store: its seed if it is the only founder and has one,
    /// and otherwise an empty store. An older node must have the same cluster.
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
        }
    }

    /// Makes sure that the opening will not take what is left of the store for a new one.
    void checkStoreIsThere() throws IOException {
        Disk store = store();
        if (!store.exists(DataDirectory.IDENTITY)
                || (file.term() > 0
                        && (!store.exists("manifest") || store.list("manifest").isEmpty()))) {
            throw new DamagedFileException(storeName(), 0, "the store is gone, or its IDENTITY or manifest");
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
        return below(storeName());
    }

    String storeName() {
        return nameOf(file.store());
    }

    /// The disk whose root is a directory of the node.
    Disk below(String name) {
        return new Subtree(disk, name);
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
        NodeFile next =
                new NodeFile(file.node(), file.cluster(), file.store(), term, vote, file.owed(), file.isMarked());
        if (!next.equals(file)) {
            write(next);
        }
    }

    /// Whether the node has or may have lost entries that it had confirmed, and has not copied the
    /// store since.
    boolean isSetBack() {
        return file.owed().isPresent() || file.isMarked();
    }

    /// Whether it is set back by damage, and does not know how far. Safe for concurrent use.
    boolean isMarked() {
        return file.isMarked();
    }

    /// Whether a leader has lacked entries that are applied here. Safe for concurrent use.
    boolean hasDiverged() {
        return hasDiverged;
    }

    /// Records that durably, because a leader that has moved on no longer shows it.
    void noteDiverged(EntryId applied) throws IOException {
        hasDiverged = true;
        String body = "Longboat divergence\nformat 1\napplied " + applied.term() + " " + applied.index() + "\n";
        SealedText.write(disk, DIVERGED, SealedText.of(body));
        disk.syncDirectory("");
    }

    /// Records that damage may have cost the node entries. This is durable on return.
    void mark() throws IOException {
        if (!file.isMarked()) {
            file = file.owing(file.owed(), true);
            writeAgain();
        }
    }

    /// Records how far a marked node is set back.
    ///
    /// @param owed the entry that a snapshot must reach; empty if the damage has cost nothing
    void unmark(Optional<EntryId> owed) throws IOException {
        write(file.owing(owed.filter(this::isRepaidBy).or(file::owed), false));
    }

    /// Writes the file anew if it is damaged, and returns whether it was.
    boolean tryMendFile() throws IOException {
        try {
            if (isFileWhole()) {
                return false;
            }
            write(file);
            return true;
        } catch (ExhaustedException _) {
            return false;
        }
    }

    private boolean isFileWhole() throws ExhaustedException {
        try {
            return Arrays.equals(SealedText.read(disk, NodeFile.NAME, NodeFile.BYTES_MAX), file.encode());
        } catch (ExhaustedException e) {
            throw e;
        } catch (IOException _) {
            return false;
        }
    }

    /// Records that the node is set back. It may also have forgotten its vote in this term, so the
    /// leader counts as having got it.
    ///
    /// @param owed the entry that a snapshot must reach
    void noteSetBack(EntryId owed, NodeId leader) throws IOException {
        Optional<NodeId> vote = file.vote().or(() -> Optional.of(leader));
        write(new NodeFile(file.node(), file.cluster(), file.store(), file.term(), vote, Optional.of(owed), false));
    }

    /// Whether a log with this last entry has all that the node owes.
    boolean isRepaidBy(EntryId last) {
        return file.owed().filter(last::isBefore).isEmpty();
    }

    /// Makes the directory for the next store, with nothing in it but its identity.
    Disk beginNext(Cluster cluster, Clock clock) throws IOException {
        return begin(nameOf(file.store() + 1), cluster, clock);
    }

    /// Does the same for a stand-in.
    Disk beginStandIn(Cluster cluster, Clock clock) throws IOException {
        return begin(STAND_IN, cluster, clock);
    }

    void discardStandIn() throws IOException {
        remove(STAND_IN);
    }

    private Disk begin(String name, Cluster cluster, Clock clock) throws IOException {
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

    /// Goes on with the next store, which must be durable, and sets the last one aside. A node that
    /// was set back may then vote again.
    void switchToNext() throws IOException {
        write(new NodeFile(file.node(), file.cluster(), file.store() + 1, file.term(), file.vote()));
        setAside(file.store() - 1);
    }

    private void setAside(int store) throws IOException {
        if (disk.exists(nameOf(store))) {
            int number = store;
            while (disk.exists(FORMER + number)) {
                number++;
            }
            disk.rename(nameOf(store), FORMER + number);
            disk.syncDirectory("");
            formerStores.add(FORMER + number);
        }
    }

    /// The names of the [FormerStores].
    List<String> formerStores() {
        return List.copyOf(formerStores);
    }

    void deleteFormer(String name) throws IOException {
        formerStores.remove(name);
        remove(name);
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

package dev.longboat.peers;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.Disk;
import dev.longboat.disk.SealedText;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Keeps the [KnownPeers] of a node in its directory. Nobody sees a change before it is durable,
/// except that this node has been removed. Safe for concurrent use; only those who change something
/// wait for the disk.
final class AddressBook implements Closeable {
    private static final int BYTES_MAX = 16 << 20;

    private final Disk disk;
    private final Optional<Address> formerAddress;
    private volatile KnownPeers knownPeers;

    @GuardedBy("this")
    private boolean closed;

    private AddressBook(Disk disk, KnownPeers knownPeers, Optional<Address> formerAddress) {
        this.disk = disk;
        this.formerAddress = formerAddress;
        this.knownPeers = knownPeers;
    }

    /// Returns the known peers in a directory; empty if it has none.
    static Optional<KnownPeers> read(Disk disk) throws IOException {
        return disk.exists(PeersFile.NAME)
                ? Optional.of(PeersFile.decode(SealedText.read(disk, PeersFile.NAME, BYTES_MAX)))
                : Optional.empty();
    }

    /// Keeps these peers from now on. They are written only if they are new, so a full disk stops
    /// no restart here.
    static AddressBook open(Disk disk, KnownPeers knownPeers) throws IOException {
        Optional<KnownPeers> kept = StartupRepair.soundPeers(disk);
        Optional<Address> former = kept.filter(known -> known.committed().isPresent())
                .map(known -> known.self().address())
                .filter(address -> !address.equals(knownPeers.self().address()));
        AddressBook book = new AddressBook(disk, knownPeers, former);
        if (!kept.equals(Optional.of(knownPeers))) {
            book.write(knownPeers);
        }
        return book;
    }

    KnownPeers knownPeers() {
        return knownPeers;
    }

    /// Where this node was before this start; empty if it has not moved.
    Optional<Address> formerAddress() {
        return formerAddress;
    }

    /// Changes the known peers, and returns the new ones.
    ///
    /// @param change may be called twice
    KnownPeers update(UnaryOperator<KnownPeers> change) throws IOException {
        KnownPeers seen = knownPeers;
        if (change.apply(seen).equals(seen)) {
            return seen;
        }
        synchronized (this) {
            if (closed) {
                throw new IOException("the node is stopping");
            }
            KnownPeers next = change.apply(knownPeers);
            write(next);
            knownPeers = next;
            return next;
        }
    }

    /// Notes that this node has been removed, without writing it. The others tell it again after a
    /// restart.
    synchronized void noteDismissal() {
        knownPeers = knownPeers.dismissing(knownPeers.self().id());
    }

    /// Writes the file anew if it is damaged or missing, and returns whether it was.
    synchronized boolean repair() throws IOException {
        if (closed || StartupRepair.soundPeers(disk).isPresent()) {
            return false;
        }
        write(knownPeers);
        return true;
    }

    private void write(KnownPeers next) throws IOException {
        SealedText.write(disk, PeersFile.NAME, PeersFile.encode(next));
        disk.syncDirectory("");
    }

    /// Waits for a change that is being written, and takes no more.
    @Override
    public synchronized void close() {
        closed = true;
    }
}

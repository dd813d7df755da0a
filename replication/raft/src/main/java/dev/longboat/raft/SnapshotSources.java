package dev.longboat.raft;

import dev.longboat.api.CorruptionException;
import dev.longboat.backup.internal.Image;
import dev.longboat.backup.internal.ImageFile;
import dev.longboat.disk.DataDirectory;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.engine.internal.repair.ReplicaDamage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The sending side of snapshot transfer: the snapshots of this node's store, one for each node
/// that runs a [SnapshotFetch]. Confined to the store-journal thread. Lifetime: a snapshot keeps
/// its files until nobody has asked for it for a while.
final class SnapshotSources implements AutoCloseable {
    private final MessageSender sender;
    private final Replica replica;
    private final RaftLog log;
    private final int rangeBytes;
    private final StallDetector stallDetector;
    private final Map<NodeId, PinnedSnapshot> snapshots = new TreeMap<>();

    /// A snapshot that another node fetches.
    ///
    /// @param files its files without the identity, because each node has its own
    /// @param isBegun whether the borrower has had the first range
    private record PinnedSnapshot(long number, Image image, List<ImageFile> files, boolean isBegun, long askedMillis) {}

    SnapshotSources(MessageSender sender, Replica replica, RaftLog log, int rangeBytes, StallDetector stallDetector) {
        this.stallDetector = stallDetector;
        this.sender = sender;
        this.replica = replica;
        this.log = log;
        this.rangeBytes = rangeBytes;
    }

    /// @throws CorruptionException when the range cannot be read
    /// @throws dev.longboat.api.ResourceExhaustedException when no more files can be opened
    void send(NodeId borrower, Message.SnapshotRequest wanted) throws IOException {
        PinnedSnapshot snapshot = snapshots.get(borrower);
        if (wanted.image() == 0) {
            send(borrower, snapshot == null || snapshot.isBegun() ? lend(borrower) : snapshot, 0, 0);
        } else if (snapshot != null && snapshot.number() == wanted.image()) {
            snapshots.put(
                    borrower,
                    new PinnedSnapshot(snapshot.number(), snapshot.image(), snapshot.files(), true, sender.millis()));
            send(borrower, snapshot, wanted.file(), wanted.offset());
        }
    }

    /// A snapshot with a broken entry would be fetched in vain.
    private PinnedSnapshot lend(NodeId borrower) throws IOException {
        if (!replica.unwrap(ReplicaDamage.class).files().isEmpty() && !log.isWhole()) {
            String problem = "a value that is not committed is damaged";
            throw new CorruptionException(problem, new IOException(problem));
        }
        Image image = replica.openImage();
        List<ImageFile> files = image.files().stream()
                .filter(file -> !file.name().equals(DataDirectory.IDENTITY))
                .sorted(Comparator.comparingInt(SnapshotSources::rank))
                .toList();
        PinnedSnapshot snapshot = new PinnedSnapshot(sender.draw(), image, files, false, sender.millis());
        PinnedSnapshot earlier = snapshots.put(borrower, snapshot);
        if (earlier != null) {
            earlier.image().close();
        }
        return snapshot;
    }

    private void send(NodeId borrower, PinnedSnapshot snapshot, int place, long offset) {
        List<ImageFile> files = snapshot.files();
        ImageFile file = files.get(place);
        ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(rangeBytes, file.bytes() - offset));
        read(snapshot.image(), file, offset, bytes);
        Message.SnapshotRequest wanted = new Message.SnapshotRequest(snapshot.number(), place, offset);
        long bytesBefore =
                files.stream().limit(place).mapToLong(ImageFile::bytes).sum();
        stallDetector.note(borrower, StallDetector.Transfer.SNAPSHOT, bytesBefore + offset);
        long imageBytes = files.stream().mapToLong(ImageFile::bytes).sum();
        sender.send(
                borrower,
                new Message.SnapshotReply(wanted, files.size(), imageBytes, file.name(), file.bytes(), bytes.flip()));
    }

    /// The manifest goes first, because the check of all other files needs it. Tables follow,
    /// because their check takes longest.
    private static int rank(ImageFile file) {
        return switch (file.kind()) {
            case MADE -> 0;
            case TABLE -> 1;
            case SEGMENT, TAIL -> 2;
        };
    }

    /// Fills the target, with zeros for what cannot be read.
    private void read(Image image, ImageFile file, long offset, ByteBuffer target) {
        try {
            var _ = image.read(file, offset, target);
        } catch (CorruptionException e) {
            replica.unwrap(ReplicaDamage.class).suspect(file.name());
            if (file.kind() == ImageFile.Kind.TABLE) {
                throw e; // No store opens without the footer.
            }
            target.position(target.limit());
        }
    }

    /// Whether a node has asked for a range lately.
    boolean isBorrower(NodeId node) {
        return snapshots.containsKey(node);
    }

    /// Releases the snapshots for which nobody asks any more.
    void step() {
        for (Iterator<PinnedSnapshot> each = snapshots.values().iterator(); each.hasNext(); ) {
            PinnedSnapshot snapshot = each.next();
            if (sender.millis() - snapshot.askedMillis() >= MessageSender.PATIENCE_MILLIS) {
                each.remove();
                snapshot.image().close();
            }
        }
    }

    @Override
    public void close() {
        snapshots.values().forEach(snapshot -> snapshot.image().close());
    }
}

package dev.longboat.raft;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The follower's side of snapshot transfer, in place of Raft's InstallSnapshot: it fetches the
/// files of another node's store into a directory, one range at a time. Confined to the
/// store-journal thread. Lifetime: owns the file that it writes.
final class SnapshotFetch implements Closeable {
    /// The most bytes that wait for a sync, so that no sync holds up the node for long.
    private static final long UNSYNCED_BYTES_MAX = 16 << 20;

    private final MessageSender sender;
    private final NodeId source;
    private final Disk disk;
    private final RetransmissionTimer timer;

    private Message.SnapshotRequest next = new Message.SnapshotRequest(0, 0, 0);
    private @Nullable DiskFile file;

    private long heardMillis;
    private long bytes;
    private boolean isWhole;

    private SnapshotFetch(MessageSender sender, NodeId source, Disk disk) {
        this.sender = sender;
        this.source = source;
        this.disk = disk;
        this.timer = new RetransmissionTimer(sender.millis());
        this.heardMillis = sender.millis();
    }

    static SnapshotFetch begin(MessageSender sender, NodeId source, Disk disk) throws IOException {
        for (String folder : NodeDirectory.FOLDERS) {
            disk.createDirectory(folder);
        }
        SnapshotFetch snapshotFetch = new SnapshotFetch(sender, source, disk);
        snapshotFetch.ask();
        return snapshotFetch;
    }

    /// The disk whose root is the directory.
    Disk disk() {
        return disk;
    }

    /// How many bytes have arrived.
    long bytes() {
        return bytes;
    }

    /// Whether all files are there, and durable.
    boolean isWhole() {
        return isWhole;
    }

    /// Notes any reply. On a slow link, the awaited one comes behind copies of the last.
    void hear(NodeId from, Message.SnapshotReply reply) {
        if (from.equals(source) && reply.wanted().image() == next.image()) {
            heardMillis = sender.millis();
            timer.restart(heardMillis);
        }
    }

    /// Whether this is the range that was asked for last.
    boolean awaits(NodeId from, Message.SnapshotReply reply) {
        Message.SnapshotRequest awaited =
                next.image() == 0 ? new Message.SnapshotRequest(reply.wanted().image(), 0, 0) : next;
        return from.equals(source) && reply.wanted().equals(awaited);
    }

    /// Writes the range that it [#awaits], and asks for the next one.
    void take(Message.SnapshotReply reply) throws IOException {
        long image = reply.wanted().image();
        boolean isLast = write(reply);
        bytes += reply.bytes().remaining();
        next = isLast
                ? new Message.SnapshotRequest(image, next.file() + 1, 0)
                : new Message.SnapshotRequest(
                        image, next.file(), next.offset() + reply.bytes().remaining());
        heardMillis = sender.millis();
        timer.advance(heardMillis);
        if (next.file() < reply.fileCount()) {
            ask();
        } else {
            finish();
        }
    }

    /// @return whether the file ends with this range
    private boolean write(Message.SnapshotReply reply) throws IOException {
        DiskFile target = file == null ? disk.create(reply.name(), WriteMode.BUFFERED) : file;
        file = target;
        long offset = reply.wanted().offset();
        long end = offset + reply.bytes().remaining();
        target.writeFully(reply.bytes().duplicate(), offset);
        boolean isLast = end == reply.fileBytes();
        if (isLast || end / UNSYNCED_BYTES_MAX > offset / UNSYNCED_BYTES_MAX) {
            target.sync(SyncKind.FULL);
        }
        if (isLast) {
            close();
        }
        return isLast;
    }

    private void finish() throws IOException {
        for (String folder : NodeDirectory.FOLDERS) {
            disk.syncDirectory(folder);
        }
        disk.syncDirectory("");
        isWhole = true;
    }

    /// Asks again for a range that is overdue.
    ///
    /// @return false when the source has been silent for too long
    boolean persist() {
        if (!isWhole && timer.tryRepeat(sender.millis())) {
            ask();
        }
        return isWhole || sender.millis() - heardMillis < MessageSender.PATIENCE_MILLIS;
    }

    private void ask() {

        sender.send(source, next);
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}

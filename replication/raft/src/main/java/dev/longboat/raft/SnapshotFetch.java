package dev.longboat.raft;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import dev.longboat.engine.internal.repair.ReplicaDamage;
import dev.longboat.engine.internal.repair.StoppedStore;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The follower's side of snapshot transfer, in place of Raft's InstallSnapshot: it fetches the
/// files of another node's store into a directory, one range at a time. It has them checked, and
/// tells both their sender and the new store which are damaged. Confined to the store-journal
/// thread. Lifetime: owns the file that it writes.
final class SnapshotFetch implements Closeable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    /// The most bytes that wait for a sync, so that no sync holds up the node for long.
    private static final long UNSYNCED_BYTES_MAX = 16 << 20;

    private final MessageSender sender;
    private final NodeId source;
    private final Disk disk;
    private final RetransmissionTimer timer;
    private final SnapshotCheck check;
    private final Interval reminder;

    private Message.SnapshotRequest next = new Message.SnapshotRequest(0, 0, 0);
    private @Nullable DiskFile file;

    private long heardMillis;
    private long bytes;
    private boolean hasArrived;

    /// The damaged files; empty until all have arrived and are checked.
    private Optional<List<String>> damaged = Optional.empty();

    private long checkedMillis;

    /// Makes the directory for the next store, and asks for the first range.
    SnapshotFetch(NodeContext context, NodeId source) throws IOException {
        this.sender = context.sender();
        this.source = source;
        this.disk =
                context.directory().beginNext(sender.cluster(), sender.ports().clock());
        for (String folder : NodeDirectory.FOLDERS) {
            disk.createDirectory(folder);
        }
        this.check = new SnapshotCheck(disk, context.apart());
        this.reminder = new Interval(sender, MessageSender.SILENCE_MILLIS);
        this.timer = new RetransmissionTimer(sender.millis());
        this.heardMillis = sender.millis();
        ask();
    }

    /// The disk whose root is the directory.
    Disk disk() {
        return disk;
    }

    /// How many bytes have arrived.
    long bytes() {
        return bytes;
    }

    NodeId source() {
        return source;
    }

    /// Whether all files are there, durable and checked.
    boolean isWhole() {
        return damaged.isPresent();
    }

    /// Whether it is whole, but has damage that the new store could not repair by itself.
    boolean hasDamagedTable() {
        return damaged.stream().flatMap(List::stream).anyMatch(ReplicaDamage::isTable);
    }

    /// Whether the sender has had the time to find that damage too.
    boolean isDamageOld() {
        return sender.millis() - checkedMillis >= MessageSender.PATIENCE_MILLIS;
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
        return !hasArrived && from.equals(source) && reply.wanted().equals(awaited);
    }

    /// Asks for the next range, and meanwhile writes the one that it [#awaits].
    void take(Message.SnapshotReply reply) throws IOException {
        long image = reply.wanted().image();
        long end = next.offset() + reply.bytes().remaining();
        boolean endsFile = end == reply.fileBytes();
        boolean endsAll = endsFile && next.file() + 1 == reply.fileCount();
        next = endsFile && !endsAll
                ? new Message.SnapshotRequest(image, next.file() + 1, 0)
                : new Message.SnapshotRequest(image, next.file(), end);
        if (!endsAll) {
            ask();
        }
        write(reply);
        bytes += reply.bytes().remaining();
        heardMillis = sender.millis();
        timer.advance(heardMillis);
        if (endsAll) {
            finish();
        }
    }

    private void write(Message.SnapshotReply reply) throws IOException {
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
            closeFile();
            check.add(reply.name());
        }
    }

    private void finish() throws IOException {
        for (String folder : NodeDirectory.FOLDERS) {
            disk.syncDirectory(folder);
        }
        disk.syncDirectory("");
        hasArrived = true;
        reminder.restart();
    }

    /// Goes on with the check, and asks again for a range that is overdue.
    ///
    /// @return false when the source has been silent for too long, or the disk is full
    boolean persist() throws IOException {
        Optional<List<String>> found = check.poll();
        if (!hasArrived) {
            if (timer.tryRepeat(sender.millis())) {
                ask();
            }
            return sender.millis() - heardMillis < MessageSender.PATIENCE_MILLIS;
        }
        if (damaged.isEmpty() && found.isPresent()) {
            return tryConclude(found.get());
        }
        if (reminder.tryRestart()) {
            ask(); // This empty range lets the source keep the entries that follow the snapshot.
            report();
        }
        return true;
    }

    private boolean tryConclude(List<String> files) throws IOException {
        if (!files.isEmpty()) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "the snapshot from " + sender.name(source) + " has damage in " + String.join(", ", files));
            try {
                new StoppedStore(disk).noteDamage(files);
            } catch (ExhaustedException _) {
                return false;
            }
        }
        damaged = Optional.of(files);
        checkedMillis = sender.millis();
        report();
        return true;
    }

    private void report() {
        damaged.filter(files -> !files.isEmpty())
                .ifPresent(files -> sender.send(source, new RepairMessage.DamageFound(files)));
    }

    private void ask() {

        sender.send(source, next);
    }

    @Override
    public void close() throws IOException {
        check.close();
        closeFile();
    }

    private void closeFile() throws IOException {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}

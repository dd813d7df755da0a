package dev.longboat.peers;

import dev.longboat.disk.Clock;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.Randomness;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

/// The directory of a member, with the clock and the randomness of its machine. Safe for concurrent
/// use.
///
/// Lifetime: holds a lock, and the file handles in reserve, until it is closed. The node's own lock
/// is not enough, because it is taken only when there is a cluster.
///
/// @param wasRepaired whether this start has made a damaged file anew
record MemberDirectory(
        LinuxDisk real,
        Disk disk,
        NodeId id,
        Closeable lock,
        Closeable spareHandles,
        Clock clock,
        Randomness randomness,
        AtomicBoolean wasRepaired)
        implements Closeable {
    private static final String LOCK = PeersFile.NAME + ".lock";

    /// Opens the directory of a node, or makes a new node in an empty one.
    ///
    /// @param diskView makes the disk that the member uses from the real one
    static MemberDirectory open(
            Path root, Entrance entrance, Clock clock, Randomness randomness, UnaryOperator<Disk> diskView)
            throws IOException {
        LinuxDisk disk = LinuxDisk.at(root);
        disk.warnIfOfAnotherUser();
        disk.warnIfInMemory();
        try {
            disk.createRoot();
        } catch (FileAlreadyExistsException e) {
            throw new ForeignFormatException(e.getFile() + " is not a directory");
        }
        if (disk.exists(DataDirectory.IDENTITY)) {
            throw new ForeignFormatException("it holds the store of a single server, which cannot become a node in"
                    + " its place. Give the node an empty directory, and name this one with --found-from");
        }
        Optional<String> fault = StartupRepair.faultOfVote(disk);
        if (fault.isPresent()) {
            try (Closeable _ = disk.lock(LOCK)) {
                DuplicateShutdown.checkDirectory(disk);
                StartupRepair.renewId(disk, fault.get(), randomness);
            }
        }
        NodeId id = entrance.isFront() ? Node.prepareFront(disk, randomness) : Node.prepare(disk, randomness);
        if (id.isFront() != entrance.isFront()) {
            throw new EntranceException(
                    "the directory " + root + " belongs to a node that is " + (id.isFront() ? "a" : "not a")
                            + " front server: start it as it was started at first, or use an empty directory");
        }
        return new MemberDirectory(
                disk,
                diskView.apply(disk),
                id,
                disk.lock(LOCK),
                disk.holdSpareHandles(),
                clock,
                randomness,
                new AtomicBoolean(fault.isPresent()));
    }

    /// Returns where the directory is now. It may have been moved since it was opened.
    Path root() {
        return real.location();
    }

    @Override
    public void close() throws IOException {
        try (Closeable _ = lock) {
            spareHandles.close();
        }
    }
}

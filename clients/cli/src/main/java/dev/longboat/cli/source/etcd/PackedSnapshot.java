package dev.longboat.cli.source.etcd;

import dev.longboat.api.BackupException;
import dev.longboat.disk.LinuxDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/// Copies the one snapshot of etcd out of a [PackedFile], which may have other files beside it.
/// Confined to one thread.
final class PackedSnapshot implements PackedFile.Visitor {
    /// What stays free in the scratch directory, whose disk may be that of etcd.
    private static final long RESERVE_BYTES = 64 << 20;

    private final Path path;
    private final Path scratch;
    private final FileChannel copy;
    private final long roomBytes;
    private boolean isCopying;

    PackedSnapshot(Path path, Path scratch, FileChannel copy) throws IOException {
        this.path = path;
        this.scratch = scratch;
        this.copy = copy;
        long usable = LinuxDisk.at(scratch).usableBytes();
        this.roomBytes = usable - Math.min(RESERVE_BYTES, usable / 2);
    }

    /// Whether a file is packed, and one of its members begins like a snapshot.
    static boolean isAt(Path path) throws IOException {
        return PackedFile.walk(path, PackedFile.BYTES_MAX, (piece, isFirst) -> !(isFirst && BoltFile.isStart(piece)));
    }

    @Override
    public boolean visit(byte[] piece, boolean isFirst) throws IOException {
        isCopying = isFirst ? BoltFile.isStart(piece) : isCopying;
        if (!isCopying) {
            return true;
        } else if (isFirst && copy.position() > 0) {
            throw new BackupException(path + " has several snapshots of etcd; unpack the one that you mean");
        } else if (copy.position() + piece.length > roomBytes) {
            throw new BackupException(
                    scratch + " has no room to unpack " + path + "; name another directory in TMPDIR");
        }
        for (ByteBuffer rest = ByteBuffer.wrap(piece); rest.hasRemaining(); ) {
            copy.write(rest);
        }
        return true;
    }
}

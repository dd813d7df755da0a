package dev.longboat.engine.internal.repair;

import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.Piece;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.SyncKind;
import dev.longboat.engine.internal.base.UnreadableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Puts a copy of a damaged file together. Only the pieces of a backup whose hash the file does not
/// match are fetched. The rest comes from the file, also what a segment has gained since the
/// backup. Confined to one thread.
final class FileCopy {
    private final Disk disk;
    private final String file;
    private final long bytes;

    /// Backups share most pieces, so each is compared with the file once.
    private final Map<Placed, Boolean> compared = new HashMap<>();

    /// A piece of a backup, and where it belongs in the file. Immutable.
    record Placed(long offset, Piece piece) {}

    /// @param bytes how long the file must be
    FileCopy(Disk disk, String file, long bytes) {
        this.disk = disk;
        this.file = file;
        this.bytes = bytes;
    }

    /// Returns the pieces in which a backup differs from the file; none if it cannot make it whole.
    List<Placed> differences(BackupIndex backup) throws IOException {
        List<Piece> pieces = backup.pieces().getOrDefault(file, List.of());
        long held = pieces.stream().mapToLong(Piece::bytes).sum();
        List<Placed> differences = new ArrayList<>();
        if (ReplicaDamage.isTable(file) ? held != bytes : Math.max(held, sizeOf(disk, file)) < bytes) {
            return differences;
        }
        long at = 0;
        for (Piece piece : pieces) {
            Placed placed = new Placed(at, piece);
            if (at < bytes && !isInFile(placed)) {
                differences.add(placed);
            }
            at += piece.bytes();
        }
        return differences;
    }

    private boolean isInFile(Placed placed) throws IOException {
        Boolean isThere = compared.get(placed);
        if (isThere == null) {
            Piece piece = placed.piece();
            isThere = CopyCheck.passes(() -> piece.matches(read(disk, file, placed.offset(), piece.bytes())));
            compared.put(placed, isThere);
        }
        return isThere;
    }

    /// Writes and syncs the copy.
    ///
    /// @return false if a piece is damaged, or another part of the file cannot be read
    boolean write(List<Placed> differences, ObjectStore backups, DiskFile target) throws IOException {
        try {
            long at = 0;
            for (Placed placed : differences) {
                copyOwn(at, placed.offset(), target);
                byte[] fetched = placed.piece().read(backups);
                int length = (int) Math.min(fetched.length, bytes - placed.offset());
                for (int done = 0; done < length; done += BackupSource.CHUNK_BYTES) {
                    target.writeFully(chunk(fetched, done, length), placed.offset() + done);
                }
                at = placed.offset() + length;
            }
            copyOwn(at, bytes, target);
        } catch (DamagedFileException | UnreadableException _) {
            return false;
        }
        target.sync(SyncKind.FULL);
        return true;
    }

    private void copyOwn(long from, long to, DiskFile target) throws IOException {
        for (long at = from; at < to; at += BackupSource.CHUNK_BYTES) {
            long offset = at;
            int length = (int) Math.min(BackupSource.CHUNK_BYTES, to - at);
            target.writeFully(
                    ByteBuffer.wrap(UnreadableException.unlessDamaged(() -> read(disk, file, offset, length))), at);
        }
    }

    static byte[] read(Disk disk, String name, long offset, int length) throws IOException {
        byte[] content = new byte[length];
        try (DiskFile source = disk.openToRead(name)) {
            for (int done = 0; done < length; done += BackupSource.CHUNK_BYTES) {
                source.readFully(chunk(content, done, length), offset + done);
            }
        }
        return content;
    }

    /// The JDK takes native memory for the whole of each read or write.
    private static ByteBuffer chunk(byte[] content, int from, int end) {
        return ByteBuffer.wrap(content, from, Math.min(BackupSource.CHUNK_BYTES, end - from));
    }

    /// Returns 0 for a missing file.
    static long sizeOf(Disk disk, String name) throws IOException {
        try (DiskFile source = disk.openToRead(name)) {
            return source.size();
        } catch (NoSuchFileException _) {
            return 0;
        }
    }
}

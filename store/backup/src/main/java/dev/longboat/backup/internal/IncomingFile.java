package dev.longboat.backup.internal;

import dev.longboat.api.BackupException;
import dev.longboat.backup.HeldFile;
import dev.longboat.disk.Crc32c;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// A file that a backup directory is receiving. It is written to a temporary file, the part. When
/// this is complete and synced, it gets a name that contains its checksum. Confined to one thread.
/// Lifetime: owns the part until closed.
final class IncomingFile implements Closeable {
    private static final int COPY_BYTES = 1 << 20;

    private final Disk disk;
    private final String part;
    private final BackupPart.FileBegin expected;

    /// A stored file that already equals the expected one; null when bytes are written.
    private @Nullable StoredFile kept;

    private @Nullable DiskFile file;
    private CRC32C crc = new CRC32C();
    private long bytes;
    private boolean isDurable;

    /// Begins to receive a file. The sender may leave out bytes that the directory already has.
    ///
    /// @param here the stored file with the bytes that the sender leaves out, if there is one
    IncomingFile(Disk disk, BackupPart.FileBegin expected, @Nullable StoredFile here) throws IOException {
        this.disk = disk;
        this.part = BackupDirectory.FILES + "/" + expected.name().replace('/', '-') + StoredFile.PART;
        this.expected = expected;
        this.bytes = expected.from();
        if (here == null || expected.from() == 0) {
            if (disk.exists(part)) {
                disk.delete(part);
            }
            file = disk.create(part, WriteMode.BUFFERED);
        } else if (expected.from() == expected.bytes() && !here.place().equals(part)) {
            kept = here;
        } else {
            if (!here.place().equals(part)) {
                copy(disk, here, part);
            }
            file = disk.openToWrite(part, WriteMode.BUFFERED);
            crc = StoredFile.sum(file, expected.from());
        }
    }

    static void copy(Disk disk, StoredFile from, String to) throws IOException {
        if (disk.exists(to)) {
            disk.delete(to);
        }
        try (DiskFile source = disk.openToRead(from.place());
                DiskFile target = disk.create(to, WriteMode.BUFFERED)) {
            ByteBuffer buffer = ByteBuffer.allocate(COPY_BYTES);
            for (long at = 0; at < from.held().bytes(); at += buffer.limit()) {
                buffer.clear().limit((int) Math.min(COPY_BYTES, from.held().bytes() - at));
                source.readFully(buffer, at);
                target.writeFully(buffer.flip(), at);
            }
        }
    }

    void append(BackupPart.Chunk chunk) throws IOException {
        ByteBuffer data = chunk.data();
        if (file == null || chunk.offset() != bytes || bytes + data.remaining() > expected.bytes()) {
            throw new BackupException("the parts of the backup do not fit: bytes " + chunk.offset() + " +"
                    + data.remaining() + " of " + expected.name() + ", of which " + bytes + " are here");
        }
        if (Crc32c.of(data) != chunk.crc32c()) {
            throw new DamagedFileException(expected.name(), bytes, "bytes were changed on their way");
        }
        int length = data.remaining();
        crc.update(data.duplicate());
        file.writeFully(data.duplicate(), bytes);
        bytes += length;
        if (bytes == expected.bytes()) {
            settle(file); // The sender checks its file meanwhile.
        }
    }

    /// Appends bytes that another file of the directory has at the same place.
    ///
    /// @param to where they end
    void append(String place, long to) throws IOException {
        try (DiskFile source = disk.openToRead(place)) {
            while (bytes < to) {
                ByteBuffer data = ByteBuffer.allocate((int) Math.min(COPY_BYTES, to - bytes));
                source.readFully(data, bytes);
                data.flip();
                append(new BackupPart.Chunk(bytes, data, Crc32c.of(data)));
            }
        }
    }

    /// The checksum of the bytes that are here.
    int sum() {
        return kept == null ? (int) crc.getValue() : kept.held().crc32c();
    }

    /// Checks the complete file, syncs it and gives it its name.
    ///
    /// @param sum the checksum that the whole file must have
    HeldFile finish(int sum) throws IOException {
        int found = sum();
        if (bytes != expected.bytes() || found != sum) {
            throw new DamagedFileException(
                    expected.name(),
                    0,
                    bytes + " bytes that sum to " + HexFormat.of().toHexDigits(found) + ", not " + expected.bytes()
                            + " that sum to " + HexFormat.of().toHexDigits(sum));
        }
        HeldFile whole = new HeldFile(expected.name(), bytes, sum);
        if (file != null) {
            settle(file);
            disk.rename(part, RepositoryDisk.storedName(whole));
        }
        return whole;
    }

    /// Makes the part durable. If the sync fails, the part is deleted and never continued: its
    /// bytes may be readable without being on the medium, and a second sync would prove nothing.
    private void settle(DiskFile written) throws IOException {
        if (isDurable) {
            return;
        }
        try (DiskFile _ = written) {
            written.truncate(bytes);
            written.sync(SyncKind.FULL);
            isDurable = true;
        } catch (IOException e) {
            disk.delete(part);
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}

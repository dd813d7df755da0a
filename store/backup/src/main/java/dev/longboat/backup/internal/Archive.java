package dev.longboat.backup.internal;

import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.HeldFile;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.ForeignFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// The layout of a backup in one file, which is specified in `docs/formats/backup.md`. etcd's
/// clients accept a snapshot only if it is a multiple of 512 bytes and then a SHA-256 of those.
///
/// ```
/// | title 19 | the files | zeros < 512 | catalogue | its length 4 | SHA-256 32 |
/// ```
///
/// Immutable; holds no state.
final class Archive {
    static final int HASH_BYTES = 32;

    private static final String NAME = "Longboat archive ";
    private static final String TITLE = NAME + "1\n";
    private static final int BLOCK_BYTES = 512;
    private static final int CATALOGUE_BYTES_MAX = 64 << 20;

    private Archive() {}

    /// Returns the bytes before the first file.
    static byte[] title() {
        return TITLE.getBytes(StandardCharsets.US_ASCII);
    }

    /// Returns the bytes between the last file and the hash.
    static ByteBuffer tail(BackupCatalogue catalogue) {
        byte[] listing = catalogue.encode();
        int zeros = zeros(catalogue, listing.length);
        return ByteBuffer.allocate(zeros + listing.length + Integer.BYTES)
                .position(zeros)
                .put(listing)
                .putInt(listing.length)
                .flip();
    }

    private static int zeros(BackupCatalogue catalogue, int catalogueBytes) {
        return Math.floorMod(-(TITLE.length() + catalogue.bytes() + catalogueBytes + Integer.BYTES), BLOCK_BYTES);
    }

    /// Returns where a file of the catalogue begins.
    static long offset(BackupCatalogue catalogue, HeldFile file) {
        return TITLE.length()
                + catalogue.files().stream()
                        .takeWhile(before -> !before.equals(file))
                        .mapToLong(HeldFile::bytes)
                        .sum();
    }

    /// Reads the catalogue of an archive.
    ///
    /// @throws ForeignFormatException when the file is no archive, or has a newer format
    /// @throws DamagedFileException when it has been cut short, or its catalogue is damaged
    static BackupCatalogue catalogue(Disk disk, String name) throws IOException {
        try (DiskFile file = disk.openToRead(name)) {
            checkTitle(name, read(file, 0, (int) Math.min(file.size(), TITLE.length())));
            long end = file.size() - HASH_BYTES - Integer.BYTES;
            int bytes = file.size() % BLOCK_BYTES == HASH_BYTES && end > 0
                    ? ByteBuffer.wrap(read(file, end, Integer.BYTES)).getInt()
                    : 0;
            if (bytes <= 0 || bytes > Math.min(end, CATALOGUE_BYTES_MAX)) {
                throw new DamagedFileException(name, file.size(), "it does not end with a catalogue");
            }
            BackupCatalogue catalogue = BackupCatalogue.decode(name, read(file, end - bytes, bytes));
            if (TITLE.length() + catalogue.bytes() + zeros(catalogue, bytes) + bytes != end) {
                throw new DamagedFileException(name, file.size(), "it is not as long as its catalogue says");
            }
            return catalogue;
        }
    }

    private static void checkTitle(String name, byte[] found) throws ForeignFormatException {
        if (!Arrays.equals(found, title())) {
            throw new ForeignFormatException(
                    new String(found, StandardCharsets.ISO_8859_1).startsWith(NAME)
                            ? name + " is an archive of a newer format; restore it with the build that wrote it"
                            : name + " is neither the directory of a backup nor a snapshot of Longboat. If it is"
                                    + " packed, as by tar, gzip or zip, unpack it first. A snapshot of etcd itself goes"
                                    + " into a server by lbclient import");
        }
    }

    private static byte[] read(DiskFile file, long offset, int bytes) throws IOException {
        byte[] read = new byte[bytes];
        file.readFully(ByteBuffer.wrap(read), offset);
        return read;
    }
}

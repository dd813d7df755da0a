package dev.longboat.backup.internal;

import dev.longboat.backup.HeldFile;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// A file in a backup directory that has been read and found whole. Immutable.
///
/// @param place its path below the root of the backup directory
/// @param held the file of the store that it is a copy of
record StoredFile(String place, HeldFile held) {
    /// The ending of the names of files that are not complete yet.
    static final String PART = ".part";

    private static final int READ_BYTES = 1 << 20;
    private static final Pattern NAME =
            Pattern.compile("files/(?:(journal|tables|manifest)-)?([A-Za-z0-9]+(?:\\.[a-z]+)?)\\.(part|[0-9a-f]{8})");

    /// Reads and checks the file at a path.
    ///
    /// @return empty when the name is not that of a backup's file, or its bytes do not match the
    ///     checksum in the name
    static Optional<StoredFile> at(Disk disk, String place) throws IOException {
        Matcher name = NAME.matcher(place);
        if (!name.matches()) {
            return Optional.empty();
        }
        String original = name.group(1) == null ? name.group(2) : name.group(1) + "/" + name.group(2);
        try (DiskFile file = disk.openToRead(place)) {
            long bytes = file.size();
            int sum = (int) sum(file, bytes).getValue();
            boolean whole =
                    place.endsWith(PART) || name.group(3).equals(HexFormat.of().toHexDigits(sum));
            return whole ? Optional.of(new StoredFile(place, new HeldFile(original, bytes, sum))) : Optional.empty();
        }
    }

    /// Returns the checksum of the first bytes of a file.
    static CRC32C sum(DiskFile file, long bytes) throws IOException {
        CRC32C crc = new CRC32C();
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(READ_BYTES, bytes));
        for (long at = 0; at < bytes; at += buffer.limit()) {
            buffer.clear().limit((int) Math.min(buffer.capacity(), bytes - at));
            file.readFully(buffer, at);
            crc.update(buffer.flip());
        }
        return crc;
    }

    /// Whether this copy and another one are of the same file, which may have grown between them.
    /// Damage does not matter. A segment is identified by its header, which has a secret drawn at
    /// random, and a table by its footer, whose checksums vouch for everything else.
    boolean isOfSameFile(Disk disk, HeldFile other) throws IOException {
        return Arrays.equals(mark(disk, place, held), mark(disk, RepositoryDisk.storedName(other), other));
    }

    private static byte[] mark(Disk disk, String place, HeldFile file) throws IOException {
        ByteBuffer mark = ByteBuffer.allocate(Disk.BLOCK_BYTES);
        try (DiskFile open = disk.openToRead(place)) {
            boolean isTable = file.name().startsWith("tables/");
            open.readFully(mark, isTable ? file.bytes() - Disk.BLOCK_BYTES : 0);
        }
        return mark.array();
    }

    /// Returns this file as one that no finished backup has.
    StoredFile unlisted() {
        return new StoredFile(place, new HeldFile(held.name(), held.bytes(), held.crc32c(), false));
    }

    /// Returns the longer one of two files.
    StoredFile longer(StoredFile other) {
        return other.held.bytes() > held.bytes() ? other : this;
    }
}

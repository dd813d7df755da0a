package dev.longboat.backup.internal;

import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.HeldFile;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// Shows one backup of a repository as a backup directory would hold it, to be read only.
/// So whatever reads a backup directory reads a repository too. Confined to one thread at a time.
public final class RepositoryDisk implements Disk {
    private final ObjectStore objects;
    private final BackupOffers offers;
    private final BackupIndex index;
    private final Runnable beforeFetch;
    private final Map<String, HeldFile> files = new TreeMap<>();

    /// Fetches a range of a file.
    private interface Range {
        byte[] read() throws IOException;
    }

    /// @param beforeFetch runs before each piece is read
    public RepositoryDisk(ObjectStore objects, BackupIndex index, Runnable beforeFetch) {
        this(BackupOffers.forPrograms(objects), index, beforeFetch);
    }

    /// @param offers has the objects, and the words with which its user selects another backup
    public RepositoryDisk(BackupOffers offers, BackupIndex index, Runnable beforeFetch) {
        this.offers = offers;
        this.beforeFetch = beforeFetch;
        this.objects = offers.objects();
        this.index = index;
        index.catalogue().files().forEach(file -> files.put(storedName(file), file));
    }

    /// Returns a sentence about the backup to take if this one has known damage.
    public String lastSound() {
        return offers.lastSound(index.header());
    }

    /// Returns the destination if a schedule has taken this backup.
    Optional<String> scheduledTo() {
        return index.header().isManual() ? Optional.empty() : Optional.of(objects.toString());
    }

    /// Returns the name under which a backup directory holds a file.
    public static String storedName(HeldFile file) {
        return "files/" + file.name().replace('/', '-') + "." + HexFormat.of().toHexDigits(file.crc32c());
    }

    @Override
    public DiskFile openToRead(String name) throws IOException {
        NavigableMap<Long, Range> ranges = new TreeMap<>();
        if (name.equals(BackupCatalogue.NAME)) {
            byte[] catalogue = index.catalogue().encode();
            ranges.put(0L, () -> catalogue);
            return new RangedFile(name, ranges, catalogue.length);
        }
        HeldFile file = files.get(name);
        if (file == null) {
            throw new NoSuchFileException(name);
        }
        long offset = 0;
        for (Piece piece : index.piecesOf(file)) {
            ranges.put(offset, () -> {
                beforeFetch.run();
                return piece.read(objects);
            });
            offset += piece.bytes();
        }
        return new RangedFile(name, ranges, offset);
    }

    @Override
    public boolean exists(String name) {
        return name.equals(BackupCatalogue.NAME) || files.containsKey(name);
    }

    @Override
    public String toString() {
        return objects + "/" + BackupIndex.placeOf(index.number());
    }

    @Override
    public List<String> list(String directory) {
        throw refusal();
    }

    @Override
    public DiskFile create(String name, WriteMode mode) {
        throw refusal();
    }

    @Override
    public DiskFile openToWrite(String name, WriteMode mode) {
        throw refusal();
    }

    @Override
    public void createDirectory(String name) {
        throw refusal();
    }

    @Override
    public void rename(String from, String to) {
        throw refusal();
    }

    @Override
    public void link(String existing, String name) {
        throw refusal();
    }

    @Override
    public int linkCount(String name) {
        throw refusal();
    }

    @Override
    public void delete(String name) {
        throw refusal();
    }

    @Override
    public void syncDirectory(String directory) {
        throw refusal();
    }

    @Override
    public long usableBytes() {
        return 0;
    }

    @Override
    public Closeable lock(String name) {
        throw refusal();
    }

    private static UnsupportedOperationException refusal() {
        return new UnsupportedOperationException("the files of a backup can only be read, by their names");
    }

    /// A file that has one of its ranges in memory. Confined to one thread at a time.
    private static final class RangedFile implements DiskFile {
        private final String name;
        private final NavigableMap<Long, Range> ranges;
        private final long size;
        private long fetchedOffset;
        private byte[] fetched = {};

        RangedFile(String name, NavigableMap<Long, Range> ranges, long size) {
            this.name = name;
            this.ranges = ranges;
            this.size = size;
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            Map.Entry<Long, Range> range = ranges.floorEntry(position);
            if (range == null || position >= size) {
                return -1;
            }
            if (fetched.length == 0 || range.getKey() != fetchedOffset) {
                fetched = range.getValue().read();
                fetchedOffset = range.getKey();
            }
            int from = (int) (position - fetchedOffset);
            int count = Math.min(target.remaining(), fetched.length - from);
            target.put(fetched, from, count);
            return count;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public int write(ByteBuffer source, long position) {
            throw refusal();
        }

        @Override
        public void sync(SyncKind kind) {
            throw refusal();
        }

        @Override
        public void truncate(long bytes) {
            throw refusal();
        }

        @Override
        public void close() {}
    }
}

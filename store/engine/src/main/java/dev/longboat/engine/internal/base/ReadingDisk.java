package dev.longboat.engine.internal.base;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// A disk that can only be read, and that asks a [Throttle] before each read. With it, a store can
/// be examined slowly and without any change. Safe for concurrent use.
///
/// Lifetime: borrows the disk beneath.
public final class ReadingDisk implements Disk {
    private final Disk disk;
    private final Throttle throttle;
    private final boolean isSalvage;
    private final Map<String, String> standIns;
    private final Disk standInDisk;

    /// Decides when a read may go on.
    @FunctionalInterface
    public interface Throttle {
        /// Lets every read go on at once.
        Throttle NONE = _ -> {};

        /// Waits until this many bytes may be read.
        ///
        /// @throws IOException when nothing may be read any more
        void beforeRead(int bytes) throws IOException;
    }

    public ReadingDisk(Disk disk, Throttle throttle) {
        this(disk, throttle, false, disk, Map.of());
    }

    /// Returns a disk for a salvage. It reads through the page cache, and a block that the device
    /// cannot read gives bytes that fail every checksum, so the others can still be used.
    public static ReadingDisk pastBadBlocks(Disk disk, Throttle throttle) {
        return new ReadingDisk(disk, throttle, true, disk, Map.of());
    }

    /// Returns a disk that opens a copy whenever it is asked for a certain file.
    public static ReadingDisk withCopy(Disk disk, String file, String copy) {
        return new ReadingDisk(disk, Throttle.NONE, false, disk, Map.of(file, copy));
    }

    /// Returns a disk like [#pastBadBlocks], on which copies replace damaged or missing files.
    ///
    /// @param copies the name of each copy on `other`, by the name of its file
    public static ReadingDisk withCopies(Disk disk, Throttle throttle, Disk other, Map<String, String> copies) {
        return new ReadingDisk(disk, throttle, true, other, Map.copyOf(copies));
    }

    private ReadingDisk(
            Disk disk, Throttle throttle, boolean isSalvage, Disk standInDisk, Map<String, String> standIns) {
        this.standInDisk = standInDisk;
        this.standIns = standIns;
        this.isSalvage = isSalvage;
        this.disk = disk;
        this.throttle = throttle;
    }

    @Override
    public DiskFile openToRead(String name) throws IOException {
        String opened = standIns.getOrDefault(name, name);
        Disk from = standIns.containsKey(name) ? standInDisk : disk;
        return new ReadFile(isSalvage ? from.openToReadCached(opened) : from.openToRead(opened));
    }

    @Override
    public boolean exists(String name) throws IOException {
        return disk.exists(name)
                || standIns.containsKey(name)
                || !standInsOf(name).isEmpty();
    }

    @Override
    public List<String> list(String directory) throws IOException {
        Set<String> names = standInsOf(directory);
        if (names.isEmpty() || disk.exists(directory)) {
            names.addAll(disk.list(directory));
        }
        return List.copyOf(names);
    }

    private Set<String> standInsOf(String directory) {
        return standIns.keySet().stream()
                .filter(name -> name.startsWith(directory + "/"))
                .map(name -> name.substring(directory.length() + 1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public int linkCount(String name) throws IOException {
        return disk.linkCount(name);
    }

    @Override
    public long usableBytes() throws IOException {
        return disk.usableBytes();
    }

    @Override
    public String toString() {
        return disk.toString();
    }

    @Override
    public DiskFile create(String name, WriteMode mode) {
        throw refusal(name);
    }

    @Override
    public DiskFile openToWrite(String name, WriteMode mode) {
        throw refusal(name);
    }

    @Override
    public void createDirectory(String name) {
        throw refusal(name);
    }

    @Override
    public void rename(String from, String to) {
        throw refusal(from);
    }

    @Override
    public void link(String existing, String name) {
        throw refusal(name);
    }

    @Override
    public void delete(String name) {
        throw refusal(name);
    }

    @Override
    public void syncDirectory(String directory) {
        throw refusal(directory);
    }

    @Override
    public Closeable lock(String name) {
        throw refusal(name);
    }

    private static IllegalStateException refusal(String name) {
        return new IllegalStateException(name + " is only read here");
    }

    /// A file that asks the [Throttle] before each read. Safe for concurrent use.
    private final class ReadFile implements DiskFile {
        private final DiskFile file;

        ReadFile(DiskFile file) {
            this.file = file;
        }

        @Override
        public String name() {
            return file.name();
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            throttle.beforeRead(target.remaining());
            int start = target.position();
            try {
                return file.read(target, position);
            } catch (IOException e) {
                if (!isSalvage || e instanceof ExhaustedException || e instanceof ClosedChannelException) {
                    throw e;
                }
                return readOneBlock(target.position(start), position);
            }
        }

        private int readOneBlock(ByteBuffer target, long position) throws IOException {
            long left = Math.min(BLOCK_BYTES - position % BLOCK_BYTES, file.size() - position);
            byte[] bytes = new byte[Math.clamp(left, 0, target.remaining())];
            try {
                file.readFully(ByteBuffer.wrap(bytes), position);
            } catch (IOException _) {
                Arrays.fill(bytes, (byte) -1);
            }
            target.put(bytes);
            return left > 0 ? bytes.length : -1;
        }

        @Override
        public int write(ByteBuffer source, long position) {
            throw refusal(name());
        }

        @Override
        public void sync(SyncKind kind) {
            throw refusal(name());
        }

        @Override
        public void truncate(long size) {
            throw refusal(name());
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}

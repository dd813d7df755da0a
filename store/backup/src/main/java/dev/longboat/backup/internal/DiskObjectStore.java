package dev.longboat.backup.internal;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.SealedText;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/// Keeps each object as a file. A file is written under a temporary name and then renamed, under a
/// lock, because several nodes may share the directory. Immutable.
record DiskObjectStore(Disk disk) implements ObjectStore {
    private static final String LOCK = "LOCK";
    private static final String INCOMING = "INCOMING";

    @Override
    public SortedMap<String, Long> list(String folder) throws IOException {
        return listAfter(folder, "");
    }

    @Override
    public SortedMap<String, Long> listAfter(String folder, String start) throws IOException {
        SortedMap<String, Long> sizes = new TreeMap<>();
        if (disk.exists(folder)) {
            for (String name : disk.list(folder)) {
                if (name.compareTo(start) > 0) {
                    sizes.put(name, size(folder + "/" + name));
                }
            }
        }
        return sizes;
    }

    /// Returns -1 for what is no file, or has been deleted since the listing.
    private long size(String name) {
        try (DiskFile file = disk.openToRead(name)) {
            return file.size();
        } catch (IOException _) {
            return -1;
        }
    }

    @Override
    public byte[] read(String name) throws IOException {
        return SealedText.read(disk, name, 1 << 30);
    }

    @Override
    public boolean create(String name, byte[] bytes) throws IOException {
        try (Closeable _ = disk.lock(LOCK)) {
            if (disk.exists(name)) {
                return Arrays.equals(read(name), bytes);
            }
            disk.createDirectory(folderOf(name));
            if (disk.exists(INCOMING)) {
                disk.delete(INCOMING);
            }
            try (DiskFile file = disk.create(INCOMING, WriteMode.BUFFERED)) {
                file.writeFully(ByteBuffer.wrap(bytes), 0);
                file.sync(SyncKind.FULL);
            }
            disk.syncDirectory("");
            disk.rename(INCOMING, name);
            disk.syncDirectory(folderOf(name));
            return true;
        }
    }

    @Override
    public void delete(String name) throws IOException {
        if (disk.exists(name)) {
            disk.delete(name);
            disk.syncDirectory(folderOf(name));
        }
    }

    private static String folderOf(String name) {
        return name.substring(0, name.indexOf('/'));
    }

    @Override
    public String toString() {
        return disk.toString();
    }
}

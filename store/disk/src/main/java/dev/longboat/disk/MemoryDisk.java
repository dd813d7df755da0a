package dev.longboat.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// A disk on the heap, for stores that need not outlive their process. Safe for concurrent use.
public final class MemoryDisk implements Disk {
    private final Map<String, SparseBytes> files = new HashMap<>();
    private final Set<String> directories = new HashSet<>(Set.of(""));
    private final Map<String, Object> lockHolders = new ConcurrentHashMap<>();

    public MemoryDisk() {}

    @Override
    public synchronized DiskFile create(String name, WriteMode mode) throws IOException {
        requireFree(name);
        files.put(name, new SparseBytes());
        return openToWrite(name, mode);
    }

    @Override
    public synchronized DiskFile openToWrite(String name, WriteMode mode) throws IOException {
        return new MemoryFile(name, content(name), Optional.of(mode));
    }

    @Override
    public synchronized DiskFile openToRead(String name) throws IOException {
        return new MemoryFile(name, content(name), Optional.empty());
    }

    private SparseBytes content(String name) throws NoSuchFileException {
        return Optional.ofNullable(files.get(name)).orElseThrow(() -> new NoSuchFileException(name));
    }

    private void requireFree(String name) throws IOException {
        if (exists(name)) {
            throw new FileAlreadyExistsException(name);
        } else if (!directories.contains(parentOf(name))) {
            throw new NoSuchFileException(name);
        }
    }

    private static String parentOf(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    @Override
    public synchronized boolean exists(String name) {
        if (!name.isEmpty() && Stream.of("//", "/./", "/../").anyMatch(("/" + name + "/")::contains)) {
            throw new IllegalArgumentException("not a name below the root: " + name);
        }
        return files.containsKey(name) || directories.contains(name);
    }

    @Override
    public synchronized List<String> list(String directory) throws IOException {
        if (!directories.contains(directory)) {
            throw exists(directory) ? new NotDirectoryException(directory) : new NoSuchFileException(directory);
        }
        return Stream.concat(files.keySet().stream(), directories.stream())
                .filter(name -> !name.isEmpty() && parentOf(name).equals(directory))
                .map(name -> name.substring(name.lastIndexOf('/') + 1))
                .sorted()
                .toList();
    }

    @Override
    public synchronized void createDirectory(String name) throws IOException {
        if (!directories.contains(name)) {
            requireFree(name);
            directories.add(name);
        }
    }

    @Override
    public synchronized void rename(String from, String to) throws IOException {
        SparseBytes moved = content(from);
        if (!files.containsKey(to)) {
            requireFree(to);
        }
        files.remove(from);
        files.put(to, moved);
    }

    @Override
    public synchronized void link(String existing, String name) throws IOException {
        requireFree(name);
        files.put(name, content(existing));
    }

    @Override
    public synchronized int linkCount(String name) throws IOException {
        return Collections.frequency(files.values(), content(name));
    }

    @Override
    public synchronized void delete(String name) throws IOException {
        if (files.remove(name) == null && !list(name).isEmpty()) {
            throw new DirectoryNotEmptyException(name);
        }
        directories.remove(name);
    }

    @Override
    public void syncDirectory(String directory) {}

    /// The free heap is not known before a collection, so this disk is never full.
    @Override
    public long usableBytes() {
        return 1L << 40;
    }

    @Override
    public synchronized Closeable lock(String name) throws IOException {
        if (!exists(name)) {
            create(name, WriteMode.BUFFERED).close();
        }
        Object holder = new Object();
        if (lockHolders.putIfAbsent(name, holder) != null) {
            throw new LockedException(name + " is held by another part of this process");
        }
        return () -> lockHolders.remove(name, holder);
    }

    @Override
    public String toString() {
        return "memory";
    }
}

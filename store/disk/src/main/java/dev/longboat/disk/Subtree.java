package dev.longboat.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/// Presents a directory of a disk as a disk of its own, with the same files under shorter names.
/// Error messages use the names of the disk beneath. Safe for concurrent use.
///
/// Lifetime: borrows the disk beneath; holds nothing.
///
/// @param directory need not exist yet
public record Subtree(Disk disk, String directory) implements Disk {
    private String below(String name) {
        return name.isEmpty() ? directory : directory + "/" + name;
    }

    @Override
    public DiskFile create(String name, WriteMode mode) throws IOException {
        return disk.create(below(name), mode);
    }

    @Override
    public DiskFile openToWrite(String name, WriteMode mode) throws IOException {
        return disk.openToWrite(below(name), mode);
    }

    @Override
    public DiskFile openToReadCached(String name) throws IOException {
        return disk.openToReadCached(below(name));
    }

    @Override
    public DiskFile openToRead(String name) throws IOException {
        return disk.openToRead(below(name));
    }

    @Override
    public void readWithReserve(String name, ByteBuffer target, long position) throws IOException {
        disk.readWithReserve(below(name), target, position);
    }

    @Override
    public boolean exists(String name) throws IOException {
        return disk.exists(below(name));
    }

    @Override
    public List<String> list(String name) throws IOException {
        return disk.list(below(name));
    }

    @Override
    public void createDirectory(String name) throws IOException {
        disk.createDirectory(below(name));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        disk.rename(below(from), below(to));
    }

    @Override
    public void replaceByCopy(String name, String copy) throws IOException {
        disk.replaceByCopy(below(name), below(copy));
    }

    @Override
    public void link(String existing, String name) throws IOException {
        disk.link(below(existing), below(name));
    }

    @Override
    public int linkCount(String name) throws IOException {
        return disk.linkCount(below(name));
    }

    @Override
    public void delete(String name) throws IOException {
        disk.delete(below(name));
    }

    @Override
    public void syncDirectory(String name) throws IOException {
        disk.syncDirectory(below(name));
    }

    @Override
    public long usableBytes() throws IOException {
        return disk.usableBytes();
    }

    @Override
    public Closeable lock(String name) throws IOException {
        return disk.lock(below(name));
    }

    @Override
    public Closeable lock(String name, Consumer<IOException> onLoss) throws IOException {
        return disk.lock(below(name), onLoss);
    }

    @Override
    public Closeable lockToRead(String name) throws IOException {
        return disk.lockToRead(below(name));
    }

    @Override
    public String toString() {
        return disk + "/" + directory;
    }
}

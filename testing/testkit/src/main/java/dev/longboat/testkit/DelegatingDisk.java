package dev.longboat.testkit;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// A disk that passes all calls to another one. Tests override methods to change its behaviour.
/// Safe for concurrent use if the other disk is.
public class DelegatingDisk implements Disk {
    private final Disk disk;

    public DelegatingDisk(Disk disk) {
        this.disk = disk;
    }

    /// Returns the disk that gets the next call.
    Disk delegate() {
        return disk;
    }

    /// Called with every file that is opened for writing, and may replace it.
    protected DiskFile written(DiskFile file) {
        return file;
    }

    /// Called with every file that is opened for reading, and may replace it.
    protected DiskFile read(DiskFile file) {
        return file;
    }

    @Override
    public DiskFile create(String name, WriteMode mode) throws IOException {
        return written(delegate().create(name, mode));
    }

    @Override
    public DiskFile openToWrite(String name, WriteMode mode) throws IOException {
        return written(delegate().openToWrite(name, mode));
    }

    @Override
    public DiskFile openToRead(String name) throws IOException {
        return read(delegate().openToRead(name));
    }

    @Override
    public boolean exists(String name) throws IOException {
        return delegate().exists(name);
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return delegate().list(directory);
    }

    @Override
    public void createDirectory(String name) throws IOException {
        delegate().createDirectory(name);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        delegate().rename(from, to);
    }

    @Override
    public void replaceByCopy(String name, String copy) throws IOException {
        delegate().replaceByCopy(name, copy);
    }

    @Override
    public void link(String existing, String name) throws IOException {
        delegate().link(existing, name);
    }

    @Override
    public int linkCount(String name) throws IOException {
        return delegate().linkCount(name);
    }

    @Override
    public void delete(String name) throws IOException {
        delegate().delete(name);
    }

    @Override
    public void syncDirectory(String directory) throws IOException {
        delegate().syncDirectory(directory);
    }

    @Override
    public long usableBytes() throws IOException {
        return delegate().usableBytes();
    }

    @Override
    public String toString() {
        return disk.toString();
    }

    @Override
    public Closeable lock(String name) throws IOException {
        return delegate().lock(name);
    }

    /// A file that passes all calls to another one. Safe for concurrent use if the other file is.
    public static class DelegatingFile implements DiskFile {
        private final DiskFile file;

        public DelegatingFile(DiskFile file) {
            this.file = file;
        }

        /// Returns the file that gets the next read or change.
        DiskFile delegate() {
            return file;
        }

        @Override
        public String name() {
            return file.name();
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return delegate().read(target, position);
        }

        @Override
        public int write(ByteBuffer source, long position) throws IOException {
            return delegate().write(source, position);
        }

        @Override
        public void sync(SyncKind kind) throws IOException {
            delegate().sync(kind);
        }

        @Override
        public void truncate(long size) throws IOException {
            delegate().truncate(size);
        }

        @Override
        public long size() throws IOException {
            return delegate().size();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}

package dev.longboat.backup.internal;

import dev.longboat.disk.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.SortedMap;

/// Where a [BackupRepository] keeps its objects: a directory, or a prefix in a bucket. An object is
/// written at once and never changed. Names have the form `folder/name`, and `toString` returns the
/// location for messages. Confined to one thread at a time.
public interface ObjectStore extends Closeable {
    /// Returns the objects of a folder: their sizes in bytes, by their names within the folder.
    SortedMap<String, Long> list(String folder) throws IOException;

    /// Returns those objects of a folder whose names sort after a text, as [#list] does.
    default SortedMap<String, Long> listAfter(String folder, String name) throws IOException {
        return list(folder).tailMap(name + '\0');
    }

    /// Returns the bytes of an object.
    ///
    /// @throws NoSuchFileException when there is none
    byte[] read(String name) throws IOException;

    /// Makes an object, unless the name is taken. Nobody sees a part of it, and it is durable when
    /// this returns.
    ///
    /// @return whether the object of this name has these bytes now
    boolean create(String name, byte[] bytes) throws IOException;

    /// Deletes an object, if it exists. No crash brings it back after this has returned.
    void delete(String name) throws IOException;

    @Override
    default void close() {}

    /// Returns the objects in the root of a disk, which must exist.
    static ObjectStore on(Disk disk) {
        return new DiskObjectStore(disk);
    }
}

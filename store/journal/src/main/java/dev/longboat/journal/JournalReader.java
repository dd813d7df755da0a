package dev.longboat.journal;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;

/// Reads the bytes that pointers refer to, in a journal that is not open. Safe for concurrent use.
///
/// Lifetime: owns its open files until closed; borrows the disk.
public final class JournalReader implements Closeable {
    private final SegmentReaders readers;

    public JournalReader(Disk disk, UUID store) {
        this.readers = new SegmentReaders(disk, store, JournalOptions.defaults().readHandlesMax());
    }

    /// Reads all bytes that `pointer` refers to into `target`, at its position.
    ///
    /// @throws DamagedFileException when they are not the bytes for which the pointer was made (J8)
    public void read(Pointer pointer, ByteBuffer target) throws IOException {
        readers.read(pointer, target);
    }

    /// Like [#read], but through the page cache.
    public byte[] readCached(Pointer pointer) throws IOException {
        return readers.readCached(pointer, Position.START);
    }

    @Override
    public void close() throws IOException {
        readers.close();
    }
}

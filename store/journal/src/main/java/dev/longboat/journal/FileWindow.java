package dev.longboat.journal;

import dev.longboat.disk.AlignedBuffers;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;

/// A window that moves along a file, so that reading many small pieces needs few reads of the disk.
/// Confined to the thread that opened it.
///
/// Lifetime: borrows the file; owns its memory until closed.
final class FileWindow implements Closeable {
    private static final int BYTES = 1 << 20;

    private final DiskFile file;
    private final int limit;

    private Arena windowArena = Arena.ofConfined();
    private ByteBuffer window;
    private int start;
    private int loaded;

    /// @param limit the offset up to which the file may be read
    FileWindow(DiskFile file, int limit) {
        this.file = file;
        this.limit = limit;
        int bytes = (int) AlignedBuffers.roundUp(Math.clamp(limit, Disk.BLOCK_BYTES, BYTES));
        this.window = AlignedBuffers.allocate(windowArena, bytes);
    }

    DiskFile file() {
        return file;
    }

    int limit() {
        return limit;
    }

    /// Makes sure that the window contains the `length` bytes from `offset`.
    ///
    /// @return false when they reach beyond the limit or the end of the file
    boolean load(int offset, int length) throws IOException {
        if (offset > limit - length) {
            return false;
        }
        if (offset >= start && offset + length <= start + loaded) {
            return true;
        }
        int from = offset & -Disk.BLOCK_BYTES;
        reserve(offset - from + length);
        window.clear().limit(Math.min(window.capacity(), limit - from));
        start = from;
        loaded = 0;
        while (window.hasRemaining()) {
            int count = file.read(window, (long) start + loaded);
            if (count < 0) {
                break;
            }
            loaded += count;
        }
        return offset + length <= start + loaded;
    }

    /// The bytes of the window. The byte at `offset` in the file is at `at(offset)`.
    ByteBuffer bytes() {
        return window;
    }

    int at(int offset) {
        return offset - start;
    }

    @SuppressWarnings("MustBeClosedChecker") // The window closes its arena.
    private void reserve(int bytes) {
        if (bytes > window.capacity()) {
            Arena larger = Arena.ofConfined();
            window = AlignedBuffers.allocate(larger, (int) AlignedBuffers.roundUp(bytes));
            windowArena.close();
            windowArena = larger;
        }
    }

    @Override
    public void close() {
        windowArena.close();
    }
}

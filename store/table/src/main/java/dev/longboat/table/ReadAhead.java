package dev.longboat.table;

import dev.longboat.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/// Reads a file from front to back through a window. A read that is not inside the window moves it
/// there, and also reads what follows. Confined to one thread at a time.
final class ReadAhead {
    static final int WINDOW_BYTES = 256 << 10;

    private final DiskFile file;
    private final long end;
    private final int windowBytes;
    private byte[] window = new byte[0];
    private long start;
    private int filled;

    /// @param end the offset at which reading ahead stops
    /// @param windowBytes 0 to read only what is asked for
    ReadAhead(DiskFile file, long end, int windowBytes) {
        this.file = file;
        this.end = end;
        this.windowBytes = windowBytes;
    }

    /// Copies `length` bytes from `offset` to the start of `target`.
    void read(long offset, byte[] target, int length) throws IOException {
        if (offset < start || offset + length > start + filled) {
            fill(offset, length);
        }
        System.arraycopy(window, Math.toIntExact(offset - start), target, 0, length);
    }

    private void fill(long offset, int length) throws IOException {
        int wanted = (int) Math.max(length, Math.min(windowBytes, end - offset));
        if (window.length < wanted) {
            window = new byte[wanted];
        }
        filled = 0;
        file.readFully(ByteBuffer.wrap(window, 0, wanted), offset);
        start = offset;
        filled = wanted;
    }
}

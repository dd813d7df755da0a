package dev.longboat.engine.internal.lsm;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Pointer;
import dev.longboat.rows.Change;
import dev.longboat.rows.ExtentMap;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Stored;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Predicate;

/// Reads the values to which rows point, without any cache, and reports the damaged ones. Confined
/// to one thread.
public final class ValueCheck {
    private final Source source;
    private final Predicate<Pointer> concerned;
    private ByteBuffer buffer = ByteBuffer.allocate(64 << 10);
    private long values;

    /// The source from which values are read.
    @FunctionalInterface
    public interface Source {
        /// Fills the target with the bytes to which a pointer refers.
        ///
        /// @throws DamagedFileException when the bytes are not those that were written
        void read(Pointer pointer, ByteBuffer target) throws IOException;
    }

    /// Is told of the rows whose values are damaged.
    @FunctionalInterface
    public interface Damage {
        void of(byte[] storedKey, long revision, DamagedFileException damage);
    }

    /// @param concerned selects the pointers that are followed. The maps of large values are always
    ///     read, because they tell where the pieces are
    public ValueCheck(Source source, Predicate<Pointer> concerned) {
        this.source = source;
        this.concerned = concerned;
    }

    /// The number of values that were read. Values in rows do not count.
    public long values() {
        return values;
    }

    /// Reads the value of every row.
    ///
    /// @param rows a cursor at any position; the check begins at the first row
    public void check(RowCursor rows, Damage damage) throws IOException {
        for (rows.seekFirst(); rows.valid(); rows.next()) {
            if (VersionReader.changeAt(rows) instanceof Change.Put put) {
                try {
                    check(put.value());
                } catch (DamagedFileException e) {
                    damage.of(rows.key().clone(), rows.revision(), e);
                }
            }
        }
    }

    /// Reads one value.
    ///
    /// @throws DamagedFileException when it is damaged
    public void check(Stored value) throws IOException {
        switch (value) {
            case Stored.Inline _, Stored.Uploaded _ -> {}
            case Stored.Framed(Pointer pointer) -> {
                if (concerned.test(pointer)) {
                    read(pointer);
                    values++;
                }
            }
            case Stored.Scattered scattered -> check(scattered);
            case Stored.Compressed compressed -> check(compressed.bytes());
        }
    }

    private void check(Stored.Scattered scattered) throws IOException {
        Pointer map = scattered.map();
        read(map);
        values++;
        try {
            ByteBuffer pieces = buffer.slice(0, map.length()).order(ByteOrder.LITTLE_ENDIAN);
            for (Piece piece : ExtentMap.decode(pieces, scattered.length(), scattered.compressed())) {
                if (concerned.test(piece.pointer())) {
                    read(piece.pointer());
                }
            }
        } catch (IllegalArgumentException e) {
            throw new DamagedFileException(
                    JournalFiles.nameOf(map.segment()), map.offset(), "the map of a large value: " + e.getMessage());
        }
    }

    private void read(Pointer pointer) throws IOException {
        if (buffer.capacity() < pointer.length()) {
            buffer = ByteBuffer.allocate(Math.max(pointer.length(), 2 * buffer.capacity()));
        }
        source.read(pointer, buffer.clear().limit(pointer.length()));
    }
}

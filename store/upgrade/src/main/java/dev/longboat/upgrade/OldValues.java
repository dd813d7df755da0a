package dev.longboat.upgrade;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.JournalReader;
import dev.longboat.journal.Pointer;
import dev.longboat.rows.Change;
import dev.longboat.rows.ExtentMap;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Stored;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/// Reads the values to which old rows point. Pointers and maps are the same in both formats.
///
/// Confined to one thread. Lifetime: owns its open files until closed.
final class OldValues implements Closeable {
    private final JournalReader journal;
    private final DamagedValues damaged;

    OldValues(OldStore store) {
        this.journal = new JournalReader(store.disk(), store.id());
        this.damaged = new DamagedValues(store, this);
    }

    /// Reads the bytes to which a pointer refers, and checks them.
    ByteBuffer read(Pointer pointer) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(pointer.length());
        journal.read(pointer, bytes);
        return bytes.flip();
    }

    /// Reads the map of a large value.
    static List<Piece> pieces(Stored.Scattered value, ValueWriter.Source journal) throws IOException {
        Pointer map = value.map();
        try {
            return ExtentMap.decode(journal.read(map), value.length(), value.compressed());
        } catch (IllegalArgumentException e) {
            throw new DamagedFileException(
                    JournalFiles.nameOf(map.segment()), map.offset(), "the map of a large value: " + e.getMessage());
        }
    }

    /// Returns pointers to everything that a row has in the journal.
    List<Pointer> pointers(Change change) throws IOException {
        return change instanceof Change.Put put ? pointers(put.value()) : List.of();
    }

    private List<Pointer> pointers(Stored value) throws IOException {
        return switch (value) {
            case Stored.Inline _, Stored.Uploaded _ -> List.of();
            case Stored.Framed(Pointer pointer) -> List.of(pointer);
            case Stored.Compressed compressed -> pointers(compressed.bytes());
            case Stored.Scattered scattered ->
                Stream.concat(
                                Stream.of(scattered.map()),
                                pieces(scattered, this::read).stream().map(Piece::pointer))
                        .toList();
        };
    }

    /// Reads everything that a row has in the journal, and returns whether it has anything there.
    boolean check(Change change) throws IOException {
        List<Pointer> pointers = pointers(change);
        for (Pointer pointer : pointers) {
            var _ = read(pointer);
        }
        return !pointers.isEmpty();
    }

    /// Does what [DamagedValues#substitute] says.
    Change substitute(byte[] key, Change.Put put, DamagedFileException damage) throws IOException {
        return damaged.substitute(key, put, damage);
    }

    @Override
    public void close() throws IOException {
        journal.close();
    }
}

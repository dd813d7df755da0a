package dev.longboat.engine.internal.lsm;

import dev.longboat.journal.Pointer;
import dev.longboat.rows.Draft;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Stored;
import dev.longboat.rows.UploadMaps;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Says where the values of an entry lie while that is decoded: in their rows, or in the journal.
/// Those in the entry itself also enter the value cache. Confined to one thread at a time.
final class ValuePlaces implements EntryCodec.Places {
    private final PlacedEntry entry;
    private final ValueReader values;
    private final int inlineBytesMax;

    /// The values that stay in the entry.
    private final List<Pointer> framed = new ArrayList<>();

    /// The maps and pieces of the values that were uploaded before it.
    private final List<Pointer> uploaded = new ArrayList<>();

    ValuePlaces(PlacedEntry entry, ValueReader values, int inlineBytesMax) {
        this.entry = entry;
        this.values = values;
        this.inlineBytesMax = inlineBytesMax;
    }

    @Override
    public Stored value(int offset, ByteBuffer bytes) {
        if (bytes.remaining() <= inlineBytesMax) {
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(bytes.position(), copy);
            return new Stored.Inline(copy);
        }
        Pointer pointer = Pointer.to(entry.at().plus(offset), entry.generation(), bytes);
        framed.add(pointer);
        values.remember(pointer, bytes.duplicate());
        return new Stored.Framed(pointer);
    }

    @Override
    public Stored uploaded(long upload, long length) {
        UploadMaps.Mapped mapped = entry.maps().of(upload, length);
        uploaded.add(mapped.value().map());
        mapped.pieces().forEach(piece -> uploaded.add(piece.pointer()));
        return mapped.value();
    }

    @Override
    public Draft draft(long id, long chunks) {
        return entry.draft().committed(id, chunks);
    }

    /// Tells the memtable with the entry's rows to which bytes of the journal they refer.
    void referFrom(Memtable memtable) {
        long bytes = 0;
        for (Pointer pointer : framed) {
            bytes += pointer.length();
        }
        if (bytes > 0) {
            memtable.refer(entry.at().segment(), bytes);
        }
        for (Pointer pointer : uploaded) {
            memtable.refer(pointer.segment(), pointer.length());
        }
        if (!entry.draft().chunks().isEmpty()) {
            // A draft does not say how many bytes of each segment it needs. The first merge counts
            // them.
            entry.draft().segments().forEach(segment -> memtable.refer(segment, 0));
        }
    }

    /// Takes the values out of the cache again, because the entry was not written.
    void forget() {
        framed.forEach(values::forget);
    }
}

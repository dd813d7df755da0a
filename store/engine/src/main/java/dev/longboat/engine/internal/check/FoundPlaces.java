package dev.longboat.engine.internal.check;

import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.rows.Draft;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Stored;
import dev.longboat.rows.UploadMaps;
import java.nio.ByteBuffer;

/// Says where the values of an entry lie that was found in a stopped store. Confined to one
/// thread.
///
/// @param counts whether the rows of a draft that the entry commits are wanted
public record FoundPlaces(Position at, int generation, UploadMaps maps, Draft draft, boolean counts)
        implements EntryCodec.Places {
    @Override
    public Stored value(int offset, ByteBuffer bytes) {
        return new Stored.Framed(Pointer.to(at.plus(offset), generation, bytes));
    }

    @Override
    public Stored uploaded(long upload, long length) {
        return maps.of(upload, length).value();
    }

    /// The chunks of an entry that no longer counts may be gone already.
    @Override
    public Draft draft(long id, long count) {
        return counts ? draft.committed(id, count) : Draft.NONE;
    }
}

package dev.longboat.engine.internal.lsm;

import dev.longboat.journal.Position;
import dev.longboat.rows.Draft;
import dev.longboat.rows.UploadMaps;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// An entry with its place in this node's journal. Immutable.
///
/// @param before a position where a batch begins; everything that belongs to the entry lies after
///     it
/// @param at the position of the payload, which may not be written yet
/// @param generation the generation of the segment in which the payload lies
/// @param payload the payload, little-endian
/// @param maps the maps of the uploads whose values the entry puts
/// @param draft the draft that the entry commits; [Draft#NONE] when it commits none
public record PlacedEntry(
        long term,
        long index,
        Position before,
        Position at,
        int generation,
        ByteBuffer payload,
        UploadMaps maps,
        Draft draft) {
    /// Returns the same entry with its own copy of the payload, which was only lent to this one.
    public PlacedEntry kept() {
        ByteBuffer copy = ByteBuffer.allocate(payload.remaining()).order(ByteOrder.LITTLE_ENDIAN);
        copy.put(payload.duplicate()).flip();
        return new PlacedEntry(term, index, before, at, generation, copy, maps, draft);
    }
}

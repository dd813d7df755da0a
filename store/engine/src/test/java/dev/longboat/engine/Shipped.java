package dev.longboat.engine;

import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.lsm.PlacedEntry;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.revert.DraftWriter;
import dev.longboat.journal.Pointer;
import dev.longboat.rows.Draft;
import dev.longboat.rows.DraftChunk;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An entry that is sent from one node to another, with the large values that it puts, and the
/// draft that it commits. Immutable.
record Shipped(long term, long index, byte[] payload, List<Value> values, Draft draft) {
    /// A large value, as its stored pieces.
    record Value(long upload, long length, List<Part> parts) {}

    record Part(byte[] stored, int compression, int length) {}

    /// Reads an entry and its large values from a node's journal.
    static Shipped of(PlacedEntry entry, Store node) throws IOException {
        byte[] payload = new byte[entry.payload().remaining()];
        entry.payload().duplicate().get(payload);
        List<Value> values = new ArrayList<>();
        for (Stored.Uploaded value : entry.maps().uploads()) {
            List<Part> parts = new ArrayList<>();
            for (Piece piece : value.pieces()) {
                parts.add(new Part(node.parts.values().readOnce(piece.pointer()), piece.compression(), piece.length()));
            }
            values.add(new Value(value.upload(), value.length(), parts));
        }
        return new Shipped(entry.term(), entry.index(), payload, values, entry.draft());
    }

    /// Appends the entry to the journal of another node, after its large values, or after the draft
    /// that it commits. The old values of a draft are already there.
    void append(Store node) throws IOException {
        EntryLog log = node.parts.log();
        if (draft.equals(Draft.NONE)) {
            append(log);
            return;
        }
        log.commit(index - 1); // The leader had committed what comes before, or it could not have made the draft.
        TableSet set = node.parts.state().hold();
        try {
            DraftWriter writer = new DraftWriter(node.parts.values(), node.parts.extentBytes(), Optional.empty());
            for (DraftChunk chunk : draft.chunks()) {
                writer.translate(chunk, set);
            }
            log.append(writer.finish(draft.id()));
            append(log);
        } finally {
            node.parts.state().release(set);
        }
    }

    private void append(EntryLog log) throws IOException {
        List<Stored.Uploaded> uploads = new ArrayList<>();
        for (Value value : values) {
            List<Piece> pieces = new ArrayList<>();
            for (Part part : value.parts()) {
                Pointer place = log.append(value.upload(), pieces.size(), ByteBuffer.wrap(part.stored()));
                pieces.add(new Piece(place, part.compression(), part.length()));
            }
            uploads.add(new Stored.Uploaded(value.upload(), value.length(), pieces));
        }
        log.sync();
        log.append(term, uploads, payload.length, target -> target.put(payload));
        log.keepLast();
        log.sync();
    }
}

package dev.longboat.engine.internal.lsm;

import dev.longboat.rows.Draft;
import dev.longboat.rows.DraftChunk;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// The chunks of the newest draft in a journal. Only one draft is made at a time. So when the first
/// chunk of another one comes, no entry will ever commit those before. Confined to one thread at a
/// time.
public final class DraftChunks {
    private long draft;
    private final List<DraftChunk> chunks = new ArrayList<>();

    /// Adds a chunk after the one before it. A chunk for which there was no room may come again.
    /// Those that follow a gap belong to a draft that was given up, and are ignored.
    void add(long id, int number, DraftChunk chunk) {
        if (number == 0) {
            draft = id;
        }
        boolean follows = id == draft && number >= 0 && number <= chunks.size();
        chunks.subList(follows ? number : 0, chunks.size()).clear();
        if (follows) {
            chunks.add(chunk);
        }
    }

    /// Adds the chunk in the payload of a frame.
    ///
    /// @throws IllegalArgumentException when the payload is not a chunk
    public void add(ByteBuffer payload) {
        add(DraftChunk.draft(payload), DraftChunk.number(payload), DraftChunk.decode(payload));
    }

    /// Returns the draft, as far as its chunks are here.
    public Draft draft() {
        return new Draft(draft, chunks);
    }

    void clear() {
        chunks.clear();
    }
}

package dev.longboat.engine.internal.revert;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.engine.internal.base.MemoryBudget;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.rows.Change;
import dev.longboat.rows.Draft;
import dev.longboat.rows.DraftChunk;
import dev.longboat.rows.DraftRow;
import dev.longboat.rows.RowCodec;
import dev.longboat.rows.RowSource;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Makes a [Draft] in limited memory. Confined to one thread.
public final class DraftWriter {
    /// The heap that a row counts for besides its key and payload: in its chunk and in the
    /// memtable.
    static final int ROW_OVERHEAD_BYTES = 192;
    private final ValueReader values;
    private final int chunkBytes;
    private final Optional<MemoryBudget> memory;
    private final List<DraftChunk> chunks = new ArrayList<>();
    private final Set<Integer> segments = new TreeSet<>();
    private ByteBuffer rows = ByteBuffer.allocate(0);
    private long bytes;
    private long keyBytes;
    private int count;

    /// @param chunkBytes the size of a chunk; one with a single row may be larger
    /// @param memory limits the rows; empty if the caller does, or for the draft of another node
    public DraftWriter(ValueReader values, int chunkBytes, Optional<MemoryBudget> memory) {
        this.values = values;
        this.chunkBytes = chunkBytes;
        this.memory = memory;
    }

    /// Adds what happens to the next key.
    ///
    /// @param valueRevision as in [DraftRow]
    /// @throws InvalidRequestException when the rows take more memory than one transaction may
    public void add(byte[] storedKey, int keysDelta, long valueRevision, Change change) throws IOException {
        DraftRow row = DraftRow.of(storedKey, keysDelta, valueRevision, change);
        bytes += storedKey.length + row.payload().remaining() + ROW_OVERHEAD_BYTES;
        keyBytes += storedKey.length;
        if (memory.isPresent() && exceeds(memory.get())) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.TRANSACTION_TOO_LARGE,
                    "this would change more than " + count + " keys at once, which is all that fits into"
                            + " memory: take a smaller range, or give the store more memory and heap");
        }
        if (row.bytesMax() > rows.remaining()) {
            endChunk();
            rows = ByteBuffer.allocate(Math.max(chunkBytes - DraftChunk.HEAD_BYTES, row.bytesMax()));
        }
        row.encode(rows);
        count++;
        if (change instanceof Change.Put put) {
            refer(put.value());
        }
    }

    /// Whether the rows so far take more memory than one transaction may.
    boolean exceeds(MemoryBudget budget) {
        return !budget.holdsDraft(bytes, keyBytes);
    }

    private void refer(Stored value) throws IOException {
        switch (value) {
            case Stored.Inline _, Stored.Uploaded _ -> {}
            case Stored.Framed(var pointer) -> segments.add(pointer.segment());
            case Stored.Compressed compressed -> refer(compressed.bytes());
            case Stored.Scattered scattered -> {
                segments.add(scattered.map().segment());
                UnreadableException.unlessDamaged(() -> values.pieces(scattered))
                        .forEach(piece -> segments.add(piece.pointer().segment()));
            }
        }
    }

    private void endChunk() {
        if (rows.position() > 0) {
            if (rows.position() < rows.capacity() / 2) { // A replica keeps the chunk for long.
                rows = ByteBuffer.allocate(rows.position()).order(rows.order()).put(rows.flip());
            }
            chunks.add(new DraftChunk(List.copyOf(segments), rows.flip()));
            segments.clear();
        }
    }

    /// Returns the draft. Nothing can be added any more.
    public Draft finish(long id) {
        endChunk();
        return new Draft(id, chunks);
    }

    /// Adds the next chunk of another node's draft, with the values where they are on this one. The
    /// store must be at the revision on which the draft builds.
    ///
    /// @param set finds the older versions whose values come back
    /// @return this writer
    public DraftWriter translate(DraftChunk chunk, RowSource set) throws IOException {
        for (DraftRow row : chunk.decodedRows()) {
            add(row, set);
        }
        return this;
    }

    private void add(DraftRow row, RowSource set) throws IOException {
        Change change = RowCodec.decode(0, row.ordinal(), row.stamp(), row.payload());
        if (change instanceof Change.Put put && row.valueRevision() > 0) { // A new author's name is in its row.
            Change older = set.find(row.storedKey(), row.valueRevision()).orElseThrow();
            if (!(older instanceof Change.Put from) || from.at().revision() != row.valueRevision()) {
                throw new IllegalStateException(
                        "no version of revision " + row.valueRevision() + " of " + StoredKeys.shown(row.storedKey()));
            }
            change = new Change.Put(put.at(), put.createRevision(), put.version(), put.lease(), from.value());
        }
        add(row.storedKey(), row.keysDelta(), row.valueRevision(), change);
    }
}

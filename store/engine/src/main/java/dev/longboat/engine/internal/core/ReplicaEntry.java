package dev.longboat.engine.internal.core;

import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.lsm.PlacedEntry;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.revert.DraftWriter;
import dev.longboat.engine.internal.wire.Part;
import dev.longboat.journal.Pointer;
import dev.longboat.rows.Draft;
import dev.longboat.rows.DraftChunk;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An entry in the journal of a `Replica`, from where it can be sent to others. Its *parts* go
/// ahead of it: the pieces of the large values that it puts, or the chunks of the draft that it
/// commits. Confined to the store-journal thread.
///
/// Lifetime: keeps the segments with its bytes until it is closed.
public final class ReplicaEntry implements AutoCloseable {
    /// How many bytes of the journal weigh as much as one of the heap.
    private static final int HEAP_WEIGHT = 16;

    /// About how much heap an entry takes without its chunks.
    private static final int HEAP_BYTES = 256;

    private final EntryLog log;
    private final long term;
    private final long index;
    private final Optional<String> note;
    private final Pointer place;
    private final List<Part> parts = new ArrayList<>();
    private final Set<Integer> segments;
    private long weight;

    /// The payload, while it is kept in memory.
    private @Nullable ByteBuffer payload;

    private ReplicaEntry(EntryLog log, PlacedEntry entry) {
        this.log = log;
        this.term = entry.term();
        this.index = entry.index();
        this.payload = entry.payload();
        this.note = noteIn(entry.payload());
        this.place = Pointer.to(entry.at(), entry.generation(), entry.payload());
        this.weight = HEAP_WEIGHT * HEAP_BYTES + (long) place.length();
        Set<Integer> used = new HashSet<>(Set.of(place.segment()));
        List<Stored.Uploaded> uploads = entry.maps().uploads();
        parts.addAll(Part.of(uploads, log));
        for (Stored.Uploaded value : uploads) {
            for (Piece piece : value.pieces()) {
                used.add(piece.pointer().segment());
                weight += piece.pointer().length();
            }
        }
        for (DraftChunk chunk : entry.draft().chunks()) {
            parts.add(Part.of(entry.draft().id(), chunk.rows()));
            weight += (long) HEAP_WEIGHT * chunk.rows().capacity();
        }
        this.segments = Set.copyOf(used);
        log.pins().referByEntry(segments);
    }

    /// Keeps the last entry of a log, which is not committed yet.
    public static ReplicaEntry keepLast(EntryLog log) {
        log.keepLast();
        return new ReplicaEntry(log, log.last());
    }

    /// Returns the note in the payload of an entry; empty when it is an entry of the store.
    public static Optional<String> noteIn(ByteBuffer payload) {
        return EntryCodec.note(payload);
    }

    public long term() {
        return term;
    }

    public long index() {
        return index;
    }

    /// The note that this entry is; empty when it is an entry of the store.
    public Optional<String> note() {
        return note;
    }

    /// What it costs to keep the entry: its bytes in the journal, and 16 times those on the heap.
    public long weight() {
        return weight;
    }

    /// Returns the payload, which means the same on every replica.
    public ByteBuffer payload() throws IOException {
        if (payload != null) {
            return payload.duplicate();
        }
        byte[] bytes = new byte[place.length()];
        log.journal().readUrgently(place, ByteBuffer.wrap(bytes));
        return ByteBuffer.wrap(bytes);
    }

    /// Drops the payload from memory. It must be durable, because it is read from now on.
    public void unload() {
        payload = null;
    }

    public int partCount() {
        return parts.size();
    }

    /// Returns a part, for [Parts#add] on another replica.
    public ByteBuffer part(int number) throws IOException {
        return parts.get(number).read();
    }

    /// Releases the segments. To be called once.
    @Override
    public void close() {
        log.pins().releaseByEntry(segments);
    }

    /// The parts of another replica's entry or request that have come so far. Confined to the
    /// store-journal thread.
    ///
    /// Lifetime: keeps the segments with the pieces, and with the values that a draft brings back,
    /// until it is closed.
    public static final class Parts implements AutoCloseable {
        private final EntryLog log;
        private final SegmentPins.Range pinned;
        private final Map<Long, List<Piece>> uploads = new LinkedHashMap<>();
        private final Queue<DraftChunk> untranslated = new ArrayDeque<>();
        private int chunkCount;
        private long unwrittenBytes;
        private long draft;
        private @Nullable Translation translation;

        /// @param set finds the values that come back, and keeps their segments
        private record Translation(AppliedState state, TableSet set, DraftWriter writer) {}

        public Parts(EntryLog log) {
            this.log = log;
            this.pinned = log.pins().pin();
        }

        /// Takes the next part. Its pieces are durable when this returns.
        public void add(ByteBuffer part) throws IOException {
            ByteBuffer source = part.duplicate().order(ByteOrder.LITTLE_ENDIAN);
            while (source.hasRemaining()) {
                addNext(source);
            }
            log.sync();
        }

        private void addNext(ByteBuffer source) throws IOException {
            byte kind = source.get();
            long id = source.getLong();
            switch (kind) {
                case Part.PIECE -> addPiece(id, source);
                case Part.EMPTY -> uploads.put(id, List.of());
                case Part.CHUNK -> {
                    draft = id;
                    chunkCount++;
                    unwrittenBytes += Part.HEAD_BYTES + source.remaining();
                    untranslated.add(new DraftChunk(List.of(), take(source, source.remaining())));
                }
                default -> throw new IllegalArgumentException("a part of unknown kind " + kind);
            }
        }

        private void addPiece(long upload, ByteBuffer source) throws IOException {
            List<Piece> pieces = uploads.computeIfAbsent(upload, _ -> new ArrayList<>());
            int compression = Byte.toUnsignedInt(source.get());
            int length = source.getInt();
            Pointer stored = log.append(upload, pieces.size(), take(source, source.getInt()));
            pinned.cover(stored.segment());
            pieces.add(new Piece(stored, compression, length));
        }

        private static ByteBuffer take(ByteBuffer source, int bytes) {
            ByteBuffer taken = source.slice(source.position(), bytes);
            source.position(source.position() + bytes);
            return taken;
        }

        public List<Stored.Uploaded> uploads() {
            List<Stored.Uploaded> values = new ArrayList<>();
            uploads.forEach((id, pieces) -> values.add(new Stored.Uploaded(
                    id, pieces.stream().mapToLong(Piece::length).sum(), pieces)));
            return values;
        }

        /// About how many bytes of these parts are written only with their entry.
        public long unwrittenBytes() {
            return unwrittenBytes;
        }

        public boolean hasChunks() {
            return chunkCount > 0;
        }

        /// Looks up where the values are on this node, for the chunks that have come since the last
        /// call.
        ///
        /// @throws UnreadableException when they cannot be read
        public void translate(OpenStore store) throws IOException {
            if (translation == null) {
                DraftWriter writer = new DraftWriter(store.values(), store.extentBytes(), Optional.empty());
                translation = new Translation(store.state(), store.state().hold(), writer);
            }
            Translation begun = translation;
            while (!untranslated.isEmpty()) {
                DraftChunk chunk = untranslated.remove();
                UnreadableException.unlessDamaged(() -> begun.writer().translate(chunk, begun.set()));
            }
        }

        public Draft translated() {
            if (translation == null || !untranslated.isEmpty()) {
                throw new IllegalStateException("the draft has not been translated");
            }
            return translation.writer().finish(draft).committed(draft, chunkCount);
        }

        @Override
        public void close() {
            pinned.close();
            if (translation != null) {
                translation.state().release(translation.set());
            }
        }
    }
}

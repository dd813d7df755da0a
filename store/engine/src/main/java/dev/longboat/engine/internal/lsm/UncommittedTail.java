package dev.longboat.engine.internal.lsm;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.MemoryDisk;
import dev.longboat.disk.Randomness;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.FrameHead;
import dev.longboat.journal.FrameType;
import dev.longboat.journal.Journal;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.JournalOptions;
import dev.longboat.journal.Position;
import dev.longboat.journal.SegmentChain;
import dev.longboat.rows.Draft;
import dev.longboat.rows.DraftChunk;
import dev.longboat.rows.Stored;
import dev.longboat.rows.UploadMaps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/// Writes the uncommitted entries of a replica from memory into a segment for a snapshot. No flush
/// can pass these entries before they are committed, and their commit may need that snapshot. So it
/// must not depend on their frames in the sender's journal. The pieces of large values are not in
/// memory, and stay where they are. Confined to the store-journal thread.
public final class UncommittedTail {
    /// The largest segment there can be, so that one is enough.
    private static final int SEGMENT_BYTES = 1 << 30;

    private final List<Frame> frames = new ArrayList<>();
    private final Randomness randomness;

    private record Frame(FrameHead head, int bytes, Consumer<ByteBuffer> encoding) {}

    /// The chain of a journal that consists of this segment.
    private record Alone(int nextSegmentId) implements SegmentChain {
        @Override
        public List<ChainedSegment> segments() {
            return List.of();
        }

        @Override
        public void extend(int endOfLast, ChainedSegment next) throws IOException {
            if (next.id() != nextSegmentId) {
                throw new IOException("the uncommitted entries do not fit into one segment");
            }
        }
    }

    public UncommittedTail(EntryLog log, Randomness randomness) {
        this.randomness = randomness;
        log.uncommitted().forEach(this::add);
    }

    private void add(PlacedEntry entry) {
        Draft draft = entry.draft();
        for (int i = 0; i < draft.chunks().size(); i++) {
            DraftChunk chunk = draft.chunks().get(i);
            int number = i;
            add(FrameType.CHUNK, 0, 0, chunk.bytes(), to -> chunk.encode(to, draft.id(), number));
        }
        for (Stored.Uploaded value : entry.maps().uploads()) {
            add(FrameType.MAP, entry.term(), 0, UploadMaps.bytes(value), to -> UploadMaps.encode(to, value));
        }
        ByteBuffer payload = entry.payload();
        add(FrameType.ENTRY, entry.term(), entry.index(), payload.remaining(), to -> to.put(payload.duplicate()));
    }

    private void add(FrameType type, long term, long index, int bytes, Consumer<ByteBuffer> encoding) {
        frames.add(new Frame(new FrameHead(type, EntryLog.GROUP, term, index), bytes, encoding));
    }

    public boolean isEmpty() {
        return frames.isEmpty();
    }

    /// Returns the whole file of a segment of the first generation.
    public ByteBuffer segment(UUID store, int id) throws IOException {
        Disk memory = new MemoryDisk();
        int frameBytesMax = frames.stream().mapToInt(Frame::bytes).max().orElse(1);
        JournalOptions options = new JournalOptions(SEGMENT_BYTES, frameBytesMax, 0, 1);
        try (Journal journal =
                Journal.open(memory, randomness, store, new Alone(id), Position.START, options, (_, _, _, _) -> {})) {
            for (Frame frame : frames) {
                frame.encoding().accept(journal.begin(frame.bytes()));
                journal.end(frame.head());
            }
            journal.mark();
            ByteBuffer bytes = ByteBuffer.allocate(journal.durable().offset());
            try (DiskFile file = memory.openToRead(JournalFiles.nameOf(id))) {
                file.readFully(bytes, 0);
            }
            return bytes.flip();
        }
    }
}

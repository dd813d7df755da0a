package dev.longboat.upgrade;

import dev.longboat.disk.Disk;
import dev.longboat.disk.Randomness;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.FrameHead;
import dev.longboat.journal.FrameType;
import dev.longboat.journal.Journal;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.JournalOptions;
import dev.longboat.journal.JournalVerifier;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.journal.SegmentChain;
import dev.longboat.rows.ExtentMap;
import dev.longboat.rows.Piece;
import dev.longboat.rows.Stored;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Writes values to a new journal, many small ones to an extent, as a merge does when it moves
/// them. The chain of segments is kept in memory until the new manifest lists it.
///
/// Confined to one thread. Lifetime: owns the journal until closed.
public final class ValueWriter implements SegmentChain, Closeable {
    /// The upload id, the number and a zero with which an extent begins. All are 0 here.
    private static final int EXTENT_HEAD_BYTES = 16;

    private static final int EXTENT_BYTES = 1 << 20;

    private final Disk disk;
    private final UUID store;
    private final Randomness randomness;
    private final List<ChainedSegment> segments = new ArrayList<>();
    private int nextSegment;
    private JournalOptions options;
    private Journal journal;

    /// The extent that is being filled; null between extents.
    private @Nullable ByteBuffer extent;

    /// @param disk has no journal yet
    public ValueWriter(Disk disk, UUID store, int firstSegment, JournalOptions options, Randomness randomness)
            throws IOException {
        this.disk = disk;
        this.store = store;
        this.randomness = randomness;
        this.nextSegment = firstSegment;
        this.options = options.withZeroAheadBytes(0);
        this.journal = open(Position.START);
    }

    private Journal open(Position from) throws IOException {
        return Journal.open(disk, randomness, store, this, from, options, (_, _, _, _) -> {});
    }

    /// Reads the bytes to which a pointer into the old journal refers, and checks them.
    @FunctionalInterface
    public interface Source {
        ByteBuffer read(Pointer pointer) throws IOException;
    }

    /// Copies a value, and returns its new place, which is durable after [#finish]. Compressed
    /// bytes stay as they are.
    ///
    /// @param written is told of each part that is appended
    public Stored copy(Stored value, Source old, Consumer<Pointer> written) throws IOException {
        return switch (value) {
            case Stored.Inline _, Stored.Uploaded _ -> value;
            case Stored.Framed(Pointer pointer) -> new Stored.Framed(append(old.read(pointer), written));
            case Stored.Compressed compressed -> compressed.at(copy(compressed.bytes(), old, written));
            case Stored.Scattered scattered -> {
                List<Piece> pieces = new ArrayList<>();
                for (Piece piece : OldValues.pieces(scattered, old)) {
                    pieces.add(piece.at(append(old.read(piece.pointer()), written)));
                }
                Pointer map = append(ExtentMap.encode(pieces, scattered.compressed()), written);
                yield new Stored.Scattered(scattered.length(), map, scattered.compressed());
            }
        };
    }

    private Pointer append(ByteBuffer bytes, Consumer<Pointer> written) throws IOException {
        ByteBuffer target = extent;
        if (target == null || target.remaining() < bytes.remaining()) {
            target = beginExtent(EXTENT_HEAD_BYTES + bytes.remaining());
        }
        Pointer pointer = Pointer.to(journal.payloadPosition().plus(target.position()), journal.generation(), bytes);
        target.put(bytes);
        written.accept(pointer);
        return pointer;
    }

    private ByteBuffer beginExtent(int bytesMin) throws IOException {
        endExtent();
        if (bytesMin > options.frameBytesMax()) {
            widen(bytesMin);
        }
        ByteBuffer begun = journal.begin(Math.clamp(EXTENT_BYTES, bytesMin, options.frameBytesMax()));
        extent = begun.put(new byte[EXTENT_HEAD_BYTES]);
        return begun;
    }

    private void endExtent() {
        if (extent != null) {
            extent = null;
            journal.end(new FrameHead(FrameType.EXTENT, 0, 0, 0));
        }
    }

    /// Goes on with longer frames, for a store that was written with other options than it is
    /// opened with.
    private void widen(int frameBytes) throws IOException {
        journal.close();
        int segmentBytes = (frameBytes / Disk.BLOCK_BYTES + 4) * Disk.BLOCK_BYTES;
        options = options.withSegmentBytes(Math.max(options.segmentBytes(), segmentBytes))
                .withFrameBytesMax(frameBytes);
        journal = open(journal.durable());
    }

    /// Makes all values durable, and reads their frames back.
    ///
    /// @return the end of the journal
    public Position finish() throws IOException {
        endExtent();
        journal.seal();
        JournalVerifier verifier = new JournalVerifier(disk, store, (_, _, _, _) -> {});
        for (ChainedSegment segment : segments) {
            if (!segment.isOpen()) {
                verifier.verify(segment, JournalFiles.FIRST_FRAME_OFFSET);
            }
        }
        return journal.durable();
    }

    @Override
    public List<ChainedSegment> segments() {
        return List.copyOf(segments);
    }

    @Override
    public int nextSegmentId() {
        return nextSegment;
    }

    @Override
    public void extend(int endOfLast, ChainedSegment next) {
        if (!segments.isEmpty()) {
            ChainedSegment last = segments.removeLast();
            segments.add(new ChainedSegment(last.id(), last.generation(), endOfLast));
        }
        segments.add(next);
        nextSegment = next.id() + 1;
    }

    @Override
    public void close() throws IOException {
        journal.close();
    }
}

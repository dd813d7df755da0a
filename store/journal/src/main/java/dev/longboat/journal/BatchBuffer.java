package dev.longboat.journal;

import dev.longboat.disk.AlignedBuffers;
import dev.longboat.disk.Crc32c;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Gathers frames so that they are written together. Confined to the writer's thread.
///
/// Its memory grows with the batches, because most stores never write a large one.
///
/// Lifetime: borrows its arena.
final class BatchBuffer {
    private static final int NONE = -1;
    private static final int FIRST_BYTES = 128 << 10;

    /// The arena keeps an outgrown buffer, so the steps are few and large.
    private static final int GROWTH = 12;

    private final Arena arena;
    private final int capacity;
    private ByteBuffer memory;

    private ByteBuffer begun = ByteBuffer.allocate(0);
    private int begunAt = NONE;
    private int lastAt = NONE;
    private int filled;
    private int frames;
    private int contents;
    private long payloadBytes;

    /// @param capacity the size of the largest batch, in whole blocks
    BatchBuffer(Arena arena, int capacity) {
        this.arena = arena;
        this.capacity = capacity;
        this.memory = AlignedBuffers.allocate(arena, Math.min(capacity, FIRST_BYTES));
    }

    boolean isEmpty() {
        return frames == 0;
    }

    boolean isBegun() {
        return begunAt != NONE;
    }

    /// The number of frames that have ended in this batch.
    int frames() {
        return frames;
    }

    /// The number of frames that have ended and carry more than a mark.
    int contents() {
        return contents;
    }

    long payloadBytes() {
        return payloadBytes;
    }

    /// The size of the batch in bytes if it ended with one more frame of `payloadBytesMax`.
    long bytesWith(int payloadBytesMax) {
        return JournalOptions.batchBytes((long) FrameLayout.align(filled) + payloadBytesMax);
    }

    int capacity() {
        return capacity;
    }

    /// Begins a frame.
    ///
    /// @return the buffer into which its payload is put
    ByteBuffer begin(int payloadBytesMax) {
        growTo(bytesWith(payloadBytesMax));
        begunAt = FrameLayout.align(filled);
        begun = memory.slice(begunAt + FrameLayout.HEAD_BYTES, payloadBytesMax).order(ByteOrder.LITTLE_ENDIAN);
        return begun;
    }

    private void growTo(long bytes) {
        long size = memory.capacity();
        while (size < bytes) {
            size *= GROWTH;
        }
        if (size > memory.capacity()) {
            memory = AlignedBuffers.allocate(arena, (int) Math.min(size, capacity))
                    .put(0, memory, 0, filled);
        }
    }

    /// The offset in the batch at which the payload of the frame in progress begins.
    int begunPayloadOffset() {
        return begunAt + FrameLayout.HEAD_BYTES;
    }

    /// Ends the frame in progress. Its payload is what has been put into the buffer.
    void end(FrameHead head, ActiveSegment segment, Position mark) {
        int length = begun.position();
        int crc = Crc32c.of(memory, begunPayloadOffset(), length);
        boolean first = begunAt == 0;
        Frame frame = new Frame(
                head,
                segment.id(),
                segment.generation(),
                segment.writeOffset() + begunAt,
                length,
                crc,
                segment.batchNumber(),
                first,
                false,
                mark);
        zero(filled, begunAt);
        segment.codec().encode(frame, memory, begunAt);
        filled = begunPayloadOffset() + length;
        lastAt = begunAt;
        frames++;
        contents += head.type() == FrameType.MARK ? 0 : 1;
        payloadBytes += length;
        cancel();
    }

    /// Drops the frame in progress.
    void cancel() {
        begunAt = NONE;
    }

    /// Ends the batch: flags its last frame and fills the last block with zeros.
    ///
    /// @param segment the segment for which the frames were ended
    /// @return the blocks to write
    ByteBuffer finish(ActiveSegment segment) {
        segment.codec().markLast(memory, lastAt);
        int end = (int) AlignedBuffers.roundUp(filled);
        zero(filled, end);
        return memory.duplicate().position(0).limit(end);
    }

    /// Drops all frames.
    void clear() {
        begunAt = NONE;
        lastAt = NONE;
        filled = 0;
        frames = 0;
        contents = 0;
        payloadBytes = 0;
    }

    private void zero(int from, int to) {
        MemorySegment.ofBuffer(memory).asSlice(from, to - from).fill((byte) 0);
    }
}

package dev.longboat.rows;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/// A part of a [Draft] that fits into one frame.
///
/// ```
///      0               8          12         16
///     +---------------+----------+----------+------------------+-- ... --+
///     | draft         | number   | segments | segment ids, u32 | rows    |   see [DraftRow]
///     +---------------+----------+----------+------------------+-- ... --+
/// ```
///
/// Immutable, and so is its buffer.
///
/// @param segments the segments of this node's journal in which the values of its rows are
public record DraftChunk(List<Integer> segments, ByteBuffer rows) {
    public static final int HEAD_BYTES = 16;

    private static final int NUMBER_OFFSET = 8;
    private static final int SEGMENTS_OFFSET = 12;

    public DraftChunk {
        segments = List.copyOf(segments);
    }

    /// How many bytes [#encode] writes.
    public int bytes() {
        return HEAD_BYTES + segments.size() * Integer.BYTES + rows.remaining();
    }

    /// Writes the chunk.
    ///
    /// @param number its place in the draft, from 0
    public void encode(ByteBuffer target, long draft, int number) {
        target.putLong(draft).putInt(number).putInt(segments.size());
        segments.forEach(target::putInt);
        target.put(rows.duplicate());
    }

    /// Returns the id of the draft to which the payload of a frame belongs.
    public static long draft(ByteBuffer payload) {
        check(payload, HEAD_BYTES);
        return payload.getLong(payload.position());
    }

    /// Returns which chunk of its draft the payload of a frame is.
    public static int number(ByteBuffer payload) {
        check(payload, HEAD_BYTES);
        return payload.getInt(payload.position() + NUMBER_OFFSET);
    }

    /// Returns the chunk in the payload of a frame, with a copy of its rows.
    ///
    /// @throws IllegalArgumentException when the payload is not a chunk
    public static DraftChunk decode(ByteBuffer payload) {
        check(payload, HEAD_BYTES);
        int start = payload.position();
        long count = Integer.toUnsignedLong(payload.getInt(start + SEGMENTS_OFFSET));
        check(payload, HEAD_BYTES + count * Integer.BYTES);
        List<Integer> segments = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            segments.add(payload.getInt(start + HEAD_BYTES + i * Integer.BYTES));
        }
        ByteBuffer rest = payload.duplicate().position(start + HEAD_BYTES + segments.size() * Integer.BYTES);
        return new DraftChunk(
                segments, ByteBuffer.allocate(rest.remaining()).put(rest).flip());
    }

    private static void check(ByteBuffer payload, long bytes) {
        if (payload.remaining() < bytes) {
            throw new IllegalArgumentException("a chunk of " + payload.remaining() + " bytes is cut off");
        }
    }

    /// Returns the rows in their order.
    ///
    /// @throws IllegalArgumentException when there are bytes that are no rows
    public List<DraftRow> decodedRows() {
        ByteBuffer source = rows.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        List<DraftRow> decoded = new ArrayList<>();
        try {
            while (source.hasRemaining()) {
                decoded.add(DraftRow.decode(source));
            }
        } catch (BufferUnderflowException | ArithmeticException e) {
            throw new IllegalArgumentException("a chunk of " + rows.remaining() + " bytes is cut off in a row", e);
        }
        return decoded;
    }
}

package dev.longboat.journal;

import dev.longboat.disk.AlignedBuffers;
import dev.longboat.disk.Disk;

/// The sizes and limits of a journal. They hold for what is written from now on; files written with
/// other options can still be read. Immutable.
///
/// @param segmentBytes the size at which a segment is full, unless smaller ones are asked for
/// @param frameBytesMax the largest payload, and the most that is gathered for one write
/// @param zeroAheadBytes how far zeros are written ahead of small batches, because overwriting
///     existing blocks syncs twice as fast as growing a file; 0 for never
/// @param readHandlesMax how many segments stay open for reading
public record JournalOptions(int segmentBytes, int frameBytesMax, int zeroAheadBytes, int readHandlesMax) {
    private static final int SEGMENT_BYTES_MIN = 64 << 10;
    private static final int SEGMENT_BYTES_MAX = 1 << 30;

    public JournalOptions {
        checkRange("segmentBytes", segmentBytes, SEGMENT_BYTES_MIN, SEGMENT_BYTES_MAX);
        checkRange("frameBytesMax", frameBytesMax, 1, segmentBytes);
        checkRange("zeroAheadBytes", zeroAheadBytes, 0, segmentBytes);
        checkRange("readHandlesMax", readHandlesMax, 1, 1 << 16);
        if (segmentBytes % Disk.BLOCK_BYTES != 0 || zeroAheadBytes % Disk.BLOCK_BYTES != 0) {
            throw new IllegalArgumentException("segmentBytes " + segmentBytes + " and zeroAheadBytes " + zeroAheadBytes
                    + " must be multiples of " + Disk.BLOCK_BYTES);
        }
        if (segmentBytesLeast(frameBytesMax) > segmentBytes) {
            throw new IllegalArgumentException("a frame of frameBytesMax " + frameBytesMax + " needs a segment of "
                    + segmentBytesLeast(frameBytesMax) + " bytes, segmentBytes is " + segmentBytes);
        }
    }

    /// Segments of 128 MiB, frames of up to 8 MiB, zeros 128 KiB ahead, and 256 segments open for
    /// reading.
    public static JournalOptions defaults() {
        return new JournalOptions(128 << 20, 8 << 20, 128 << 10, 256);
    }

    public JournalOptions withSegmentBytes(int bytes) {
        return new JournalOptions(bytes, frameBytesMax, zeroAheadBytes, readHandlesMax);
    }

    public JournalOptions withFrameBytesMax(int bytes) {
        return new JournalOptions(segmentBytes, bytes, zeroAheadBytes, readHandlesMax);
    }

    public JournalOptions withZeroAheadBytes(int bytes) {
        return new JournalOptions(segmentBytes, frameBytesMax, bytes, readHandlesMax);
    }

    /// The size of the smallest segment that has room for any frame.
    long segmentBytesLeast() {
        return segmentBytesLeast(frameBytesMax);
    }

    private static long segmentBytesLeast(int frameBytes) {
        return SegmentHeader.BYTES + batchBytes(frameBytes) + Disk.BLOCK_BYTES;
    }

    /// The size of a batch that holds one frame with a payload of `payloadBytes`.
    static long batchBytes(long payloadBytes) {
        return AlignedBuffers.roundUp(FrameLayout.HEAD_BYTES + payloadBytes);
    }

    private static void checkRange(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " is " + value + ", not in " + min + ".." + max);
        }
    }
}

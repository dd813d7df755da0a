package dev.longboat.disk;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The bytes of a file on the heap. Each block is kept without the zeros at its end, because the
/// journal pads even the smallest commit to a block. Safe for concurrent use.
final class SparseBytes {
    private static final int BLOCK = Disk.BLOCK_BYTES;
    private static final byte[] ZEROS = new byte[BLOCK];
    private static final byte[] EMPTY = {};

    private final List<byte[]> blocks = new ArrayList<>();
    private long size;

    synchronized long size() {
        return size;
    }

    /// As [DiskFile#read].
    synchronized int read(ByteBuffer target, long position) {
        if (position >= size) {
            return -1;
        }
        long end = Math.min(size, position + target.remaining());
        for (long at = position; at < end; ) {
            byte[] block = blocks.get((int) (at / BLOCK));
            int offset = (int) (at % BLOCK);
            int count = (int) Math.min(BLOCK - offset, end - at);
            int kept = Math.clamp((long) block.length - offset, 0, count);
            target.put(block, Math.min(offset, block.length), kept).put(ZEROS, 0, count - kept);
            at += count;
        }
        return (int) (end - position);
    }

    synchronized void write(ByteBuffer source, long position) {
        for (long at = position; source.hasRemaining(); ) {
            int index = (int) (at / BLOCK);
            int offset = (int) (at % BLOCK);
            int count = Math.min(BLOCK - offset, source.remaining());
            while (blocks.size() <= index) {
                blocks.add(EMPTY);
            }
            byte[] block = Arrays.copyOf(blocks.get(index), BLOCK);
            source.get(block, offset, count);
            blocks.set(index, trimmed(block, BLOCK));
            at += count;
            size = Math.max(size, at);
        }
    }

    synchronized void truncate(long length) {
        if (length > size) {
            throw new IllegalArgumentException("cannot cut " + size + " bytes to " + length);
        }
        blocks.subList((int) Math.ceilDiv(length, BLOCK), blocks.size()).clear();
        if (length % BLOCK != 0) {
            blocks.add(trimmed(blocks.removeLast(), (int) (length % BLOCK)));
        }
        size = length;
    }

    private static byte[] trimmed(byte[] block, int bytesMax) {
        int end = Math.min(block.length, bytesMax);
        while (end > 0 && block[end - 1] == 0) {
            end--;
        }
        return end == block.length ? block : Arrays.copyOf(block, end);
    }
}

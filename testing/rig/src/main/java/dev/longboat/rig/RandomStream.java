package dev.longboat.rig;

import java.io.IOException;
import java.io.InputStream;
import java.util.SplittableRandom;

/// A stream of any number of random bytes, made from one block so that they take little memory.
/// Confined to the thread that reads.
public class RandomStream extends InputStream {
    private static final int BLOCK_BYTES = (1 << 20) + 8191;

    private final byte[] block = new byte[BLOCK_BYTES];
    private long left;

    public RandomStream(long bytes) {
        this.left = bytes;
        new SplittableRandom(bytes).nextBytes(block);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        if (left == 0) {
            return -1;
        }
        int from = (int) (left % block.length);
        int count = (int) Math.min(Math.min(length, left), block.length - from);
        System.arraycopy(block, from, target, offset, count);
        left -= count;
        return count;
    }
}

package dev.longboat.backup.internal;

/// The arithmetic of the sums in a backup. Immutable; holds no state.
public final class Checksums {
    /// The polynomial of CRC32C, its lowest power first.
    private static final int POLYNOMIAL = 0x82f63b78;

    /// x to the power of 8, in the same order.
    private static final int ONE_BYTE = 1 << 23;

    private Checksums() {}

    /// Returns what the CRC32C of some bytes adds to that of a file in which so many others follow.
    public static int shifted(int crc32c, long bytes) {
        int result = crc32c;
        int factor = ONE_BYTE;
        for (long left = bytes; left > 0; left >>= 1) {
            result = (left & 1) == 0 ? result : product(result, factor);
            factor = product(factor, factor);
        }
        return result;
    }

    private static int product(int one, int other) {
        int product = 0;
        int term = other;
        for (int bits = one; bits != 0; bits <<= 1) {
            product ^= bits < 0 ? term : 0;
            term = (term >>> 1) ^ ((term & 1) * POLYNOMIAL);
        }
        return product;
    }
}

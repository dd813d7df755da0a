package dev.longboat.engine.internal.txn;

import java.util.Arrays;

/// Sorts stored keys by a plain merge sort. The JDK's sort of objects is shared by the whole
/// program, so the JIT would compile it anew for each further use, and call its comparator
/// indirectly. Immutable; holds no state.
final class KeySort {
    private KeySort() {}

    /// Returns the first `count` keys in ascending order. The given array is left in any order.
    static byte[][] sorted(byte[][] keys, int count) {
        byte[][] from = keys;
        byte[][] to = new byte[count][];
        for (int width = 1; width < count; width *= 2) {
            for (int start = 0; start < count; start += 2 * width) {
                merge(from, to, start, Math.min(start + width, count), Math.min(start + 2 * width, count));
            }
            byte[][] merged = to;
            to = from;
            from = merged;
        }
        return from.length == count ? from : Arrays.copyOf(from, count);
    }

    private static void merge(byte[][] from, byte[][] to, int start, int middle, int end) {
        int left = start;
        int right = middle;
        int next = start;
        if (middle < end && Arrays.compareUnsigned(from[middle - 1], from[middle]) > 0) {
            while (left < middle && right < end) {
                to[next++] = Arrays.compareUnsigned(from[left], from[right]) <= 0 ? from[left++] : from[right++];
            }
        }
        System.arraycopy(from, left, to, next, middle - left);
        System.arraycopy(from, right, to, next + middle - left, end - right);
    }
}

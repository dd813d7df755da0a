package dev.longboat.engine.internal.lsm;

import java.util.function.IntBinaryOperator;

/// Sorts keys by a merge sort of their [KeyPrefix]es, which lie side by side in one array. A key
/// itself is read only if its prefix decides nothing. Keys that are in order already cost one
/// comparison each. Confined to one thread.
final class KeySort {
    private final IntBinaryOperator ties;

    /// The prefixes and the numbers of their keys, in sorted runs that double in each pass.
    private long[] prefixes;

    private int[] numbers;

    /// Where a pass writes them.
    private long[] mergedPrefixes;

    private int[] mergedNumbers;

    private KeySort(long[] prefixes, IntBinaryOperator ties) {
        this.ties = ties;
        this.prefixes = prefixes.clone();
        this.numbers = new int[prefixes.length];
        this.mergedPrefixes = new long[prefixes.length];
        this.mergedNumbers = new int[prefixes.length];
    }

    /// Returns the numbers of some keys, from 0, in ascending order of the keys. The sort is
    /// stable.
    ///
    /// @param prefixes that of each key
    /// @param ties compares two keys with the same prefix, by their numbers
    static int[] order(long[] prefixes, IntBinaryOperator ties) {
        KeySort sort = new KeySort(prefixes, ties);
        for (int i = 0; i < prefixes.length; i++) {
            sort.numbers[i] = i;
        }
        for (int width = 1; width < prefixes.length; width *= 2) {
            sort.pass(width);
        }
        return sort.numbers;
    }

    private void pass(int width) {
        int count = numbers.length;
        for (int start = 0; start < count; start += 2 * width) {
            merge(start, Math.min(start + width, count), Math.min(start + 2 * width, count));
        }
        long[] freePrefixes = prefixes;
        int[] freeNumbers = numbers;
        prefixes = mergedPrefixes;
        numbers = mergedNumbers;
        mergedPrefixes = freePrefixes;
        mergedNumbers = freeNumbers;
    }

    private void merge(int start, int middle, int end) {
        int left = start;
        int right = middle;
        int next = start;
        if (middle < end && isAfter(middle - 1, middle)) {
            while (left < middle && right < end) {
                int step = isAfter(left, right) ? 1 : 0;
                take(left + step * (right - left), next++);
                right += step;
                left += 1 - step;
            }
        }
        while (left < middle) {
            take(left++, next++);
        }
        while (right < end) {
            take(right++, next++);
        }
    }

    private void take(int from, int to) {
        mergedPrefixes[to] = prefixes[from];
        mergedNumbers[to] = numbers[from];
    }

    private boolean isAfter(int one, int other) {
        return prefixes[one] == prefixes[other]
                ? ties.applyAsInt(numbers[one], numbers[other]) > 0
                : prefixes[one] + Long.MIN_VALUE > prefixes[other] + Long.MIN_VALUE;
    }
}

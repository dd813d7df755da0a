package dev.longboat.engine.internal.lsm;

import dev.longboat.table.KeyPrefix;
import java.util.Arrays;
import java.util.function.IntBinaryOperator;

/// Sorts keys by a radix sort of their [KeyPrefix]es, from the highest digit down. A key itself is
/// read only if its prefix decides nothing. Such keys are merged, and cost one comparison each if
/// they are in order already. Confined to one thread.
final class KeySort {
    /// So few keys are sorted by insertion.
    private static final int FEW = 12;

    private static final int DIGIT_BITS_MAX = 12;

    private final long[] prefixes;
    private final IntBinaryOperator ties;
    private final int[] numbers;

    /// Holds a copy of the numbers that are being moved.
    private final int[] spare;

    private KeySort(long[] prefixes, IntBinaryOperator ties) {
        this.prefixes = prefixes;
        this.ties = ties;
        this.numbers = new int[prefixes.length];
        this.spare = new int[prefixes.length];
    }

    /// Returns the numbers of some keys, from 0, in ascending order of the keys. The sort is
    /// stable.
    ///
    /// @param prefixes that of each key
    /// @param ties compares two keys with the same prefix, by their numbers
    static int[] order(long[] prefixes, IntBinaryOperator ties) {
        KeySort sort = new KeySort(prefixes, ties);
        Arrays.setAll(sort.numbers, i -> i);
        sort.sort(0, prefixes.length);
        return sort.numbers;
    }

    private void sort(int from, int to) {
        if (to - from <= FEW) {
            insert(from, to);
            return;
        }
        long differences = 0;
        for (int i = from; i < to; i++) {
            differences |= prefixes[numbers[i]] ^ prefixes[numbers[from]];
        }
        if (differences == 0) {
            merge(from, to);
            return;
        }
        int start = from;
        for (int end : distribute(from, to, differences)) {
            if (end - start > 1) {
                sort(start, end);
            }
            start = end;
        }
    }

    /// Orders keys by the digit that begins with the highest bit in which they differ.
    ///
    /// @return where the keys of each digit end
    private int[] distribute(int from, int to, long differences) {
        int bits = Math.min(DIGIT_BITS_MAX, Integer.SIZE - Integer.numberOfLeadingZeros(to - from));
        int shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(differences) - bits);
        int[] places = new int[1 << bits];
        for (int i = from; i < to; i++) {
            spare[i] = numbers[i];
            places[(int) (prefixes[spare[i]] >>> shift) & (places.length - 1)]++;
        }
        for (int digit = 0, start = from; digit < places.length; digit++) {
            int count = places[digit];
            places[digit] = start;
            start += count;
        }
        for (int i = from; i < to; i++) {
            numbers[places[(int) (prefixes[spare[i]] >>> shift) & (places.length - 1)]++] = spare[i];
        }
        return places;
    }

    private void insert(int from, int to) {
        for (int i = from + 1; i < to; i++) {
            int number = numbers[i];
            int at = i;
            for (; at > from && isAfter(numbers[at - 1], number); at--) {
                numbers[at] = numbers[at - 1];
            }
            numbers[at] = number;
        }
    }

    private void merge(int from, int to) {
        if (to - from < 2) {
            return;
        }
        int middle = (from + to) >>> 1;
        merge(from, middle);
        merge(middle, to);
        if (isAfter(numbers[middle - 1], numbers[middle])) {
            System.arraycopy(numbers, from, spare, from, middle - from);
            for (int left = from, right = middle, next = from; left < middle; next++) {
                numbers[next] = right < to && isAfter(spare[left], numbers[right]) ? numbers[right++] : spare[left++];
            }
        }
    }

    private boolean isAfter(int one, int other) {
        return prefixes[one] == prefixes[other]
                ? ties.applyAsInt(one, other) > 0
                : Long.compareUnsigned(prefixes[one], prefixes[other]) > 0;
    }
}

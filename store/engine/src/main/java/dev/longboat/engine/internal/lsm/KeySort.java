package dev.longboat.engine.internal.lsm;

import java.util.Arrays;
import java.util.function.IntBinaryOperator;

/// Sorts keys by a radix sort of their `KeyPrefix`es, from the highest digit down. Keys with the
/// same prefix, as those of one folder often have, are sorted by their next eight bytes in the same
/// way. They cost one comparison each if they are in order already. Confined to one thread.
final class KeySort {
    /// So few keys are sorted by insertion.
    private static final int FEW = 12;

    private static final int DIGIT_BITS_MAX = 12;

    /// Keys that agree in so many bytes are merged, which bounds the depth of the recursion.
    private static final int OFFSET_MAX = 128;

    /// The keys to sort, by their numbers. Confined to one thread.
    interface Keys {
        /// Returns the `KeyPrefix` of what a key has from an offset on.
        long prefix(int number, int offset);
    }

    private final Keys keys;
    private final long[] prefixes;
    private final IntBinaryOperator ties;
    private final int[] numbers;

    /// Holds a copy of the numbers that are being moved.
    private final int[] spare;

    private KeySort(int count, Keys keys, IntBinaryOperator ties) {
        this.keys = keys;
        this.prefixes = new long[count];
        this.ties = ties;
        this.numbers = new int[prefixes.length];
        this.spare = new int[prefixes.length];
    }

    /// Returns the numbers of some keys, from 0, in ascending order of the keys. The sort is
    /// stable.
    ///
    /// @param ties compares two keys with the same prefix, by their numbers
    static int[] order(int count, Keys keys, IntBinaryOperator ties) {
        KeySort sort = new KeySort(count, keys, ties);
        Arrays.setAll(sort.numbers, i -> i);
        sort.sortFrom(0, count, 0);
        return sort.numbers;
    }

    /// Sorts keys that agree in the bytes before an offset.
    private void sortFrom(int from, int to, int offset) {
        for (int i = from; i < to; i++) {
            prefixes[numbers[i]] = keys.prefix(numbers[i], offset);
        }
        sort(from, to, offset);
    }

    private void sort(int from, int to, int offset) {
        if (to - from <= FEW) {
            insert(from, to);
            return;
        }
        long differences = 0;
        for (int i = from; i < to; i++) {
            differences |= prefixes[numbers[i]] ^ prefixes[numbers[from]];
        }
        if (differences != 0) {
            int start = from;
            for (int end : distribute(from, to, differences)) {
                if (end - start > 1) {
                    sort(start, end, offset);
                }
                start = end;
            }
        } else if (offset == OFFSET_MAX || (offset > 0 && prefixes[numbers[from]] == 0)) {
            merge(from, to); // These are mostly versions of one key.
        } else if (!isAscending(from, to)) {
            sortFrom(from, to, offset + Long.BYTES);
        }
    }

    private boolean isAscending(int from, int to) {
        int next = from + 1;
        while (next < to && !isAfter(numbers[next - 1], numbers[next])) {
            next++;
        }
        return next == to;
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

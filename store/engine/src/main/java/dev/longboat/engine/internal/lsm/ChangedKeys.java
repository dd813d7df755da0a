package dev.longboat.engine.internal.lsm;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The keys of a range that one revision may have changed. Immutable.
///
/// @param storedKeys the keys in the order of their changes, which must not be changed
/// @param rows for each key a copy of its row, or an empty array; an empty list if there are none
public record ChangedKeys(long revision, List<byte[]> storedKeys, List<byte[]> rows) {
    public ChangedKeys {
        storedKeys = List.copyOf(storedKeys);
        rows = List.copyOf(rows);
    }

    public ChangedKeys(long revision, List<byte[]> storedKeys) {
        this(revision, storedKeys, List.of());
    }

    /// Returns those of a revision's keys that lie in a range of stored keys.
    static ChangedKeys within(long revision, byte[][] storedKeys, byte[] from, byte[] to) {
        List<byte[]> within = new ArrayList<>();
        for (byte[] key : storedKeys) {
            if (isWithin(key, from, to)) {
                within.add(key);
            }
        }
        return new ChangedKeys(revision, within);
    }

    /// Returns the keys that follow this one; all keys if it is not among them.
    public List<byte[]> after(byte[] storedKey) {
        int first = storedKeys.size();
        while (first > 0 && !Arrays.equals(storedKeys.get(first - 1), storedKey)) {
            first--;
        }
        return storedKeys.subList(first, storedKeys.size());
    }

    static boolean isWithin(byte[] storedKey, byte[] from, byte[] to) {
        return Arrays.compareUnsigned(storedKey, from) >= 0 && Arrays.compareUnsigned(storedKey, to) < 0;
    }
}

package dev.longboat.engine.internal.txn;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.engine.internal.read.WrittenKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;

/// The keys of one batch of an undo, in order. Those that need no write are given up, so that
/// their next changes disturb no attempt. Safe for concurrent use.
public final class UndoKeys {
    /// The most ranges in which keys are watched while they are brought back. If there are more
    /// keys, neighbours share a range.
    private static final int RANGES_MAX = 256;

    private static final Comparator<WrittenKeys.Written> IN_ORDER =
            Comparator.comparing(WrittenKeys.Written::storedKey, Arrays::compareUnsigned);

    private final List<WrittenKeys.Written> keys;
    private final AtomicIntegerArray givenUp;

    /// @param keys must not be changed any more
    public UndoKeys(List<WrittenKeys.Written> keys) {
        this.keys = keys;
        this.givenUp = new AtomicIntegerArray(keys.size());
    }

    List<WrittenKeys.Written> all() {
        return keys;
    }

    void giveUp(int index) {
        givenUp.set(index, 1);
    }

    boolean isGivenUp(int index) {
        return givenUp.get(index) != 0;
    }

    /// Whether a change of this key makes an attempt fail.
    public boolean matters(byte[] storedKey) {
        int index = Collections.binarySearch(keys, new WrittenKeys.Written(storedKey, 0, 0), IN_ORDER);
        return index >= 0 && !isGivenUp(index);
    }

    /// Returns ranges that hold these keys, and few others.
    public List<KeyRange> ranges() {
        int each = Math.ceilDiv(keys.size(), RANGES_MAX);
        List<KeyRange> ranges = new ArrayList<>();
        for (int first = 0; first < keys.size(); first += each) {
            Key last = Key.ofStored(
                    keys.get(Math.min(keys.size(), first + each) - 1).storedKey());
            ranges.add(KeyRange.ofStored(
                    keys.get(first).storedKey(), KeyRange.only(last).storedTo()));
        }
        return ranges;
    }
}

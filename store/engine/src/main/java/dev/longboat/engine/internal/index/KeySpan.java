package dev.longboat.engine.internal.index;

import dev.longboat.api.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/// A range of keys of which the index knows how many are alive. It is *listed* if the index also
/// has these keys, and otherwise only *counted*. A span without live keys is always listed. Guarded
/// by the [LiveIndex].
final class KeySpan {
    /// A listed span is split when its keys take more heap than this.
    static final int KEY_BYTES_MAX = 12 << 10;

    private static final int KEY_OVERHEAD_BYTES = 28;

    /// The heap of a span and of its place in the map, without any bytes of keys.
    private static final int OVERHEAD_BYTES = 224;

    private final KeyRange range;

    /// All live keys in order, or none.
    private List<byte[]> keys;

    private long keyBytes;
    private long count;

    /// About how many rows a scan would meet besides one for each live key.
    private long deadRows;

    /// No key of the span was created, deleted or had versions removed after this revision.
    private long changedAt;

    KeySpan(KeyRange range, List<byte[]> keys, long deadRows, long changedAt) {
        this.range = range;
        this.keys = new ArrayList<>(keys);
        for (byte[] key : this.keys) {
            keyBytes += bytesOf(key);
        }
        this.count = keys.size();
        this.deadRows = deadRows;
        this.changedAt = changedAt;
    }

    /// Returns the heap that a key takes in a list.
    static long bytesOf(byte[] key) {
        return KEY_OVERHEAD_BYTES + (long) key.length;
    }

    KeyRange range() {
        return range;
    }

    byte[] from() {
        return range.storedFrom();
    }

    byte[] to() {
        return range.storedTo();
    }

    boolean isListed() {
        return keys.size() == count;
    }

    long count() {
        return count;
    }

    long deadRows() {
        return deadRows;
    }

    /// About how many rows a scan of the span would meet.
    long rows() {
        return count + deadRows;
    }

    long changedAt() {
        return changedAt;
    }

    long keyBytes() {
        return keyBytes;
    }

    /// The heap that the span takes without its keys.
    long ownBytes() {
        return OVERHEAD_BYTES + range.heapBytes();
    }

    /// Returns a view of those keys of a listed span that lie in a range.
    List<byte[]> keysIn(KeyRange part) {
        return part.contains(range) ? keys : keys.subList(place(part.storedFrom()), place(part.storedTo()));
    }

    /// Returns how many keys are below this one.
    private int place(byte[] key) {
        int found = Collections.binarySearch(keys, key, Arrays::compareUnsigned);
        return found < 0 ? ~found : found;
    }

    /// Adds a key that was created, or takes away one that was deleted.
    ///
    /// @return false, with nothing done, if that contradicts what the span knows
    boolean tryApply(KeyLog.Entry change) {
        boolean isCreated = change.delta() > 0;
        if (isListed() && change.delta() != 0) {
            int found = Collections.binarySearch(keys, change.key(), Arrays::compareUnsigned);
            if (isCreated == (found >= 0)) {
                return false;
            }
            if (isCreated) {
                keys.add(~found, change.key());
            } else {
                keys.remove(found);
            }
            keyBytes += change.delta() * bytesOf(change.key());
        }
        count += change.delta();
        deadRows += change.delta() < 0 ? 2 : 0;
        changedAt = Math.max(changedAt, change.revision());
        return true;
    }

    /// Keeps only the count.
    void dropKeys() {
        keys = new ArrayList<>();
        keyBytes = 0;
    }

    /// Returns a part of a listed span.
    KeySpan part(KeyRange part) {
        return new KeySpan(part, keysIn(part), deadRows / 2, changedAt);
    }

    /// Returns a part of a counted span that has this many keys.
    KeySpan part(KeyRange part, long partCount) {
        KeySpan span = new KeySpan(part, List.of(), deadRows / 2, changedAt);
        span.count = partCount;
        return span;
    }

    /// Returns the halves of a listed span with at least two keys.
    List<KeySpan> halves() {
        byte[] middle = keys.get(keys.size() / 2);
        return List.of(part(KeyRange.ofStored(from(), middle)), part(KeyRange.ofStored(middle, to())));
    }

    /// Returns this span together with the one that begins where it ends.
    KeySpan joined(KeySpan next) {
        List<byte[]> both = new ArrayList<>();
        if (isListed() && next.isListed()) {
            both.addAll(keys);
            both.addAll(next.keys);
        }
        KeyRange whole = KeyRange.ofStored(from(), next.to());
        KeySpan span = new KeySpan(whole, both, deadRows + next.deadRows, Math.max(changedAt, next.changedAt));
        span.count = count + next.count;
        return span;
    }
}

package dev.longboat.optimistic;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/// The keys that a transaction reads and writes. Single keys are compared by their hashes, because
/// a mistake only makes a transaction wait. Immutable.
final class Footprint {
    private static final long[] NO_KEYS = {};

    /// The parameters of the hash FNV-1a.
    private static final long HASH_BASIS = 0xcbf29ce484222325L;

    private static final long HASH_PRIME = 0x100000001b3L;

    /// The arrays are sorted.
    private final long[] read;

    private final List<Span> spans;
    private final long[] written;
    private final byte[][] writtenKeys;

    private Footprint(long[] read, List<Span> spans, byte[][] writtenKeys) {
        this.read = read;
        this.spans = spans;
        this.written = hashes(writtenKeys);
        this.writtenKeys = writtenKeys;
    }

    /// @param written in ascending order
    static Footprint of(ReadSet reads, Collection<byte[]> written) {
        return new Footprint(
                hashes(reads.keys().keySet().toArray(byte[][]::new)), reads.spans(), written.toArray(byte[][]::new));
    }

    /// Returns that of a transaction which reads and writes one key.
    static Footprint updating(byte[] key) {
        return new Footprint(hashes(key), List.of(), new byte[][] {key});
    }

    /// Returns that of a write which no other can make fail.
    static Footprint writing(byte[] key) {
        return new Footprint(NO_KEYS, List.of(), new byte[][] {key});
    }

    private static long[] hashes(byte[]... keys) {
        long[] hashes = new long[keys.length];
        for (int i = 0; i < keys.length; i++) {
            long hash = HASH_BASIS;
            for (byte next : keys[i]) {
                hash = (hash ^ Byte.toUnsignedLong(next)) * HASH_PRIME;
            }
            hashes[i] = hash;
        }
        if (hashes.length > 1) {
            Arrays.sort(hashes);
        }
        return hashes;
    }

    boolean hasReads() {
        return read.length > 0 || !spans.isEmpty();
    }

    /// Returns the sorted hashes of the written keys, which the caller must not change.
    long[] written() {
        return written;
    }

    /// Whether it reads one of the single keys that have these sorted hashes.
    boolean readsAny(long[] hashes) {
        long[] fewer = read.length < hashes.length ? read : hashes;
        long[] more = read.length < hashes.length ? hashes : read;
        for (long hash : fewer) {
            if (Arrays.binarySearch(more, hash) >= 0) {
                return true;
            }
        }
        return false;
    }

    /// Whether this transaction writes what another one reads.
    boolean invalidates(Footprint other) {
        for (int i = 0; i < other.spans.size(); i++) {
            Span span = other.spans.get(i);
            int found = Arrays.binarySearch(writtenKeys, span.from(), Arrays::compareUnsigned);
            int first = found < 0 ? -found - 1 : found;
            if (first < writtenKeys.length && span.contains(writtenKeys[first])) {
                return true;
            }
        }
        return other.readsAny(written);
    }

    boolean conflictsWith(Footprint other) {
        return invalidates(other) || other.invalidates(this);
    }
}

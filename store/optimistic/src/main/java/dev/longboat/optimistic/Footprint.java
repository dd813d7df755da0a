package dev.longboat.optimistic;

import java.util.NavigableMap;

/// The keys that a transaction reads and writes. Immutable.
record Footprint(ReadSet reads, NavigableMap<byte[], ?> writes) {
    /// Returns that of an update of one key.
    static Footprint of(byte[] key) {
        ReadSet reads = new ReadSet();
        reads.add(key, 0);
        return new Footprint(reads, reads.keys());
    }

    /// Whether this transaction writes what another one reads.
    boolean invalidates(Footprint other) {
        return other.reads.conflictsWith(writes);
    }
}

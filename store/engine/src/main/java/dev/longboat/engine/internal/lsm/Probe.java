package dev.longboat.engine.internal.lsm;

import dev.longboat.table.TableSearch;

/// A look-up of the newest change of a key at or before a revision, on its way through the
/// memtables and tables. Immutable.
///
/// @param key the stored key
/// @param hash the key's hash, which all memtables and filters share
/// @param mayRead whether the disk may be read. If it must be read and may not, the look-up throws
///     [dev.longboat.table.NotCachedException]
record Probe(byte[] key, long hash, long revision, boolean mayRead) {
    Probe(byte[] key, long revision, boolean mayRead) {
        this(key, TableSearch.hash(key), revision, mayRead);
    }
}

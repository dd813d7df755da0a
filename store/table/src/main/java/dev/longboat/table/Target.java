package dev.longboat.table;

/// The destination of a seek: the first row of `key` whose clocks are all within these bounds, or,
/// if there is none, the first row after the key. Because the clocks agree along a key (T2), all
/// rows before the target come first, without exception. Immutable; the key is lent.
@SuppressWarnings("ArrayRecordComponent") // never compared
record Target(byte[] key, long revision, long ordinal, long stamp) {
    static Target at(byte[] key, long revision) {
        return new Target(key, revision, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /// Whether this is the place of the key's newest row, whatever its clocks are.
    boolean isNewest() {
        return revision == Long.MAX_VALUE && ordinal == Long.MAX_VALUE && stamp == Long.MAX_VALUE;
    }
}

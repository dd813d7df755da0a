package dev.longboat.engine.internal.lsm;

/// Is told what a list or a count costs, and may throw to end it. Confined to the reading thread.
public interface RangeCost {
    /// Limits nothing.
    RangeCost FREE = new RangeCost() {};

    /// Counts work that the same read would cost again, such as a live key with this many bytes.
    default void meet(int keyBytes) {}

    /// Counts rows that were scanned for one key, because the index did not know their range. It
    /// learns what they say even if this throws.
    default void scanned(long rows) {}
}

package dev.longboat.backup.internal;

/// Tells a store's writes from the revisions that a restored store makes by itself: the ends of
/// leases, and the jump of a restore. Safe for concurrent use.
public interface LastWrite {
    /// Returns the newest revision up to this one that may be a write.
    long upTo(long revision);
}

package dev.longboat.api;

import java.time.Duration;

/// A time to live that keys can share. A key whose newest version is attached to a lease ends with
/// it. A lease ends when it is revoked, or when it was not renewed for its time to live. One that a
/// put has granted also ends when its last key leaves it. Immutable.
///
/// @param id the id, from 1; chosen by the caller or drawn by the store
/// @param ttl how long the lease lives unless it is renewed, from 1 ms to [#TTL_MILLIS_MAX]
/// @param revision the store's revision at which it was granted
/// @param author who granted it, if the transaction named somebody; otherwise empty
public record Lease(long id, Duration ttl, long revision, String author) {
    /// The longest time to live in milliseconds: 9,000,000,000 seconds, the same as in etcd.
    public static final long TTL_MILLIS_MAX = 9_000_000_000_000L;

    /// The author of the deletes by which a store ends a lease that has run out. No user can have
    /// this name. Other sites add that of the lease's site in brackets.
    public static final String EXPIRY_AUTHOR = "lease expiry";

    static boolean isExpiry(String author) {
        return author.equals(EXPIRY_AUTHOR) || author.startsWith(EXPIRY_AUTHOR + " (");
    }

    /// Creates a lease that nobody in particular has granted.
    public Lease(long id, Duration ttl, long revision) {
        this(id, ttl, revision, "");
    }

    /// Whether a version is attached to this lease, and not to an earlier one with the same id.
    public boolean holds(KeyVersion version) {
        return version.lease() == id && version.revision() >= revision;
    }
}

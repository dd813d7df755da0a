package dev.longboat.api;

/// Describes one version of a key, without its value. Immutable.
///
/// A version that a running transaction has written is *pending*. It gets its revisions, counts and
/// stamp only at the commit, so asking it for them throws an `IllegalStateException`.
///
/// @param key the key
/// @param revision the store's revision at which it was written, from 2; see `Store.revision`
/// @param subRevision its place among the changes of its revision, from 0
/// @param createRevision the revision of the put that last created the key
/// @param version how often the key was put since it was created, from 1
/// @param ordinal how often the key was put since it was first seen, from 1; never starts again
/// @param stampMs when it was proposed, in milliseconds since the epoch, adjusted so that it
///     strictly increases along a key
/// @param lease the lease that it is attached to; 0 for none
/// @param author who committed it, if the transaction named somebody; otherwise empty
/// @param valueBytes the value's length in bytes
public record KeyVersion(
        Key key,
        long revision,
        int subRevision,
        long createRevision,
        long version,
        long ordinal,
        long stampMs,
        long lease,
        String author,
        long valueBytes) {
    /// Stands for the revision of what is not committed yet.
    static final long PENDING = Long.MIN_VALUE;

    /// Returns the version that a running transaction shows of its own put.
    public static KeyVersion pending(Key key, Lifetime lifetime, long valueBytes) {
        long lease = lifetime.lease() == 0 && lifetime.ttlMs() != 0 ? PENDING : lifetime.lease();
        return new KeyVersion(key, PENDING, 0, 0, 0, 0, 0, lease, "", valueBytes);
    }

    /// Whether [#lease] is known. A pending put with a time to live gets its lease at the commit.
    public boolean isLeaseKnown() {
        return lease != PENDING;
    }

    @Override
    public long lease() {
        if (!isLeaseKnown()) {
            throw uncommitted();
        }
        return lease;
    }

    /// Whether its transaction had not committed when this was returned.
    public boolean isPending() {
        return revision == PENDING;
    }

    @Override
    public long revision() {
        return committed(revision);
    }

    @Override
    public int subRevision() {
        return (int) committed(subRevision);
    }

    @Override
    public long createRevision() {
        return committed(createRevision);
    }

    @Override
    public long version() {
        return committed(version);
    }

    @Override
    public long ordinal() {
        return committed(ordinal);
    }

    @Override
    public long stampMs() {
        return committed(stampMs);
    }

    @Override
    public String toString() {
        String commit = isPending()
                ? "pending"
                : "revision=" + revision + ", subRevision=" + subRevision + ", createRevision=" + createRevision
                        + ", version=" + version + ", ordinal=" + ordinal + ", stampMs=" + stampMs;
        return "KeyVersion[key=" + key + ", " + commit + ", lease=" + (isLeaseKnown() ? lease : "pending") + ", author="
                + author + ", valueBytes=" + valueBytes + "]";
    }

    private long committed(long field) {
        if (isPending()) {
            throw uncommitted();
        }
        return field;
    }

    static IllegalStateException uncommitted() {
        return new IllegalStateException("a write inside a transaction has no revision, version, stamp or new lease"
                + " before the commit; transactAndReport returns the revision of the whole transaction");
    }
}

package dev.longboat.api;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// How long a key lives after a put; see [Operation.Put#living]. Immutable.
///
/// @param lease the lease of the key; 0 for none or, if `ttlMs` is set, for one with a random id
/// @param ttlMs if this is not 0, a lease with this time to live is granted together with the put
public record Lifetime(long lease, long ttlMs) {
    /// The key lives until it is deleted.
    public static final Lifetime UNLIMITED = new Lifetime(0, 0);

    /// Lets the key live for `ttl`, on a new lease that ends when its last key leaves it.
    ///
    /// @param ttl 1 ms to [Lease#TTL_MILLIS_MAX]
    /// @throws IllegalArgumentException if `ttl` is less than a millisecond away from zero
    public static Lifetime of(Duration ttl) {
        long millis = TimeUnit.MILLISECONDS.convert(ttl);
        if (millis == 0) {
            throw new IllegalArgumentException("a time to live is at least 1 ms, not " + ttl);
        }
        return new Lifetime(0, millis);
    }

    /// Lets the key live as long as this lease, which must exist.
    public static Lifetime ofLease(long lease) {
        return new Lifetime(lease, 0);
    }
}

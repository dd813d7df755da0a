package dev.longboat.optimistic;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/// Renews the lease of a key, although a put may give the key another one meanwhile. Immutable.
public final class KeyRenewal {
    private KeyRenewal() {}

    /// Returns the time to live that the key has again; empty if it has no lease that is alive.
    ///
    /// @param leaseOfKey reads the key's lease; 0 if it has none or does not exist
    /// @param renewal renews a lease; empty if that has ended
    public static Optional<Duration> renew(LongSupplier leaseOfKey, LongFunction<Optional<Duration>> renewal) {
        long ended = 0;
        for (long lease = leaseOfKey.getAsLong(); lease != 0 && lease != ended; lease = leaseOfKey.getAsLong()) {
            Optional<Duration> ttl = renewal.apply(lease);
            if (ttl.isPresent()) {
                return ttl;
            }
            ended = lease;
        }
        return Optional.empty();
    }
}

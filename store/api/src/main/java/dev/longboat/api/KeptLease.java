package dev.longboat.api;

import java.util.concurrent.CompletableFuture;

/// A lease that is renewed in the background until it is closed. Safe for concurrent use.
///
/// ```java
/// try (KeptLease lease = store.keepLease(Duration.ofSeconds(10))) {
///     store.put(Operation.put("service/a", "10.0.0.7:80").living(lease.lifetime()));
///     lease.lost().thenRun(this::stop);
///     serve();
/// }
/// ```
public interface KeptLease extends AutoCloseable {
    /// Returns the lease as it was granted.
    Lease lease();

    /// Returns the lifetime of a key that ends with this lease.
    default Lifetime lifetime() {
        return Lifetime.ofLease(lease().id());
    }

    /// Returns whether the lease is certainly alive, by this machine's clock. A process that was
    /// suspended learns of the loss only when it runs again, so ask before each guarded step.
    boolean isHeld();

    /// Returns a future that completes with the reason when the lease is given up. That happens
    /// before the store ends the lease for lack of renewals, and never if it is closed first.
    CompletableFuture<StoreException> lost();

    /// Returns whether it is lost because the store has said that it no longer exists.
    boolean hasEnded();

    /// Revokes the lease, so that its keys end. If the store cannot be told, this throws, and the
    /// lease ends after its time to live. Inside a transaction that has written, it is revoked when
    /// the transaction ends, in whichever way.
    @Override
    void close();
}
